package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.drive.Pictures;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/** What the log of reads records, and who sees it. Each test has a folder of its own. */
class ReadsTest {
    private static final String LOG = "/api/admin/reads";
    private static final String OWN = "/api/drive/reads/credentials";
    private static final String CREDENTIALS = "/api/drive/account/credentials";
    private static final String ADA = FILES + "ada/";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient ada;
    private static TestClient bob;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(Map.of("trusted-proxies", "127.0.0.1"));
        Instant now = node.now();  // the tests run within one hour
        node.advanceClock(Duration.between(now, now.truncatedTo(ChronoUnit.HOURS).plus(Duration.ofMinutes(61))));
        admin = administrator(node);
        ada = invite(admin, "ada");
        bob = invite(admin, "bob").documented();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void every_way_to_get_the_content_is_a_read() {
        write("ways/", "get", "range", "zip/a", "zip/b", "old", "old", "past", "dav", "sync", "text.txt", "legacy");
        Stream.of("picture.png", "preview.png").forEach(name ->
                ada.put(ADA + "ways/" + name, Pictures.of("png", 8, 8)).is(201));
        node.advanceClock(Duration.ofSeconds(1));
        Instant before = node.now();
        node.advanceClock(Duration.ofSeconds(1));
        ada.ok("POST", ADA + "ways/past?move=ways/renamed");
        TestClient app = ada.signedOut().basic(TestAccounts.appPassword(ada));

        Stream.of("get", "get", "zip/?zip", "old?version=1", "past?at=" + before, "picture.png?thumbnail=96")
                .forEach(path -> ada.get(ADA + "ways/" + path).is(200));
        ada.get(ADA + "ways/text.txt?text").is(200);
        Stream.of("bytes=0-1", "bytes=2-3").forEach(range -> ada.get(ADA + "ways/range", "Range", range).is(206));
        Stream.of("/dav/ada/ways/dav", "/remote.php/dav/files/ada/ways/sync",
                "/index.php/core/preview.png?file=/ways/preview.png&x=64&y=64").forEach(url -> app.get(url).is(200));
        TestClient.of(node).bearer(TestAccounts.jwt(ada)).get("/api/v1/me/files/by-path:/ways/legacy:/data/").is(200);

        assertThat(paths("path=ways/")).containsExactlyInAnyOrder(Stream.of("get", "range", "zip/a", "zip/b", "old",
                "past", "dav", "sync", "text.txt", "legacy", "picture.png", "preview.png")
                .map(name -> "ways/" + name).toArray(String[]::new));
        assertThat(paths("file=" + idOf("ways/", "renamed"))).containsExactly("ways/past");
    }

    @Test
    void an_answer_without_content_is_no_read() {
        write("none/", "file");
        ada.write(FILES + "public/none/file", "text");
        String tag = ada.head(ADA + "none/file").is(200).header("ETag");

        ada.get(ADA + "none/file", "If-None-Match", tag).is(304);
        Stream.of("none/file?info", "none/").forEach(path -> ada.get(ADA + path).is(200));
        bob.get(ADA + "none/file").is(404);
        ada.get(FILES + "public/none/file").is(200);

        assertThat(paths("path=none/")).isEmpty();
    }

    @Test
    void reads_through_s3_have_the_access_key() {
        try (TestS3 s3 = TestS3.start(); S3Presigner signer = S3Presigner.builder().region(Region.US_EAST_1)
                .endpointOverride(s3.node().uri("/s3"))
                .credentialsProvider(StaticCredentialsProvider.create(s3.key()))
                .serviceConfiguration(S3Configuration.builder().pathStyleAccessEnabled(true).build()).build()) {
            Stream.of("get", "range", "signed", "part", "head")
                    .forEach(key -> s3.person().write(FILES + "alice/bkt/" + key, "some text"));

            s3.client().getObjectAsBytes(get -> get.bucket("bkt").key("get"));
            s3.client().getObjectAsBytes(get -> get.bucket("bkt").key("range").range("bytes=1-2"));
            s3.client().headObject(head -> head.bucket("bkt").key("head"));
            String upload = s3.client().createMultipartUpload(create -> create.bucket("bkt").key("new")).uploadId();
            s3.client().uploadPartCopy(copy -> copy.sourceBucket("bkt").sourceKey("part").destinationBucket("bkt")
                    .destinationKey("new").uploadId(upload).partNumber(1));
            TestClient.of(s3.node()).get(signer.presignGetObject(sign -> sign.signatureDuration(Duration.ofDays(1))
                    .getObjectRequest(get -> get.bucket("bkt").key("signed"))).url().getFile()).is(200);

            assertThat(s3.person().get(OWN + "/" + s3.key().accessKeyId()).all("Entries.Path"))
                    .containsExactly("bkt/signed", "bkt/part", "bkt/range", "bkt/get");
        }
    }

    @Test
    void a_copy_or_move_to_another_space_reads_each_file() {
        createGroup(admin, "team", "ada:editor");
        write("taken/", "copy/a", "move/a", "move/deep/b", "single", "dav/a", "within/a");

        Stream.of("copy/?copy=copy/&space=team", "move/?move=move/&space=team", "single?move=single&space=team",
                "within/?copy=taken/again/").forEach(request -> ada.ok("POST", ADA + "taken/" + request));
        ada.signedOut().basic(TestAccounts.appPassword(ada))
                .call("MOVE", "/dav/ada/taken/dav/", null, "Destination", "/dav/team/dav/").is(201);

        assertThat(paths("actor=ada&space=ada&path=taken/")).containsExactlyInAnyOrder("taken/copy/a", "taken/move/a",
                "taken/move/deep/b", "taken/single", "taken/dav/a");
    }

    @Test
    void people_see_what_a_disconnected_device_read_of_files_that_are_gone() {
        write("stolen/", "renamed", "deleted");
        Document laptop = ada.ok("POST", CREDENTIALS, "Kind", "app-password", "Name", "Laptop");
        String id = laptop.text("Id").orElseThrow();
        TestClient thief = TestClient.of(node).basic(laptop.text("Secret").orElseThrow());
        thief.get(ADA + "stolen/renamed", "X-Forwarded-For", "192.0.2.7").is(200);
        assertThat(reader(id).members()).containsEntry("HasEnded", false);
        thief.get(ADA + "stolen/deleted", "X-Forwarded-For", "192.0.2.7").is(200);
        thief.get(ADA + "stolen/deleted", "X-Forwarded-For", "192.0.2.8").is(200);
        thief.get(OWN + "/" + id).is(403);

        ada.delete(CREDENTIALS + "/" + id).is(204);
        ada.ok("POST", ADA + "stolen/renamed?move=stolen/other");
        ada.delete(ADA + "stolen/deleted").is(204);

        Reply reads = ada.documented().get(OWN + "/" + id);
        assertThat(reads.all("Entries.Path")).containsExactly("stolen/deleted", "stolen/deleted", "stolen/renamed");
        assertThat(reads.all("Entries.Client")).containsExactly("192.0.2.8/32", "192.0.2.7/32", "192.0.2.7/32");
        assertThat(reader(id).members()).containsEntry("Name", "Laptop").containsEntry("HasEnded", true);
        assertThat(bob.get(OWN + "/" + id).is(200).all("Entries.Path")).isEmpty();
        assertThat(bob.get(OWN).text()).doesNotContain(id);
        assertThat(node.database().texts("SELECT DISTINCT concat_ws(' ', space, account, credential) "
                + "FROM apidrive_view.reads WHERE credential_id = ?::uuid", id)).containsExactly("ada ada Laptop");
        assertThat(admin.get(LOG + ".csv?credential=" + id).text().lines()).hasSize(4).last().asString()
                .contains("stolen/renamed", "Laptop", "192.0.2.7");
    }

    @Test
    void the_owner_of_a_link_and_managers_see_its_visits() {
        TestClient boss = invite(admin, "boss");
        createGroup(admin, "press", "ada:editor", "bob:editor", "boss:manager");
        Stream.of("a", "b").forEach(name -> ada.write(FILES + "press/kit/" + name, "text"));
        Document link = share(ada, "press/kit/");
        String id = link.text("Id").orElseThrow();
        String visits = "/api/drive/reads/links/" + id;

        TestClient.of(node).get(URI.create(link.text("Url").orElseThrow()).getPath() + "/a").is(200);
        bob.get(FILES + "press/kit/b").is(200);

        assertThat(List.of(ada, boss, admin)).allSatisfy(one ->
                assertThat(one.get(visits).all("Entries.Path")).containsExactly("kit/a"));
        bob.get(visits).is(404);
        bob.get(LOG).is(403);
        admin.delete("/api/admin/accounts/press/members/ada").is(204);
        ada.get(visits).is(404);
        boss.delete("/api/drive/shares/" + id).is(204);
        assertThat(paths("link=" + id)).containsExactly("kit/a");
    }

    @Test
    void a_search_applies_each_filter() {
        write("find/", "One", "two");
        share(ada, "ada/find/", "With", "bob");
        bob.write(FILES + "bob/find/three", "text");
        ada.get(ADA + "find/One").is(200);
        node.advanceClock(Duration.ofSeconds(1));
        Stream.of("ada/find/two", "bob/find/three").forEach(path -> bob.get(FILES + path).is(200));
        String second = admin.get(LOG + "?path=find/two").one("Entries.At");

        assertThat(paths("path=FIND/ONE")).containsExactly("find/One");
        assertThat(paths("path=find/&actor=bob")).containsExactly("find/three", "find/two");
        assertThat(paths("path=find/&space=ada")).containsExactly("find/two", "find/One");
        assertThat(paths("path=find/&from=" + second)).containsExactly("find/three", "find/two");
        assertThat(paths("path=find/&until=" + second)).containsExactly("find/One");
        assertThat(paths("actor=nobody")).isEqualTo(paths("space=nowhere")).isEmpty();
        Stream.of("file=x", "after=x", "path=%00").forEach(query -> admin.get(LOG + "?" + query).is(400));
    }

    @Test
    void the_reads_of_a_deleted_account_keep_its_name() {
        TestClient leaver = invite(admin, "leaver");
        write("left/", "file");
        share(ada, "ada/left/", "With", "leaver");
        leaver.get(ADA + "left/file").is(200);

        assertThat(admin.delete("/api/admin/accounts/leaver").status()).isBetween(200, 204);

        assertThat(paths("actor=leaver")).containsExactly("left/file");
    }

    @Test
    void an_administrator_turns_the_log_off_and_on() {
        createGroup(admin, "away", "ada:editor");
        write("off/", "read", "moved");
        admin.json("PUT", "/api/admin/policy", "ReadLogDays", -1).is(400);

        admin.ok("PUT", "/api/admin/policy", "ReadLogDays", 0);
        ada.get(ADA + "off/read").is(200);
        ada.ok("POST", ADA + "off/moved?move=moved&space=away");
        admin.ok("PUT", "/api/admin/policy", "ReadLogDays", 90);

        assertThat(paths("path=off/")).isEmpty();
        ada.get(ADA + "off/read").is(200);
        await().until(() -> node.database()
                .number("SELECT count(*) FROM apidrive_view.reads WHERE path ^@ 'off/'") == 1);
    }

    @Test
    void a_node_writes_its_last_reads_when_it_stops() {
        try (TestDatabase database = TestDatabase.migrated()) {
            try (TestNode last = TestNode.start(database, Map.of())) {
                TestClient eve = invite(administrator(last), "eve");
                eve.write(FILES + "eve/file", "text");
                last.jobs().close();
                eve.get(FILES + "eve/file").is(200);
            }

            assertThat(database.texts("SELECT path FROM apidrive_view.reads")).containsExactly("file");
        }
    }

    private static void write(String folder, String... names) {
        Stream.of(names).forEach(name -> ada.write(ADA + folder + name, "text " + System.nanoTime()));
    }

    private static String idOf(String folder, String name) {
        Reply listing = ada.get(ADA + folder);
        return listing.all("Entries.Id").get(listing.all("Entries.Name").indexOf(name));
    }

    private static Document reader(String id) {
        return ada.documented().get(OWN).documents().stream()
                .filter(one -> one.text("Id").orElseThrow().equals(id)).findAny().orElseThrow();
    }

    private static List<String> paths(String query) {
        return admin.documented().get(LOG + "?" + query).is(200).all("Entries.Path");
    }
}
