package apidrive.common.sql;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.sync.RequestBody;

/** Compares the view {@code rights} with the answers to real requests, for each holder, file and right. */
class RightsViewTest {
    /** Returns each place as a regular expression. */
    private static final String PLACES = """
            SELECT space || '/' || path || CASE WHEN is_prefix THEN '.*' ELSE '' END FROM apidrive_view.rights
             WHERE may_%s AND (%s)""";
    private static final List<String> PATHS = List.of("ada/top", "ada/a", "ada/ab", "ada/read/file",
            "ada/read/write/file", "ada/reader/file", "ada/drop/file", "ada/team/file", "ada/ended/file",
            "ada/all/file", "ada/here/file", "ada/there/file", "team/file", "team/open/file", "team/stopped/file",
            "public/ada", "sam/site/acl", "sam/site/staff", "sam/site/pub-file", "sam/site/for-team/file",
            "sam/site/private");
    private static final String POLICY = """
            {"Statement":[
             {"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::site/pub*"},
             {"Effect":"Allow","Principal":{"AWS":"team"},"Action":["s3:PutObject","s3:DeleteObject"],
              "Resource":"arn:aws:s3:::site/for-team/*"}]}""";

    private static TestNode node;
    private static TestClient admin;
    private static final Map<String, TestClient> PEOPLE = new TreeMap<>();

    private final Map<String, List<String>> places = new TreeMap<>();
    private final List<String> differences = new ArrayList<>();
    private final List<Boolean> answers = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = administrator(node);
        Stream.of("ada", "bob", "editor", "viewer", "manager", "left", "disabled")
                .forEach(name -> PEOPLE.put(name, invite(admin, name)));
        PEOPLE.put("root", appoint(admin, "root"));
        admin.ok("PUT", "/api/admin/policy", "PublicAccess", "write");
        createGroup(admin, "team", "editor:editor", "viewer:viewer", "manager:manager", "left:editor",
                "disabled:editor");
        try (TestS3 sam = TestS3.on(node, "sam")) {
            PEOPLE.put("sam", sam.person());
            sam.client().createBucket(create -> create.bucket("site"));
            PATHS.forEach(path -> (path.startsWith("public") ? PEOPLE.get("ada") : admin).write(FILES + path, "old"));
            sam.client().putBucketPolicy(put -> put.bucket("site").policy(POLICY));
            Map.of("acl", "public-read", "staff", "authenticated-read").forEach((key, acl) ->
                    sam.client().putObject(put -> put.bucket("site").key(key).acl(acl), RequestBody.fromString(key)));
        }
        shareFiles(PEOPLE.get("ada"));
        admin.ok("PUT", "/api/admin/accounts/disabled", "IsDisabled", true);
    }

    private static void shareFiles(TestClient ada) {
        share(ada, "ada/a", "With", "bob", "Rights", List.of("read", "change"));
        share(ada, "ada/read/", "With", "bob", "EndsAt", Instant.now().plusSeconds(86_400));
        share(ada, "ada/read/write/", "With", "bob", "Rights", List.of("change", "delete"));
        share(ada, "ada/drop/", "With", "viewer", "Rights", List.of("add"));
        share(ada, "ada/team/", "With", "team", "Rights", List.of("read", "add", "change"));
        share(ada, "ada/all/", "Kind", "everybody");
        share(ada, "ada/here/", "Kind", "address", "With", "127.0.0.1");
        share(ada, "ada/there/", "Kind", "address", "With", "192.0.2.1");
        end(share(ada, "ada/ended/", "With", "bob"));
        share(PEOPLE.get("left"), "team/stopped/", "Kind", "everybody");
        share(PEOPLE.get("left"), "team/open/", "With", "bob");
        admin.delete("/api/admin/accounts/team/members/left");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void people_and_strangers_can_do_exactly_what_the_view_says() {
        Map<String, TestClient> holders = new TreeMap<>();
        String open = "kind = 'everybody' OR address = '127.0.0.1/32'";
        holders.put(open, admin.signedOut());
        PEOPLE.forEach((name, client) -> holders.put("account = '" + name + "' OR " + open
                + (name.equals("disabled") ? "" : " OR kind = 'accounts'"), client));

        for (String right : List.of("read", "add", "delete", "change")) {  // a new version has no ACL
            holders.forEach((holder, client) ->
                    PATHS.forEach(path -> attempt(right, holder, client.under(FILES), path, path)));
        }

        assertThat(differences).isEmpty();
        assertThat(answers).contains(true, false);
    }

    @Test
    void links_can_do_exactly_what_the_view_says() {
        TestClient ada = PEOPLE.get("ada");
        TestClient gone = invite(admin, "gone");
        admin.ok("PUT", "/api/admin/accounts/team/members/gone?role=editor");
        Document usedUp = share(ada, "ada/reader/", "MaxDownloads", 1);
        Document ended = share(ada, "ada/ended/");
        List<Document> links = List.of(share(ada, "ada/read/"), share(ada, "ada/drop/", "Rights", List.of("add")),
                share(ada, "ada/team/", "Rights", List.of("read", "add", "change", "delete")), usedUp, ended,
                share(gone, "team/open/"));
        admin.signedOut().get(filesOf(usedUp) + "file").is(200);
        end(ended);
        admin.ok("PUT", "/api/admin/accounts/team/members/gone?role=viewer");

        for (Document link : links) {
            String path = link.text("Space").orElseThrow() + "/" + link.text("Path").orElseThrow() + "file";
            for (String right : List.of("read", "add", "delete", "change")) {
                attempt(right, "kind = 'link' AND share_id = '" + link.text("Id").orElseThrow() + "'",
                        admin.signedOut().under(filesOf(link)), "file", path);
            }
        }

        assertThat(differences).isEmpty();
        assertThat(answers).contains(true, false);
    }

    /** Adds and deletes a neighbour of the file, so that the file keeps its shares. */
    private void attempt(String right, String holder, TestClient client, String url, String path) {
        String suffix = "-" + UUID.randomUUID();
        if (right.equals("delete")) {
            admin.write(FILES + path + "-spare", "old");
        }
        switch (right) {
            case "read" -> compare(right, holder, path, () -> client.status("GET", url));
            case "change" -> compare(right, holder, path, () -> {
                int status = client.write(url, suffix);
                return status == 201 ? 403 : status;  // the right to add has stored it under another name
            });
            case "add" -> compare(right, holder, path + suffix, () -> client.write(url + suffix, "new"));
            default -> compare(right, holder, path + "-spare", () -> client.status("DELETE", url + "-spare"));
        }
    }

    private void compare(String right, String holder, String path, IntSupplier request) {
        boolean isListed = places.computeIfAbsent(PLACES.formatted(right, holder), node.directory()::texts).stream()
                .anyMatch(path::matches);
        int status = request.getAsInt();
        answers.add(isListed);
        if (isListed ? status / 100 != 2 : !List.of(401, 403, 404, 410).contains(status)) {
            differences.add(holder + ": " + right + " " + path + " is listed=" + isListed + ", but gets " + status);
        }
    }

    private static String filesOf(Document link) {
        return URI.create(link.text("Url").orElseThrow()).getPath() + "/";
    }

    private static void end(Document share) {
        node.directory().update("""
                UPDATE directory.right SET ends_at = now()
                 WHERE (space, entry, subject) = (SELECT space, entry, subject FROM directory.share WHERE id = ?::uuid)
                """, share.text("Id").orElseThrow());
    }
}
