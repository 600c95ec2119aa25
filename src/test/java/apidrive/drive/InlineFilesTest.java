package apidrive.drive;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.app.growth.DriveFill;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A private file of up to 4 KiB is stored in its row of the directory. */
class InlineFilesTest {
    private static final String PINS = "SELECT count(*) FROM apidrive.pin";
    private static final String RELEASES = "SELECT count(*) FROM directory.pending_release";

    private static TestNode node;
    private static TestClient admin;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("restore-window", "P2D"));  // or a job would change what a test counts
        admin = administrator(node);
        ada = invite(admin, "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_small_file_is_encrypted_and_has_no_pin_and_no_release() {
        List<Long> before = List.of(node.database().number(PINS), node.directory().number(RELEASES));
        for (int size : List.of(0, 100, 4_096)) {
            byte[] data = random(size);

            ada.put(FILES + "ada/small", data).ok();

            assertThat(ada.get(FILES + "ada/small").bytes()).isEqualTo(data);
            assertThat(node.directory().number("SELECT count(*) FROM directory.content WHERE " + has(data)
                    + " AND length(inline) = size AND (size = 0 OR sha256(inline) <> sha256)")).isPositive();
        }
        ada.ok("DELETE", FILES + "ada/small");

        assertThat(node.directory().number("SELECT count(*) FROM directory.content WHERE size = 100")).isZero();
        assertThat(List.of(node.database().number(PINS), node.directory().number(RELEASES))).isEqualTo(before);
    }

    @Test
    void reads_ranges_and_older_versions() {
        byte[] data = random(1_000);
        ada.put(FILES + "ada/versions", data).is(201);
        ada.put(FILES + "ada/versions", "newer").ok();

        assertThat(ada.with("Range", "bytes=17-776").get(FILES + "ada/versions?version=1").bytes())
                .isEqualTo(Arrays.copyOfRange(data, 17, 777));
    }

    @Test
    void a_body_of_unknown_length_is_inline_up_to_the_limit() throws IOException, InterruptedException {
        String bearer = "Bearer " + TestAccounts.appPassword(ada);
        for (int size : List.of(4_096, 4_097, 70_000)) {
            byte[] data = random(size);

            HttpClient.newHttpClient().send(HttpRequest.newBuilder(node.uri(FILES + "ada/streamed"))
                    .header("Authorization", bearer).version(HttpClient.Version.HTTP_1_1)
                    .PUT(HttpRequest.BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(data))).build(),
                    HttpResponse.BodyHandlers.discarding());

            assertThat(ada.get(FILES + "ada/streamed").bytes()).isEqualTo(data);
            assertThat(isInline(data)).isEqualTo(size == 4_096);
        }
    }

    @Test
    void a_file_for_which_the_client_names_copies_is_a_chunk() {
        byte[] data = random(201);

        ada.put(FILES + "ada/copies?copies=1", data).is(201);

        assertThat(isInline(data)).isFalse();
    }

    @Test
    void a_resumable_upload_becomes_inline() {
        byte[] data = random(202);
        Reply done = ada.post("/api/drive/upload", data, "Tus-Resumable", "1.0.0", "Upload-Length", "202",
                "Upload-Metadata", "private", "Content-Type", "application/offset+octet-stream").is(201);

        ada.with("Apidrive-Key", done.header("Apidrive-Key"))
                .ok("PUT", FILES + "ada/resumed?root=" + done.header("Object-Location").split("/object/")[1]);

        assertThat(isInline(data)).isTrue();
        assertThat(ada.get(FILES + "ada/resumed").bytes()).isEqualTo(data);
    }

    @Test
    void moves_to_private_and_public_spaces_and_back() {
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/ada");
        ada.put(FILES + "ada/moving", "moved").is(201);

        ada.ok("POST", FILES + "ada/moving?move=moving&space=team");
        ada.ok("POST", FILES + "team/moving?move=moving&space=public");
        assertThat(TestClient.of(node).read(FILES + "public/moving")).isEqualTo("moved");
        ada.ok("POST", FILES + "public/moving?move=back&space=ada");

        assertThat(ada.read(FILES + "ada/back")).isEqualTo("moved");
    }

    @Test
    void a_blocked_file_is_refused() {
        ada.put(FILES + "ada/blocked", random(203)).is(201);
        admin.ok("PUT", "/api/admin/blocks/" + admin.get(FILES + "ada/blocked?info").one("Root"));

        assertThat(ada.get(FILES + "ada/blocked").problem()).isEqualTo("chunk-blocked");
    }

    @Test
    void damaged_bytes_are_never_served_and_are_reported() {
        byte[] data = random(204);
        ada.put(FILES + "ada/damaged", data).is(201);

        node.directory().execute("UPDATE directory.content SET inline = set_byte(inline, 7, 255 - get_byte(inline, 7))"
                + " WHERE " + has(data));

        assertThat(ada.get(FILES + "ada/damaged").problem()).isEqualTo("chunk-damaged");
        assertThat(admin.json("POST", "/api/admin/fsck", "Part", "inline").one("Findings.Detail"))
                .startsWith("ada/damaged");
        awaitStorage(admin, storage -> storage.number("DamagedInlineFiles").orElseThrow() == 1);
    }

    @Test
    void small_files_count_as_used_space_and_end_when_the_drive_is_full() {
        try (TestNode small = TestNode.start(Map.of("slots", "2"))) {
            TestClient owner = administrator(small);
            TestClient ben = invite(owner, "ben");
            ben.put(FILES + "ben/first", random(4_096)).is(201);
            awaitStorage(owner, storage -> storage.number("UsedBytes").orElseThrow() == 5_120);
            Document storage = owner.get("/api/admin/storage").document();
            assertThat(storage.number("InlineBytes")).hasValue(5_120);
            assertThat(storage.number("MaxInlineBytes")).hasValue(8_192);
            Document space = ben.get("/api/drive/storage/spaces/ben").ok();
            assertThat(space.number("InlineBytes")).hasValue(4_096);
            assertThat(space.text("Summary").orElseThrow()).contains("in the directory");

            assertThat(IntStream.range(0, 40).map(i -> ben.put(FILES + "ben/" + i, random(4_096)).status()))
                    .startsWith(201).endsWith(507);
            assertThat(small.directory().number("SELECT count(inline) FROM directory.content")).isOne();
        }
    }

    @Test
    void counts_and_verifies_more_small_files_than_fit_one_page() {
        try (TestNode own = TestNode.start()) {
            TestClient owner = administrator(own);
            invite(owner, "ben").put(FILES + "ben/" + DriveFill.MODEL, random(76)).is(201);
            new DriveFill(own.directory().superuser()).addFiles("ben", "work", 0, 2_990, 100);
            own.directory().execute("UPDATE directory.content SET root = sha256(root) WHERE inline IS NOT NULL");

            awaitStorage(owner, storage -> storage.number("DamagedInlineFiles").orElseThrow() == 300
                    && storage.number("InlineBytes").orElseThrow() == 300 * 1_100);
        }
    }

    private static void awaitStorage(TestClient administrator, Predicate<Document> condition) {
        await().until(() -> {
            administrator.post("/api/admin/jobs/inline-files/run");
            return condition.test(administrator.get("/api/admin/storage").document());
        });
    }

    private static boolean isInline(byte[] data) {
        return node.directory().number("SELECT count(inline) FROM directory.content WHERE " + has(data)) > 0;
    }

    private static String has(byte[] data) {
        return "sha256 = '\\x" + Digest.of(data) + "'";
    }
}
