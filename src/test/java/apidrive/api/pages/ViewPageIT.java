package apidrive.api.pages;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.gzip;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.api.pages.proxy.TcpProxy;
import apidrive.api.pages.samples.SampleFiles;
import apidrive.testing.Reply;
import apidrive.testing.Screen;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.By;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Opens the links of objects and folders in a real browser, and runs tus-js-client in it. */
class ViewPageIT extends PageFixture {
    private static final Pattern RANGE = Pattern.compile("\"Range\":\"bytes=(\\d+)-");
    private static final int SECONDS = 60;
    private static final int PADDING = 500_000;  // bytes per second of video
    private static final String TUS = "tus-js-client-4.3.1";

    @BeforeEach
    void onAWideScreen() {
        browser.size(1280, 900);
        browser.colours("light");
    }

    @Test
    void video_plays_and_seeks_with_range_requests() {
        browser.recordRequests();
        browser.clearLogsAndOpen(node.uri("/"));
        String root = put("Dolomites.webm", "video/webm", SampleFiles.film(browser, SECONDS, PADDING));
        view(root);
        assertThat(browser.find("#name").getText()).isEqualTo("Dolomites.webm");
        assertThat(browser.find("#about").getText()).endsWith(" MB");
        assertSeeks("video", 50, 49L * PADDING);
        assertThat(browser.driver.executeScript("return document.querySelector('video').videoWidth")).isEqualTo(320L);
        browser.driver.executeScript(
                "document.querySelector('video').muted = true; document.querySelector('video').play()");
        browser.await("that it plays on",
                () -> browser.driver.executeScript("return document.querySelector('video').currentTime")
                instanceof Number now && now.doubleValue() > 50.2);
        assertThat(browser.consoleWarnings()).isEmpty();
        browser.screenshot("view-film");
    }

    @Test
    void audio_plays_and_seeks_with_range_requests() {
        int rate = 96_000;
        view(put("tone.wav", "audio/wav", SampleFiles.sound(100, rate)));
        assertSeeks("audio", 90, 80L * rate * 2);
        browser.screenshot("view-sound");
    }

    @Test
    void a_picture_is_shown_and_scripts_in_one_never_run() throws Exception {
        view(put("sunset.png", "image/png", SampleFiles.picture()));
        browser.await("the picture", () -> Long.valueOf(1_600)
                .equals(browser.driver.executeScript("return document.querySelector('#stage img').naturalWidth")));
        assertThat(browser.find("#stage img").getDomAttribute("alt")).isEqualTo("sunset.png");
        int fittingWidth = browser.find("#stage img").getSize().getWidth();
        browser.clickOn("[aria-label='Zoom in']");
        assertThat(browser.find("#stage img").getSize().getWidth()).isEqualTo(fittingWidth * 3 / 2);

        String svg = "<svg xmlns='http://www.w3.org/2000/svg' width='90' height='90' onload='parent.ran = 1'>"
                + "<script>parent.ran = 1; document.title = 'ran'</script><rect width='90' height='90' "
                + "fill='teal'/></svg>";
        view(put("drawing.svg", "image/svg+xml", svg.getBytes(UTF_8)));
        browser.await("the drawing", () -> Long.valueOf(90)
                .equals(browser.driver.executeScript("return document.querySelector('#stage img').naturalWidth")));
        assertThat(browser.driver.executeScript("return [window.ran ?? 0, document.title]"))
                .isEqualTo(List.of(0L, "drawing.svg · API Drive"));
    }

    @Test
    void a_pdf_is_drawn_under_the_content_security_policy() {
        view(put("plan.pdf", "application/pdf", SampleFiles.pdf()));

        browser.await("the text of the drawn page",
                () -> "Lake house".equals(browser.find("#stage canvas").getDomProperty("textContent")));
        assertThat(browser.consoleWarnings()).allMatch(warning -> warning.contains("Indexing all PDF objects"));
        browser.screenshot("view-pdf");
    }

    @Test
    void a_folder_link_offers_thumbnails_a_zip_and_deletion() throws Exception {
        TestClient mara = invite(administrator(node), "mara");
        String sunset = FILES + "mara/Photos/sunset.png";
        mara.with("Content-Type", "image/png").put(sunset, SampleFiles.picture());
        browser.clearLogsAndOpen(node.uri(createLink(mara, "mara/Photos/", "Rights", List.of("read", "delete"))));
        browser.await("a thumbnail", () -> "640".equals(browser.find(".pictures img").getDomProperty("naturalWidth")));

        browser.click("Download all");
        assertThat(browser.download("Photos.zip")).content(StandardCharsets.ISO_8859_1).contains("sunset.png");

        String webp = FILES + "mara/Photos/tiny.webp";
        mara.with("Content-Type", "image/webp")
                .put(webp, Base64.getDecoder().decode("UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA=="));
        browser.driver.navigate().refresh();
        browser.await("a thumbnail of WebP",
                () -> "1".equals(browser.find("img[src*='tiny.webp?thumbnail']").getDomProperty("naturalWidth")));
        assertThat(browser.consoleWarnings()).isEmpty();
        mara.delete(webp);

        browser.click("sunset.png");
        browser.click("Delete");
        browser.click("Delete");
        browser.awaitText("This folder is empty");
        assertThat(mara.status("GET", sunset)).isEqualTo(404);
    }

    @Test
    void shows_the_beginning_of_a_text_with_content_encoding() throws Exception {
        view(storeObject(TestClient.of(node), gzip("ä".repeat(100_000).getBytes(UTF_8)), "Content-Type", "text/plain",
                "Content-Encoding", "gzip"));

        assertThat(browser.find("#stage pre").getDomProperty("textContent").length()).isEqualTo(32_768);
        assertThat(browser.find("#stage p").getText()).startsWith("This is only the beginning.");
    }

    @Test
    void text_is_escaped_and_html_is_only_a_download() {
        String markup = "<b onclick=alert(1)>größer</b>\n<script>document.title = 'ran'</script>\n";
        view(put("notes.txt", "text/plain; charset=utf-8", markup.getBytes(UTF_8)));
        assertThat(browser.find("#stage pre").getDomProperty("textContent")).isEqualTo(markup);
        assertThat(browser.driver.findElements(By.cssSelector("#stage b, #stage script"))).isEmpty();

        view(put("long.txt", "text/plain", "ä".repeat(100_000).getBytes(UTF_8)));
        assertThat(browser.find("#stage pre").getDomProperty("textContent")).isEqualTo("ä".repeat(32_768));
        assertThat(browser.find("#stage p").getText()).startsWith("This is only the beginning.");

        String page = put("page.html", "text/html",
                "<script>top.location = 'https://evil.example'</script>".getBytes(UTF_8));
        view(page);
        assertThat(browser.driver.findElements(By.cssSelector(".file-preview > :not(p)"))).isEmpty();
        assertThat(browser.find("#stage p").getText()).isEqualTo("No preview for this type of file.");
        Reply download = TestClient.of(node).get("/api/drive/object/" + page);
        assertThat(download.headers().map()).containsEntry("content-security-policy", List.of("sandbox"))
                .containsEntry("x-content-type-options", List.of("nosniff"))
                .containsEntry("content-disposition", List.of("attachment; filename=\"page.html\""));
        assertThat(browser.consoleWarnings()).isEmpty();
    }

    @Test
    void explains_invalid_links_and_missing_or_empty_files() {
        Map.of("0b41d7a2-9a0d-8c1e-b1f4-5d6c7e8f9a0b", "This file is gone", "nonsense", "This link is not valid",
                "", "No file in this link").forEach((id, title) -> {
                    view(id);
                    assertThat(browser.find("#name").getText()).isEqualTo(title);
                    assertThat(browser.find("#download").isDisplayed()).isFalse();
                    assertThat(browser.find("#next-steps a").isDisplayed()).isTrue();
                });
        view(put("empty.txt", "text/plain", new byte[0]));
        assertThat(browser.find("#stage p").getText()).isEqualTo("This file is empty.");
    }

    @Test
    void offers_a_retry_when_the_node_is_unavailable() {
        String root = put("later.txt", "text/plain", "later".getBytes(UTF_8));
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            proxy.inject((exchange, body) -> {
                boolean isObject = exchange.getRequestURI().getPath().contains("/object/");
                if (isObject) {
                    FaultProxy.answer(exchange, 503, new byte[0]);
                }
                return isObject;
            });
            browser.open(proxy.uri("/view/#" + root));
            assertThat(browser.find("#name").getText()).isEqualTo("This file cannot be loaded now");
            proxy.inject((exchange, body) -> false);
            browser.clickOn("#again");
            browser.await("the file", () -> browser.find("#name").getText().equals("later.txt"));
        }
    }

    @ParameterizedTest
    @MethodSource("apidrive.testing.Screen#toCheck")
    void it_is_accessible_and_never_wider_than_the_screen(Screen screen) throws Exception {
        browser.emulate(screen);
        for (String root : List.of(put("Sunset over the Ligurian coast, the third evening of our holiday.png",
                "image/png", SampleFiles.picture()),
                put("words.txt", "text/plain",
                        "one line that is far too long for a phone, and then some; ".repeat(40).getBytes(UTF_8)),
                put("archive.zip", "application/zip", new byte[5_000]))) {
            view(root);
            browser.clickOn("summary");
            browser.screenshot("view-" + browser.find("#name").getText().replaceAll(".*\\.", "") + "-" + screen);
            assertThat(browser.driver.executeScript("return document.documentElement.scrollWidth - innerWidth"))
                    .as("sideways scroll")
                    .isEqualTo(0L);
            assertThat(browser.violations()).isEmpty();
        }
        browser.assertRequestsOnlyTo(node.uri("").toString());
    }

    @Test
    void tus_js_client_uploads_is_aborted_and_resumes() throws Exception {
        String client = Files.readString(tusJsClient());
        byte[] bytes = new byte[12_000_000];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) (i % 251);  // a prime, so that all chunks differ
        }
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            proxy.throttle(10_000_000);
            browser.clearLogsAndOpen(proxy.uri("/"));
            browser.driver.executeScript(client);
            Object done = browser.driver.executeAsyncScript("const [size, end] = arguments;"
                    + "const bytes = new Uint8Array(size);"
                    + "for (let i = 0; i < size; i++) { bytes[i] = i % 251; }"
                    + "const file = new File([bytes], 'by tus.bin', {type: 'application/x-test'});"
                    + "const options = {endpoint: '/api/drive/upload', retryDelays: [0, 200], chunkSize: 5_000_000,"
                    + "  metadata: {filename: file.name, filetype: file.type}, "
                    + "onError: (error) => end(String(error))};"
                    + "let isAborted = false;"
                    + "const first = new tus.Upload(file, {...options, onProgress: (sent) => {"
                    + "  if (sent > 6_000_000 && !isAborted) { isAborted = true; first.abort().then(again); } }});"
                    + "const again = async () => {"
                    + "  const second = new tus.Upload(file, {...options,"
                    + "    onSuccess: () => end([from, new URL(second.url, location).href])});"
                    + "  const before = await second.findPreviousUploads(); "
                    + "second.resumeFromPreviousUpload(before[0]);"
                    + "  let from = null; second.options.onProgress = (sent) => { from ??= sent; }; second.start(); };"
                    + "first.start();", bytes.length);
            assertThat(done).isInstanceOf(List.class);
            assertThat((Long) ((List<?>) done).get(0)).as("resume offset").isGreaterThanOrEqualTo(5_000_000);
            Reply upload =
                    TestClient.of(URI.create((String) ((List<?>) done).get(1))).head("", "Tus-Resumable", "1.0.0");
            Reply object = TestClient.of(node).get(upload.headers().firstValue("Object-Location").orElseThrow());
            assertThat(object.bytes()).isEqualTo(bytes);
            assertThat(object.headers().firstValue("Content-Type")).contains("application/x-test");
        }
    }

    private static void view(String root) {
        browser.recordRequests();
        browser.clearLogsAndOpen(node.uri("/view/#" + root));
    }

    /** Seeks to a time whose bytes come after {@code offset}, and checks the range requests. */
    private static void assertSeeks(String element, int second, long offset) {
        String player = "document.querySelector('" + element + "')";
        browser.await("its length",
                () -> browser.driver.executeScript("return " + player + ".duration") instanceof Number length
                && length.doubleValue() > second);
        assertThat(maxRangeStart()).as("range start before seeking").isLessThan(offset);
        browser.driver.executeScript(player + ".currentTime = " + second);
        browser.await("the data at the new position",
                () -> Boolean.TRUE.equals(browser.driver.executeScript("return !" + player + ".seeking && "
                + player + ".readyState >= HTMLMediaElement.HAVE_FUTURE_DATA && " + player + ".currentTime === "
                + second)));
        assertThat(maxRangeStart()).as("range start after seeking").isGreaterThan(offset);
    }

    /** Returns the highest start of a range that the browser requested since the last call. */
    private static long maxRangeStart() {
        return browser.driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream().map(LogEntry::getMessage)
                .filter(message -> message.contains("\"Network.requestWillBeSent")).map(RANGE::matcher)
                .filter(Matcher::find)
                .mapToLong(range -> Long.parseLong(range.group(1))).max().orElse(-1);
    }

    private static String put(String name, String type, byte[] bytes) {
        Reply answer = TestClient.of(node).with(TestFiles.UPLOADER)
                .put("/api/drive/object?name=" + name.replace(" ", "%20"), bytes, "Content-Type", type);
        assertThat(answer.status()).isEqualTo(201);
        return answer.document().id("Root").orElseThrow().toString();
    }

    /** Fetches the client from npm; skips the test if that fails. */
    private static Path tusJsClient() throws Exception {
        Path folder = Files.createDirectories(Path.of("target", "npm").toAbsolutePath());
        Path client = folder.resolve("package/dist/tus.min.js");
        if (!Files.exists(client)) {
            Process fetch = new ProcessBuilder("sh", "-c",
                    "npm pack --prefer-offline --silent " + TUS.replaceFirst("-(\\d)", "@$1")
                    + " && tar xzf " + TUS + ".tgz").directory(folder.toFile()).redirectErrorStream(true)
                    .redirectOutput(folder.resolve("npm.log").toFile()).start();
            boolean isDone = fetch.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS);
            fetch.destroy();
            assumeTrue(isDone && fetch.exitValue() == 0, "npm cannot fetch " + TUS);
        }
        return client;
    }
}
