package apidrive.api.sync.sharing;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import apidrive.api.sync.SyncApp;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.http.FileUrl;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A visitor uses Nextcloud's addresses of links to Ada's folder {@code above/shared/}. */
class LinkRoutesTest {
    private static final String WEBDAV = "/public.php/webdav/";
    private static final List<String> ALL = List.of("read", "add", "change", "delete");

    @Shared
    private static TestNode node;
    private final SyncApp ada = SyncApp.invite(TestAccounts.administrator(node), "ada");
    private final TestClient files = ada.browser().under(FILES + ada.name() + "/above/shared/");
    private final TestClient visitor = TestClient.of(node);

    @BeforeEach
    void write() {
        List.of("a.txt", "sub/b.txt", "sub/c.txt", "sub/deep/d").forEach(path -> files.write(path, path));
        ada.browser().write(FILES + ada.name() + "/above/secret", "secret");
    }

    @Test
    void download_gives_the_file_or_a_zip_of_the_folder() throws IOException {
        String file = link("a.txt");
        String folder = link("");

        for (String route : List.of("/s/", "/index.php/s/")) {
            assertThat(visitor.get(route + file + "/download").header("Content-Disposition")).startsWith("attachment");
            assertThat(visitor.read(route + file + "/download/a.txt")).isEqualTo("a.txt");
            String download = route + folder + "/download";
            assertThat(zipped(download)).contains("a.txt", "sub/deep/d");
            assertThat(zipped(download + "/")).contains("a.txt", "sub/deep/d");
            assertThat(zipped(download + "?path=/sub")).contains("b.txt").doesNotContain("a.txt");
            assertThat(zipped(download + "?path=%2F&files=sub")).contains("sub/b.txt").doesNotContain("a.txt");
            assertThat(zipped(download + "?path=/sub&files=" + FileUrl.encoded("[\"b.txt\",\"deep\"]")))
                    .containsOnly("b.txt", "deep/", "deep/d");
            assertThat(visitor.read(download + "?path=/sub&files=c.txt")).isEqualTo("sub/c.txt");
            assertThat(visitor.get(download + "?path=/..&files=secret").status()).isIn(400, 404);
        }
        assertThat(visitor.get("/index.php/s/" + folder).is(303).header("Location")).isEqualTo("/s/" + folder);
        files.write("download", "a file of that name");
        assertThat(visitor.read("/s/" + folder + "/download")).isEqualTo("a file of that name");
        files.write("sub/download/e.txt", "e");
        assertThat(visitor.read("/s/" + link("sub/") + "/download/")).contains("Entries", "e.txt");
    }

    @Test
    void a_reader_lists_and_downloads_but_changes_nothing() {
        String secret = link("");

        for (TestClient dav : List.of(dav(secret, ""), visitor.under("/public.php/dav/files/" + secret + "/"))) {
            assertThat(dav.call("PROPFIND", "", null, "Depth", "infinity").is(207).text())
                    .contains("/sub/deep/d<").doesNotContain("above", "secret", ada.name(), "lock");
            assertThat(dav.read("sub/b.txt")).isEqualTo("sub/b.txt");
            dav.get("missing").is(404);
            dav.put("a.txt", "x").is(403);
            dav.put("new", "x").is(403);
            dav.delete("sub").is(403);
            dav.call("MKCOL", "new", null).is(403);
            dav.call("MOVE", "a.txt", null, "Destination", dav.uri("b").toString()).is(403);
        }
        assertThat(dav(link("a.txt"), "").read("")).isEqualTo("a.txt");
        dav(link("a.txt"), "").get("sub/b.txt").is(404);
    }

    @Test
    void a_writer_changes_only_what_is_inside() {
        TestClient dav = dav(link("", "Rights", ALL), "");

        dav.call("MKCOL", "new", null).is(201);
        dav.put("new/file", "x").is(201);
        dav.call("MOVE", "new/file", null, "Destination", WEBDAV + "a.txt").is(204);
        dav.delete("sub").is(204);

        assertThat(files.read("a.txt")).isEqualTo("x");
        dav.delete("").is(403);
        dav.call("MOVE", "a.txt", null, "Destination", WEBDAV).is(403);
        dav.call("MOVE", "a.txt", null, "Destination", "/dav/" + ada.name() + "/a").is(400);
        dav.call("LOCK", "a.txt", null).is(405);
    }

    @Test
    void a_link_for_uploads_shows_and_replaces_nothing() {
        String secret = link("", "Rights", List.of("add"));
        TestClient dav = dav(secret, "");

        dav.put("a.txt", "sent").is(201);

        assertThat(List.of(files.read("a.txt"), files.read("a%20(2).txt"))).containsExactly("a.txt", "sent");
        for (String path : List.of("", "a.txt", "missing")) {
            dav.call("PROPFIND", path, null, "Depth", "1").is(403);
            dav.get(path).is(403);
            dav.delete(path).is(403);
        }
        visitor.get("/s/" + secret + "/download").is(403);
    }

    @Test
    void the_password_and_the_limit_hold_at_every_address() {
        String secret = link("", "Password", "open sesame 42", "MaxDownloads", 3);
        String download = "/index.php/s/" + secret + "/download?files=a.txt";

        assertThat(visitor.get(WEBDAV).is(401).header("WWW-Authenticate")).startsWith("Basic");
        visitor.get(download).is(401);
        visitor.get("/public.php/dav/files/" + secret + "/a.txt").is(401);
        dav(secret, "wrong").call("PROPFIND", "", null).is(401);
        dav(secret, "open sesame 42").get("a.txt").is(200);
        visitor.basic("open sesame 42").get(download).is(200);
        visitor.basic("open sesame 42").get("/s/" + secret + "/download").is(200);
        dav(secret, "open sesame 42").get("a.txt").is(404);
    }

    private String link(String path, Object... members) {
        String url = TestFiles.createLink(ada.browser(), ada.name() + "/above/shared/" + path, members);
        return url.substring(url.lastIndexOf('/') + 1);
    }

    private TestClient dav(String secret, String password) {
        return visitor.under(WEBDAV).with("Authorization",
                "Basic " + Base64.getEncoder().encodeToString((secret + ":" + password).getBytes(UTF_8)));
    }

    private List<String> zipped(String url) throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(visitor.get(url).is(200).bytes()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }
}
