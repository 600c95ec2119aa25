package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Private spaces: encryption, copies between spaces, and quotas. */
class PrivateFilesTest {
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient ada;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = administrator(node);
        stranger = TestClient.of(node);
        ada = invite(admin, "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_private_file_is_stored_encrypted_and_read_in_any_range() {
        for (int size : new int[] {4_097, 65_536, 200_003}) {
            byte[] data = random(size);
            Reply put = ada.put(FILES + "ada/diary", data);

            assertThat(put.header("ETag")).contains(Digest.of(data).toString());
            assertThat(ada.get(FILES + "ada/diary").bytes()).isEqualTo(data);
            assertThat(ada.with("Range", "bytes=777-").get(FILES + "ada/diary").bytes())
                    .isEqualTo(Arrays.copyOfRange(data, 777, size));
            assertThat(isStoredPlain(data)).isFalse();
            assertThat(stranger.status("GET", "/api/drive/object/" + Digest.of(data))).isEqualTo(404);
        }
        assertThat(ada.write(FILES + "ada/diary", "")).isEqualTo(200);
        assertThat(ada.read(FILES + "ada/diary")).isEmpty();
        assertThat(node.database().texts("SELECT file_name FROM apidrive.object")).doesNotContain("diary");
    }

    @Test
    void a_space_with_compression_stores_less_and_reads_back_the_same() {
        TestClient kim = invite(admin, "kim");
        byte[] log = IntStream.range(0, 50_000).mapToObj("request %d was answered with 200\n"::formatted)
                .collect(Collectors.joining()).getBytes(UTF_8);
        kim.put(FILES + "kim/before", log);
        long plainBytes = storedBytes("kim");

        kim.ok("PUT", "/api/drive/account/spaces/kim", "IsCompressed", true);
        kim.put(FILES + "kim/after", log);

        assertThat(plainBytes).isGreaterThanOrEqualTo(log.length);
        assertThat(storedBytes("kim") - plainBytes).isBetween(1L, plainBytes / 10);
        assertThat(kim.get(FILES + "kim/before").bytes()).isEqualTo(log);
        assertThat(kim.get(FILES + "kim/after").bytes()).isEqualTo(log);
        assertThat(node.database().usedBytes("kim")).as("what the quota counts").isEqualTo(2L * log.length);
    }

    @Test
    void a_compressed_file_is_read_in_any_range() {
        TestClient zoe = invite(admin, "zoe");
        zoe.ok("PUT", "/api/drive/account/spaces/zoe", "IsCompressed", true);
        int mib = 1 << 20;
        for (int size : new int[] {0, 1, 4_097, mib, 3 * mib + 5}) {
            byte[] data = new byte[size];
            for (int at = 0; at < size; at += 31) {
                data[at] = (byte) ThreadLocalRandom.current().nextInt();
            }
            zoe.put(FILES + "zoe/log", data);

            assertThat(zoe.get(FILES + "zoe/log").bytes()).isEqualTo(data);
            IntStream.of(0, mib - 10, mib - 1, mib, 2 * mib + 7, 3 * mib).filter(from -> from < size).forEach(from ->
                    assertThat(zoe.with("Range", "bytes=" + from + "-" + (from + 9)).get(FILES + "zoe/log").bytes())
                            .isEqualTo(Arrays.copyOfRange(data, from, Math.min(size, from + 10))));
        }
        assertThat(ada.json("PUT", "/api/drive/account/spaces/zoe", "Copies", 1).status()).isEqualTo(404);
        assertThat(zoe.ok("GET", "/api/drive/account/spaces/zoe").get("IsCompressed")).contains(true);
    }

    @Test
    void only_its_owner_takes_a_space_out_of_search_in_contents() {
        String url = "/api/drive/account/spaces/una";
        TestClient una = invite(admin, "una");
        assertThat(ada.json("PUT", url, "SearchInContents", false).status()).isEqualTo(404);
        assertThat(una.ok("GET", url).get("SearchInContents")).contains(true);

        una.ok("PUT", url, "SearchInContents", false);
        una.ok("PUT", url, "HistoryDays", 40);

        assertThat(una.ok("GET", url).get("SearchInContents")).contains(false);
    }

    @Test
    void a_private_resumable_upload_continues_at_any_byte() {
        byte[] data = random(150_001);
        TestClient tus = ada.with("Tus-Resumable", "1.0.0").with("Content-Type", "application/offset+octet-stream");
        String upload = tus.with("Upload-Length", "150001").with("Upload-Metadata", "private")
                .post("/api/drive/upload", Arrays.copyOf(data, 70_007)).header("Location");
        Reply done = tus.with("Upload-Offset", "70007")
                .call("PATCH", upload, Arrays.copyOfRange(data, 70_007, data.length));

        String path = FILES + "ada/resumed?root=" + done.header("Object-Location").split("/object/")[1];

        assertThat(List.of(ada.status("PUT", path), ada.with("Apidrive-Key", "0".repeat(64)).status("PUT", path)))
                .as("without the right key").containsExactly(404, 400);
        assertThat(ada.with("Apidrive-Key", done.header("Apidrive-Key"))
                .with("Repr-Digest", "sha-256=:" + "A".repeat(43) + "=:").status("PUT", path)).isEqualTo(422);
        Document file = ada.with("Apidrive-Key", done.header("Apidrive-Key")).ok("PUT", path);

        assertThat(file.text("ETag")).contains('"' + Digest.of(data).toString() + '"');
        assertThat(ada.with("Apidrive-Key", done.header("Apidrive-Key")).status("PUT", path)).as("again")
                .isEqualTo(200);
        assertThat(ada.get(FILES + "ada/resumed").bytes()).isEqualTo(data);
        assertThat(isStoredPlain(data)).isFalse();
    }

    @Test
    void moving_a_folder_to_another_space_rewrites_its_bytes() {
        byte[] data = random(100_002);
        ada.put(FILES + "ada/out/deep/a", data);

        ada.ok("POST", FILES + "ada/out/?move=published/&space=public");

        assertThat(isStoredPlain(data)).isTrue();
        assertThat(stranger.get(FILES + "public/published/deep/a").bytes()).isEqualTo(data);
        assertThat(stranger.status("DELETE", FILES + "public/published/deep/a")).isEqualTo(403);
        assertThat(ada.read(FILES + "ada/?trash")).contains("out/");
        ada.ok("POST", FILES + "public/published/deep/a?copy=back&space=ada");
        assertThat(ada.status("POST", FILES + "public/published/deep/a?move=back&space=ada")).isEqualTo(409);
        assertThat(ada.get(FILES + "ada/back").bytes()).isEqualTo(data);
    }

    @Test
    void a_move_to_a_group_keeps_id_versions_and_link_and_stores_nothing() {
        TestClient mia = memberOfGroup("mia", "band");
        byte[] data = random(100_004);
        mia.write(FILES + "mia/songs/a", "first");
        mia.put(FILES + "mia/songs/a", data);
        String id = id(mia, "mia/songs/a");
        String link = link(mia, "mia", "songs/a");
        String cursor = mia.ok("GET", "/api/drive/changes/band").text("Cursor").orElseThrow();

        mia.ok("POST", FILES + "mia/songs/?move=songs/&space=band");

        assertThat(id(mia, "band/songs/a")).isEqualTo(id);
        assertThat(mia.read(FILES + "band/songs/a?version=1")).isEqualTo("first");
        assertThat(stranger.get(link + "?download").bytes()).isEqualTo(data);
        assertThat(node.directory().number("SELECT count(DISTINCT content) FROM directory.content "
                + "JOIN directory.space USING (space) WHERE name IN ('mia', 'band')")).isEqualTo(2);
        assertThat(mia.read("/api/drive/changes/band?cursor=" + cursor)).contains("\"move\"", "songs/");
        assertThat(mia.get("/api/drive/review?kind=share").all("Entries.Space")).containsExactly("band");
    }

    @Test
    void webdav_moves_onto_a_folder_of_a_group_and_back() {
        TestClient noa = memberOfGroup("noa", "choir");
        TestClient dav = noa.signedOut().basic(TestAccounts.appPassword(noa));
        noa.write(FILES + "noa/notes/a", "moved");
        noa.write(FILES + "choir/notes/b", "replaced");
        String id = id(noa, "noa/notes/a");
        String link = link(noa, "noa", "notes/a");

        dav.call("MOVE", "/dav/noa/notes/", new byte[0], "Destination", "/dav/choir/notes/").is(204);
        assertThat(noa.status("GET", FILES + "choir/notes/b")).isEqualTo(404);
        dav.call("MOVE", "/dav/choir/notes/a", new byte[0], "Destination", "/dav/noa/a").is(201);

        assertThat(id(noa, "noa/a")).isEqualTo(id);
        assertThat(stranger.read(link + "?download")).isEqualTo("moved");
    }

    @Test
    void after_a_move_the_source_rewinds_to_a_copy_and_the_target_to_its_trash() {
        TestClient pia = memberOfGroup("pia", "club");
        byte[] data = random(100_005);
        pia.put(FILES + "pia/plans/a", data);
        String link = link(pia, "pia", "plans/a");
        Instant before = node.now();
        pia.ok("POST", FILES + "pia/plans/?move=plans/&space=club");

        rewind(pia, "pia", before);

        assertThat(pia.get(FILES + "pia/plans/a").bytes()).isEqualTo(data);
        pia.write(FILES + "pia/plans/a", "only the copy changes");
        assertThat(stranger.get(link + "?download").bytes()).isEqualTo(data);

        rewind(admin, "club", before);

        assertThat(pia.status("GET", FILES + "club/plans/a")).isEqualTo(404);
        Document item = (Document) pia.ok("GET", FILES + "club/?trash")
                .get("Entries", List.class).orElseThrow().get(0);
        pia.ok("POST", FILES + "club/?restore=" + item.members().get("Number"));
        assertThat(pia.get(FILES + "club/plans/a").bytes()).isEqualTo(data);
    }

    @Test
    void only_the_uploader_deletes_an_object() {
        Reply put = stranger.put("/api/drive/object", random(444));
        String object = put.header("Location");
        assertThat(List.of(stranger.status("DELETE", object), ada.status("DELETE", object))).containsOnly(403);

        ada.put("/api/drive/object", random(444));
        ada.ok("DELETE", object);

        stranger.with("Apidrive-Secret", put.header("Apidrive-Secret")).ok("DELETE", object);
        Awaitility.await().until(() -> stranger.status("GET", object) == 404);
    }

    @Test
    void concurrent_uploads_fill_a_quota_exactly() {
        TestClient quinn = invite(admin, "quinn");
        quinn.put(FILES + "quinn/before", new byte[1_000]);
        admin.ok("PUT", "/api/admin/spaces/quinn", "Quota", 6_000);

        assertThat(concurrently(20, number -> quinn.put(FILES + "quinn/" + number, new byte[1_000]).status()))
                .containsOnly(201, 507).filteredOn(status -> status == 201).hasSize(5);
        assertThat(quinn.stream("PUT", FILES + "quinn/stream", new ByteArrayInputStream(new byte[1])).problem())
                .isEqualTo("quota-exceeded");
        assertThat(counted("quinn")).isEqualTo(6_000);
        Awaitility.await().alias("the chunks of refused uploads are deleted").until(() -> node.database().number("""
                SELECT count(*) FROM apidrive.pin WHERE pin NOT IN (
                    SELECT content FROM directory.content UNION SELECT pin FROM directory.object_pin)""") == 0);
    }

    @Test
    void a_quota_counts_each_current_file_but_neither_versions_nor_trash() {
        TestClient uma = invite(admin, "uma");
        admin.ok("PUT", "/api/admin/spaces/uma", "Quota", 10_000);
        IntStream.of(9_000, 9_000, 8_000, 10).forEach(size -> {
            assertThat(uma.put(FILES + "uma/a", new byte[size]).status()).isIn(200, 201);
            uma.delete(FILES + "uma/a?version=1");  // works once it is no longer current
        });
        uma.ok("POST", FILES + "uma/a?copy=b");
        uma.put(FILES + "uma/old/c", new byte[700]);
        uma.ok("POST", FILES + "uma/old/?trash");

        assertThat(uma.read("/api/drive/account")).contains("\"Used\":20,", "\"Versions\":8000,\"Trash\":700");
        assertThat(counted("uma")).isEqualTo(20);

        assertThat(uma.signedOut().basic(TestAccounts.appPassword(uma)).delete(FILES + "uma/a").is(204).headers()
                .firstValue("Apidrive-In-Trash")).isPresent();
        assertThat(counted("uma")).isEqualTo(10);
    }

    private static long counted(String space) {
        return node.database().usedBytes(space);
    }

    /** Returns the size of all chunks of a space. */
    private static long storedBytes(String space) {
        return node.database().number("""
                SELECT sum(chunk.size)
                  FROM directory.space JOIN directory.content USING (space)
                  JOIN apidrive.pin ON pin.pin = content.content JOIN apidrive.chunk ON chunk.id = pin.chunk
                 WHERE space.name = ?""", space);
    }

    private static boolean isStoredPlain(byte[] data) {
        return node.database().number("SELECT count(*) FROM apidrive.chunk_data WHERE position('\\x"
                + HexFormat.of().formatHex(data, 100, 132) + "' IN data) > 0") > 0;
    }

    private static TestClient memberOfGroup(String name, String group) {
        TestClient person = invite(admin, name);
        admin.ok("POST", "/api/admin/accounts", "Name", group, "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/" + group + "/members/" + name);
        return person;
    }

    private static void rewind(TestClient owner, String space, Instant moment) {
        owner.post(FILES + space + "/?rewind=" + moment).is(200);
    }

    private static String id(TestClient client, String file) {
        return client.ok("GET", FILES + file + "?info").text("Id").orElseThrow();
    }

    private static String link(TestClient owner, String space, String file) {
        return URI.create(owner.ok("POST", "/api/drive/shares", "Space", space, "Path", file).text("Url")
                .orElseThrow()).getPath();
    }
}
