package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

import apidrive.api.pages.proxy.TcpProxy;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.wire.Digest;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.WebElement;

/** Uploads files in a real browser, over unreliable connections, to a network of real nodes. */
class UploadPageIT {
    private static final int SIZE = 24_000_000;
    private static final int FAST = 12_000_000;  // bytes per second
    private static final int SLOW = 3_000_000;  // leaves a test seconds to act before its upload ends
    private static final int MAX_RESENT_BYTES = 3_000_000;  // in transit when a connection breaks, so sent twice

    @TempDir
    private static Path folder;
    private static TestNetwork network;
    private static PageBrowser browser;
    private TcpProxy proxy;

    @BeforeAll
    static void start() {
        browser = new PageBrowser(folder);
        network = TestNetwork.start(2, Map.of("allow-private-peers", "true", "gossip-period", "PT0.2S", "pool", "6"));
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
        if (network != null) {
            network.close();
        }
    }

    @BeforeEach
    void connect() {
        proxy = new TcpProxy(network.node(0).uri(""));
        browser.clearLogsAndOpen(proxy.uri("/"));
    }

    /** Suppresses the confirmation that a running upload would cause when the page is left. */
    @AfterEach
    void disconnect() {
        browser.driver.executeScript(
                "addEventListener('beforeunload', (event) => event.stopImmediatePropagation(), true)");
        proxy.close();
    }

    @Test
    void an_upload_survives_a_restart_and_opens_on_another_node() throws IOException {
        Path file = file("Summer film.bin", SIZE, 1);
        proxy.throttle(FAST);
        browser.choose("#share-input", file);
        awaitPercent(40);
        proxy.throttle(SLOW);
        awaitPercent(70);
        network.stop(0);
        proxy.throttle(FAST);
        try {
            browser.awaitState("waiting");
            assertThat(browser.row()).contains("The server does not answer. Trying again in");
        } finally {
            network.restart(0);
        }
        browser.awaitState("done");

        assertThat(proxy.sent()).as("stored bytes are not sent again").isLessThan(SIZE + 20_000_000L);
        URI link = URI.create(browser.link("Summer film.bin"));
        network.awaitAllActive();
        browser.open(network.node(1).uri("/view/#" + link.getFragment()));
        assertThat(browser.find("#name").getText()).isEqualTo("Summer film.bin");
        browser.clickOn("#download");
        assertThat(browser.download("Summer film.bin")).hasSameBinaryContentAs(file);
    }

    @Test
    void broken_connections_resend_only_the_bytes_in_transit() throws IOException {
        Path file = file("broken.bin", SIZE, 2);
        proxy.throttle(FAST);
        browser.choose("#share-input", file);
        for (int percent : List.of(25, 60)) {
            awaitPercent(percent);
            proxy.disconnect();
        }
        browser.awaitState("done");
        assertThat(proxy.sent()).isLessThan(SIZE + 2L * MAX_RESENT_BYTES);
        assertThat(isStored(file)).isTrue();
    }

    @Test
    void resumes_after_a_reload_while_the_old_connection_lingers() throws IOException {
        Path file = file("again.bin", SIZE, 3);
        proxy.throttle(SLOW);
        proxy.holdUploadsAt(SIZE * 7L / 10);
        proxy.lag(4_000);
        browser.choose("#share-input", file);
        awaitPercent(45);
        browser.clearLogsAndOpen(proxy.uri("/"));
        proxy.throttle(FAST);
        proxy.releaseUploads();
        long before = proxy.sent();
        browser.choose("#share-input", file);
        browser.awaitState("done");
        assertThat(proxy.sent() - before).isLessThan(SIZE * 6L / 10 + MAX_RESENT_BYTES);
        assertThat(isStored(file)).isTrue();
        assertThat(unfinished()).isZero();
    }

    @Test
    void an_upload_pauses_resumes_and_leaves_nothing_when_cancelled() throws IOException {
        proxy.throttle(SLOW);
        proxy.holdUploadsAt(SIZE * 9L / 10);
        browser.choose("#share-input", file("paused.bin", SIZE, 4));
        awaitPercent(20);
        browser.pause();
        browser.press("Resume");
        awaitPercent(50);
        browser.press("Cancel");
        proxy.releaseUploads();
        browser.await("that the upload is ended",
                () -> network.node(0).database()
                .number("SELECT count(*) FROM directory.upload WHERE file_name = 'paused.bin'") == 0);
        assertThat(unfinished()).isZero();
    }

    @Test
    void uploads_all_dropped_files_including_an_empty_one() {
        browser.recordRequests();
        browser.driver.executeScript("const data = new DataTransfer();"
                + "for (const name of ['one.txt', 'two.txt', 'three.txt', 'four.txt', 'empty.txt']) {"
                + "  data.items.add(new File(name === 'empty.txt' ? [] : [name.repeat(1_000)], "
                + "name, {type: 'text/plain'})); }"
                + "document.querySelector('#title').dispatchEvent("
                + "  new DragEvent('drop', {dataTransfer: data, bubbles: true, cancelable: true}))");
        browser.await("all are there", () -> countRows("done") == 5);
        assertThat(browser.consoleWarnings()).isEmpty();
        browser.assertRequestsOnlyTo(proxy.uri("").toString());
    }

    @Test
    void a_link_is_copied_by_its_button() throws IOException {
        browser.driver.executeScript("navigator.clipboard.writeText = async (text) => { window.copied = text; }");
        browser.choose("#share-input", file("small.bin", 1_000, 6));
        browser.awaitState("done");
        WebElement button = browser.find("[aria-label='Copy link: small.bin']");
        int width = button.getSize().width;
        button.click();
        browser.await("the confirmation", () -> button.getText().equals("Copied"));
        assertThat(browser.driver.executeScript("return window.copied")).isEqualTo(browser.link("small.bin"));
        assertThat(browser.find("#spoken").getDomProperty("textContent")).isEqualTo("Copied");
        assertThat(button.getSize().width).isEqualTo(width);
    }

    @Test
    void reports_a_full_node_with_advice() throws IOException {
        try (TestNode small = TestNode.start(Map.of("slots", "10"))) {
            browser.open(small.uri("/"));
            browser.choose("#share-input", file("large.bin", 3_000_000, 5));
            browser.awaitState("failed");
            assertThat(browser.row())
                    .contains("This server is full", "Upload the file to another server", "Try again");
        }
    }

    private static boolean isStored(Path file) throws IOException {
        return network.node(0).database().number("SELECT count(*) FROM apidrive.object WHERE encode(sha256, 'hex') = '"
                + Digest.of(Files.readAllBytes(file)) + "'") == 1;
    }

    /** How many uploads the browser could resume. */
    private static long unfinished() {
        return (Long) browser.driver.executeScript(
                "return Object.keys(localStorage).filter((key) => key.startsWith('upload ')).length");
    }

    /** Waits until the browser has sent this percentage of the file. */
    private static void awaitPercent(int percent) {
        browser.await(() -> percent + " %, found: " + browser.row(),
                () -> browser.find("#upload-rows progress").getDomProperty("value")
                .transform(Double::parseDouble) * 100 >= percent);
    }

    private static long countRows(String state) {
        return (Long) browser.driver.executeScript(
                "return document.querySelectorAll(`#upload-rows [data-state=${arguments[0]}]`).length",
                state);
    }

    private static Path file(String name, int length, long seed) throws IOException {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return Files.write(folder.resolve(name), bytes);
    }
}
