package apidrive.directory.features.access;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.NAME_TAKEN;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.NodeId;
import apidrive.directory.Directories;
import apidrive.directory.base.right.Caller;
import apidrive.directory.people.account.Accounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a policy means outside S3, and what becomes of it when its bucket moves. */
class BucketAccessTest {
    private static final String FILES = "/api/drive/files/";

    @Shared
    private static TestNode node;
    private static Database database;
    private static BucketAccess access;
    private static TestClient owner;
    private static TestClient other;

    private final String bucket = "bucket-" + UUID.randomUUID();
    private final String top = FILES + "opener/" + bucket + "/";

    @BeforeAll
    static void start() {
        database = new Database(node.directory().runner());
        access = new BucketAccess(
                Directories.unlimited(database, () -> NodeId.LOWEST, InstantSource.system(), Duration.ZERO, () -> { }),
                database);
        owner = invite(administrator(node), "opener");
        other = invite(administrator(node), "visitor");
    }

    @BeforeEach
    void createFiles() {
        List.of("public/a", "public-b", "secret").forEach(key -> owner.put(top + key, "old").is(201));
    }

    @Test
    void reading_a_prefix_gives_no_listing_and_no_earlier_version() {
        allow("s3:GetObject", "public*");
        owner.put(top + "public/a", "new").is(200);

        assertThat(List.of(other.read(top + "public/a"), other.read("/dav/opener/" + bucket + "/public-b")))
                .containsExactly("new", "old");
        assertThat(List.of(top + "secret", top, top + "public/", top + "public/?zip", top + "public/a?version=1"))
                .allSatisfy(path -> assertThat(other.get(path).status()).isEqualTo(404));
        assertThat(other.ok("GET", top + "public/a?activity").get("Entries")).contains(List.of());
        assertThat(other.read("/api/drive/search?q=public")).doesNotContain(bucket);
        assertThat(List.of(other.write(top + "public/a", "evil"), other.status("DELETE", top + "public/a")))
                .containsOnly(403);
    }

    @Test
    void listing_gives_no_bytes() {
        allow("s3:ListBucket", "");

        assertThat(other.read(top)).contains("secret");
        other.get(top + "secret").is(403);
        other.get(top + "?zip").is(403);
    }

    @Test
    void putting_replaces_files_but_does_not_show_or_rename_them() {
        allow("s3:PutObject", "public*");

        other.put(top + "public-b", "new").is(200);
        other.put(top + "public-c/d/e", "new").is(201);

        assertThat(owner.read(top + "public-b")).isEqualTo("new");
        other.put(top + "secret", "evil").is(403);
        other.get(top + "public-b").is(404);
        other.call("MOVE", "/dav/opener/" + bucket + "/public-b", null, "Destination",
                "/dav/opener/" + bucket + "/public-z").is(404);
    }

    @Test
    void deleting_the_share_deletes_the_policy_and_keeps_the_name() {
        allow("s3:GetObject", "*");
        Document share = share().orElseThrow();
        assertThat(List.of(share.get("Kind"), share.get("With"), share.get("Rights")))
                .containsExactly(Optional.of("bucket"), Optional.of("everybody"), Optional.of(List.of("see", "read")));

        owner.ok("DELETE", "/api/drive/shares/" + share.text("Id").orElseThrow());

        other.get(top + "secret").is(404);
        assertThat(access.get("opener", bucket, caller("opener")).policy()).isEmpty();
        other.put(FILES + "visitor/" + bucket + "/a", "mine").is(201);
        assertThatThrownBy(() -> access.setAcl("visitor", bucket, caller("visitor"), CannedAcl.PUBLIC_READ))
                .matches(NAME_TAKEN::matches);
        assertThat(new BucketNames(database).resolve(bucket, "visitor").foreign()).isEmpty();
        assertThat(new BucketNames(database).find(bucket).orElseThrow().spaceName()).isEqualTo("opener");
    }

    @Test
    void a_renamed_bucket_stays_closed_when_it_gets_its_name_back() {
        allow("s3:GetObject", "*");
        String dav = "/dav/opener/" + bucket;

        owner.call("MOVE", dav + "/", null, "Destination", dav + "-2/").is(201);
        owner.call("MOVE", dav + "-2/", null, "Destination", dav + "/").is(201);

        assertClosed();
    }

    @Test
    void a_bucket_that_a_rewind_takes_out_of_the_trash_is_closed() {
        allow("s3:GetObject", "*");
        Instant before = node.now();
        owner.delete("/dav/opener/" + bucket + "/").is(204);

        owner.post(FILES + "opener/?rewind=" + before).is(200);

        assertClosed();
    }

    @Test
    void a_bucket_that_moves_to_another_space_is_closed() {
        administrator(node).ok("POST", "/api/admin/accounts", "Name", "openers", "IsGroup", true);
        administrator(node).ok("PUT", "/api/admin/accounts/openers/members/opener");
        allow("s3:GetObject", "*");

        owner.call("MOVE", "/dav/opener/" + bucket + "/", null, "Destination", "/dav/openers/" + bucket + "/").is(201);

        other.get(FILES + "openers/" + bucket + "/secret").is(404);
        assertThat(share()).isEmpty();
        assertThat(new BucketNames(database).find(bucket)).isEmpty();
    }

    @Test
    void a_recipient_of_all_rights_cannot_open_the_bucket() {
        owner.ok("POST", "/api/drive/shares", "Space", "opener", "Path", bucket + "/", "With", "visitor", "Rights",
                List.of("read", "add", "change", "delete"));

        assertThatThrownBy(() -> access.setAcl("opener", bucket, caller("visitor"), CannedAcl.PUBLIC_READ))
                .matches(FORBIDDEN::matches);
        assertThatThrownBy(() -> access.setBlock("opener", bucket, caller("visitor"), Optional.empty()))
                .matches(FORBIDDEN::matches);
    }

    private void assertClosed() {
        owner.get(top + "secret").is(200);
        other.get(top + "secret").is(404);
        assertThat(share()).isEmpty();
        assertThat(new BucketNames(database).find(bucket)).isEmpty();
    }

    private Optional<Document> share() {
        List<?> shares = owner.ok("GET", "/api/drive/shares").get("Entries", List.class).orElseThrow();
        return shares.stream().map(Document.class::cast)
                .filter(share -> share.text("Path").orElseThrow().startsWith(bucket)).findFirst();
    }

    private void allow(String action, String keys) {
        access.setPolicy("opener", bucket, caller("opener"), Optional.of("""
                {"Statement":{"Effect":"Allow","Principal":"*","Action":"%s","Resource":"arn:aws:s3:::%s"}}"""
                .formatted(action, keys.isEmpty() ? bucket : bucket + "/" + keys)));
    }

    private static Caller caller(String name) {
        return new Caller(name, "127.0.0.1/32", false, Optional.of(new Accounts(database).get(name).id()),
                Optional.empty(), List.of());
    }
}
