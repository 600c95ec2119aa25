package apidrive.api.files;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

import apidrive.app.Shared;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.Secret;
import apidrive.drive.Pictures;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.decoder.Decoder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Search, zip files, thumbnails, details and QR codes. All requests go to a node that has joined the drive. */
class BrowsingIT {
    @TempDir
    private static Path folder;
    @Shared
    private static TestNetwork network;
    private static TestNode peer;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient ada;
    private static TestClient ben;

    @BeforeAll
    static void invitePeople() {
        peer = network.node(1);
        admin = administrator(peer);
        stranger = TestClient.of(peer);
        ada = invite(admin, "ada");
        ben = invite(admin, "ben");
    }

    @Test
    void search_finds_only_what_the_caller_may_see() {
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        admin.ok("PUT", "/api/admin/accounts/team/members/ben");
        write("ben/plan", "ben/old/plan", "team/plan", "public/plan", "ada/plan", "ada/one/plan", "ada/plans/a/plan",
                "ada/drop/plan", "ada/ended/plan", "ada/old/plan", "ada/unlisted/plan");
        Stream.of("one/plan", "plans/", "plans/a/", "old/").forEach(path -> share(ada, "ada/" + path, "With", "ben"));
        share(ada, "ada/drop/", "With", "ben", "Rights", List.of("add"));
        share(ada, "ada/ended/", "With", "ben", "EndsAt", Instant.now().plusSeconds(600));
        share(ada, "ada/unlisted/", "Kind", "everybody");
        network.directory().execute("UPDATE directory.right SET ends_at = now() WHERE ends_at IS NOT NULL");
        ada.ok("POST", FILES + "ada/old/?trash");
        ben.ok("POST", FILES + "ben/old/?trash");

        assertThat(search(ben, "LAN")).containsExactlyInAnyOrder("ben/plan", "team/plan", "public/plan",
                "ada/one/plan", "ada/plans/", "ada/plans/a/plan");
        assertThat(search(stranger, "LAN")).containsExactly("public/plan");
        assertThat(ben.read("/api/drive/search?q=lan&limit=6")).contains("\"Next\":null");
        assertThat(ben.read("/api/drive/search?q=lan&limit=5")).contains("\"Next\":\"");
    }

    @Test
    void a_zip_has_the_whole_folder_or_the_selection() throws IOException {
        write("ada/zip/a", "ada/zip/ab", "ada/zip/sub/c");
        ada.write(FILES + "ada/zip/%C3%A9", "");
        String url = FILES + "ada/zip/?";
        String query = ada.ok("POST", url + "zip", "Names", List.of("a", "sub/", "a")).text("Query").orElseThrow();

        assertThat(unzip(ada, url + "zip"))
                .containsExactly("a=ada/zip/a", "ab=ada/zip/ab", "sub/=", "sub/c=ada/zip/sub/c", "é=");
        assertThat(unzip(ada, url + query)).containsExactly("a=ada/zip/a", "sub/=", "sub/c=ada/zip/sub/c");
        assertThat(List.of(ben.status("GET", url + query), ada.status("GET", url + query + "x"))).containsOnly(404);
        assertThat(List.of("../", "sub/c", "", 1))
                .allMatch(name -> ada.json("POST", url + "zip", "Names", List.of(name)).status() == 400);
        ada.ok("DELETE", FILES + "ada/zip/a");
        assertThat(ada.status("GET", url + query)).isEqualTo(404);
    }

    @Test
    void a_file_that_cannot_be_read_aborts_the_zip() {
        ada.put(FILES + "ada/broken/a", random(300_000));
        ada.put(FILES + "ada/broken/b", random(4_321));
        network.directory().execute("UPDATE directory.content SET root = sha256('lost') WHERE size = 4321");

        for (TestNode node : List.of(network.node(0), peer)) {
            assertThatThrownBy(() -> ada.at(node).read(FILES + "ada/broken/?zip"))
                    .hasCauseInstanceOf(IOException.class);
        }
    }

    @Test
    void a_download_limit_counts_zips_and_forbids_thumbnails() {
        ada.put(FILES + "ada/limited/a", Pictures.of("png", 2, 2));
        String link = createLink(ada, "ada/limited/", "MaxDownloads", 1);

        assertThat(stranger.status("GET", createLink(ada, "ada/limited/") + "/a?thumbnail=96")).isEqualTo(200);
        assertThat(stranger.status("HEAD", link + "/?zip")).isEqualTo(200);
        assertThat(Stream.of("/a?thumbnail=96", "/missing/?zip", "/?zip", "/?zip")
                .map(rest -> stranger.status("GET", link + rest))).containsExactly(404, 404, 200, 404);
    }

    @Test
    void a_cached_thumbnail_needs_the_right_and_follows_its_file() throws IOException {
        String url = FILES + "ada/photo";
        String tag = ada.put(url, Pictures.of("jpeg", 200, 100)).header("ETag");
        String thumbnail = url + "?thumbnail=96&tag=" + URLEncoder.encode(tag, UTF_8);

        Reply old = ada.json("GET", thumbnail);
        assertThat(ben.status("GET", thumbnail)).isEqualTo(404);
        ada.put(url, Pictures.of("jpeg", 100, 200));
        Reply current = ada.json("GET", thumbnail);

        assertThat(Pictures.read(old.bytes()).getWidth()).isEqualTo(96);
        assertThat(old.header("Cache-Control")).startsWith("private, max-age");
        assertThat(Pictures.read(current.bytes()).getWidth()).isEqualTo(48);
        assertThat(current.header("Cache-Control")).startsWith("private, no-cache");
        assertThat(ada.status("GET", url + "?thumbnail=97")).isEqualTo(400);
    }

    @Test
    void details_have_digests_rights_and_authors() {
        String url = FILES + "ada/details/a";
        ada.write(url, "one");
        share(ada, "ada/details/", "With", "ben", "Rights", List.of("read", "change"));
        ben.write(url, "two");
        ada.ok("POST", FILES + "ada/details/?copy=copied/");
        ada.write(FILES + "public/signed", "one");

        assertThat(ben.ok("GET", url + "?info").members()).containsEntry("Sha256", Secret.hash("two"))
                .containsEntry("ModifiedBy", "ben").containsEntry("Rights", List.of("see", "read", "change"));
        assertThat(ben.ok("GET", FILES + "ada/details/").get("Rights")).contains(List.of("see", "read", "change"));
        assertThat(entries(ada, url + "?versions").map(entry -> entry.get("ModifiedBy")))
                .containsExactly("ben", "ada");
        assertThat(ada.ok("GET", FILES + "ada/copied/a?info").text("ModifiedBy")).contains("ada");
        assertThat(stranger.ok("GET", FILES + "public/signed?info").text("ModifiedBy")).isEmpty();
    }

    @Test
    void a_large_folder_fits_one_page_and_one_zip() throws IOException {
        String url = FILES + "ada/large/";
        ada.ok("PUT", url);
        network.directory().execute("""
                INSERT INTO directory.entry (space, parent, key, stored_at)
                SELECT space, entry, generate_series(1001, 2100) || '/', now()
                  FROM directory.entry WHERE key = 'large/'""");

        assertThat(entries(ada, url + "?limit=10000")).hasSize(1_100);
        assertThat(ada.read(url + "?limit=1050")).contains("\"Next\":\"2050/\"");
        assertThat(ada.status("GET", url + "?limit=10001")).isEqualTo(400);
        assertThat(unzip(ada, url + "?zip")).hasSize(1_100);
    }

    @Test
    void a_qr_code_decodes_to_its_text() throws Exception {
        String text = "https://drive.example/s/é" + Secret.random();
        int margin = 4;

        Document code = ada.ok("POST", "/api/drive/shares/qr", "Text", text);

        BitMatrix squares = new BitMatrix((int) code.number("Size").orElseThrow() - 2 * margin);
        Pattern.compile("M(\\d+) (\\d+)h1v1h-1z").matcher(code.text("Path").orElseThrow()).results().forEach(at ->
                squares.set(Integer.parseInt(at.group(1)) - margin, Integer.parseInt(at.group(2)) - margin));
        assertThat(new Decoder().decode(squares).getText()).isEqualTo(text);
        assertThat(ada.json("POST", "/api/drive/shares/qr", "Text", "x".repeat(2_001)).status()).isEqualTo(400);
    }

    /** Writes files that contain their own paths. */
    private static void write(String... paths) {
        assertThat(paths).allMatch(path -> admin.write(FILES + path, path) == 201);
    }

    private static List<String> search(TestClient person, String text) {
        return entries(person, "/api/drive/search?q=" + URLEncoder.encode(text, UTF_8))
                .map(entry -> entry.get("Space") + "/" + entry.get("Path")).toList();
    }

    private static Stream<Map<String, Object>> entries(TestClient person, String url) {
        List<?> entries = person.ok("GET", url).get("Entries", List.class).orElseThrow();
        return entries.stream().map(entry -> ((Document) entry).members());
    }

    /** Returns {@code name=text} for each entry. */
    private static List<String> unzip(TestClient person, String url) throws IOException {
        Path file = Files.write(Files.createTempFile(folder, null, null), person.json("GET", url).bytes());
        List<String> entries = new ArrayList<>();
        try (ZipFile zip = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                entries.add(entry.getName() + "=" + new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
            }
        }
        return entries;
    }
}
