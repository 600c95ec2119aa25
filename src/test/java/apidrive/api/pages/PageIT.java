package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.client.ApiDriveCommand;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.wire.Digest;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Stores and retrieves files in a real browser, on a real node. */
class PageIT extends PageFixture {
    @Test
    void retrieves_a_stored_file_and_does_not_resend_existing_chunks() throws IOException {
        browser.recordRequests();
        browser.clearLogsAndOpen(node.uri("/"));
        Path file = file("film.bin", 40_000_000, 1);

        Path manifest = browser.put(file);
        Path retrieved = browser.get(manifest, "film.bin");
        assertThat(retrieved).hasSameBinaryContentAs(file);

        browser.choose("#put-input", file);
        browser.awaitState("done");
        assertThat(browser.row()).contains("40 MB were already stored");
        assertThat(browser.consoleWarnings()).isEmpty();
        browser.assertRequestsOnlyTo(node.uri("").toString());
    }

    @Test
    void transfers_can_be_paused_and_resumed() throws IOException {
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            proxy.inject((exchange, body) -> {
                if (exchange.getRequestURI().getPath().contains("/batch/")) {
                    delay(200);
                }
                return false;
            });
            browser.open(proxy.uri("/"));
            Path file = file("paused.bin", 20_000_000, 2);
            browser.choose("#put-input", file);
            browser.pause();
            browser.press("Resume");
            browser.awaitState("done");
            browser.press("Save .apidrive file");
            Path manifest = browser.download("paused.bin.apidrive");

            browser.choose("#get-input", manifest);
            browser.press("Get file");
            browser.pause();
            browser.press("Resume");
            browser.awaitState("done");
            assertThat(browser.download("paused.bin")).hasSameBinaryContentAs(file);
        }
    }

    @Test
    void the_page_and_the_command_line_share_manifests() throws IOException {
        browser.open(node.uri("/"));
        Path file = file("both ways ü.bin", 3_000_001, 6);
        Path manifest = browser.put(file);
        Path retrieved = folder.resolve("back.bin");
        assertThat(run("get", manifest, "--out", retrieved)).isZero();
        assertThat(retrieved).hasSameBinaryContentAs(file);

        Path cliManifest = folder.resolve("own.apidrive");
        assertThat(run("put", file, "--server", node.uri(""), "--out", cliManifest)).isZero();
        assertThat(cliManifest).hasSameTextualContentAs(manifest);
        assertThat(browser.get(cliManifest, "both ways ü.bin")).hasSameBinaryContentAs(file);
    }

    @Test
    void the_manifest_lists_the_replicas_of_each_chunk() throws IOException {
        try (TestNetwork network = TestNetwork.start(4,
                Map.of("allow-private-peers", "true", "gossip-period", "PT0.2S", "pool", "6", "ack", "all"))) {
            browser.open(network.node(0).uri("/"));
            Path file = file("kept.bin", 3_000_001, 8);

            Manifest manifest = ManifestReader.read(Files.newInputStream(browser.put(file))).get(0);

            Map<URI, TestNode> nodes = IntStream.range(0, 4).mapToObj(network::node)
                    .collect(Collectors.toMap(one -> one.uri("/api/drive/retrieve"), one -> one));
            assertThat(manifest.count()).isEqualTo(46);
            long missing = 0;
            for (int order = 0; order < manifest.count(); order++) {
                assertThat(manifest.urls(order)).hasSizeGreaterThanOrEqualTo(3).doesNotHaveDuplicates();
                for (URI url : manifest.urls(order)) {
                    missing += 1 - nodes.get(url).database()
                            .number("SELECT count(*) FROM apidrive.chunk WHERE id = ?", manifest.id(order).uuid());
                }
            }
            assertThat(missing).isLessThanOrEqualTo(TestNetwork.fallbackCopies(nodes.values()));
            assertThat(manifest.endpoints()).hasSize(4);

            browser.open(network.node(0).uri("/Home/Index"));
            Path again = browser.put(Files.copy(file, folder.resolve("kept again.bin")));
            assertThat(ManifestReader.read(Files.newInputStream(again)).get(0).urls(0))
                    .as("other servers fill up the three URLs if fewer replicas are known")
                    .hasSize(3).doesNotHaveDuplicates().isSubsetOf(nodes.keySet());
        }
    }

    @Test
    void stores_and_retrieves_an_empty_file() throws IOException {
        browser.open(node.uri("/"));
        Path file = file("empty.bin", 0, 0);
        assertThat(browser.get(browser.put(file), "empty.bin")).isEmptyFile();
    }

    @Test
    void a_manifest_written_by_hand_is_read() throws IOException {
        Path file = file("hand.bin", 200_000, 7);
        Path cliManifest = folder.resolve("hand.own.apidrive");
        assertThat(run("put", file, "--server", node.uri(""), "--out", cliManifest)).isZero();
        List<String> entries = new ArrayList<>(Files.readString(cliManifest).lines()
                .filter(line -> line.contains("Digest"))
                .map(line -> line.replaceAll("^,", "").replaceAll(",\"Size\".*", "}")
                        .replace("\"Id\":\"", "\"ID\":\"{").replaceFirst("\",\"Order\"", "}\",\"order\"")
                        .replace("\"URL1\"",
                                "\"URL2\":\"https://b.example/api/drive/retrieve\","
                                + "\"URL3\":\"\",\"Note\":[{\"x\":\"}\"}],\"url1\""))
                .toList());
        Collections.reverse(entries);
        Path manifest = Files.writeString(folder.resolve("hand.apidrive"),
                ("{\"hand.back\":[" + String.join(",\n", entries) + "]}").toLowerCase());
        browser.open(node.uri("/"));
        assertThat(browser.get(manifest, "hand.back")).hasSameBinaryContentAs(file);
    }

    @Test
    void chunks_are_verified_without_web_crypto() throws IOException {
        browser.open(URI.create(node.uri("/").toString().replace("127.0.0.1", "drive-test")));
        assertThat(browser.driver.executeScript("return String(crypto.subtle)")).isEqualTo("undefined");
        Path file = file("plain.bin", 5_000_000, 10);
        browser.rememberOffers();
        browser.choose("#put-input", file);
        browser.awaitState("done");
        Path manifest = Files.write(folder.resolve("plain.apidrive"), browser.lastOffer());
        browser.choose("#get-input", manifest);
        browser.press("Get file");
        browser.awaitState("done");
        assertThat(browser.lastOffer()).isEqualTo(Files.readAllBytes(file));
    }

    @Test
    void the_chosen_file_is_written_as_a_stream() throws IOException {
        browser.open(node.uri("/"));
        Path file = file("stream.bin", 5_000_000, 11);
        Path manifest = browser.put(file);
        browser.driver.executeScript("window.showSaveFilePicker = async ({suggestedName}) => "
                + "(await navigator.storage.getDirectory()).getFileHandle(suggestedName, {create: true})");
        browser.choose("#get-input", manifest);
        browser.press("Get file");
        browser.awaitState("done");
        assertThat(browser.row()).contains("Saved and checked");
        assertThat(browser.driver.executeAsyncScript("const end = arguments[0]; (async () => {"
                + "const file = await (await (await navigator.storage.getDirectory())"
                + ".getFileHandle('stream.bin')).getFile();"
                + "const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));"
                + "end(Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join(''))})()"))
                .isEqualTo(Digest.of(Files.readAllBytes(file)).toString());
    }

    @Test
    void everything_can_be_done_by_keyboard() throws IOException {
        browser.open(node.uri("/"));
        assertThat(tabTo("Advanced")).contains("Skip to content", "Choose files");
        browser.driver.switchTo().activeElement().sendKeys(Keys.ENTER);
        assertThat(tabTo("Choose .apidrive file")).contains("Choose files to store");
        Path manifest = browser.put(file("keys.bin", CHUNK, 12));
        browser.choose("#get-input", manifest);
        browser.await("the next step has the focus",
                () -> browser.driver.switchTo().activeElement().getText().equals("Get file"));
        browser.driver.switchTo().activeElement().sendKeys(Keys.ENTER);
        browser.awaitState("done");
    }

    /** Presses the tab key until the element with this text has the focus; returns the texts of all that had it. */
    private static List<String> tabTo(String text) {
        List<String> stops = new ArrayList<>();
        while (!stops.contains(text) && stops.size() < 20) {
            browser.driver.switchTo().activeElement().sendKeys(Keys.TAB);
            stops.add(browser.driver.switchTo().activeElement().getText());
        }
        assertThat(stops).contains(text);
        return stops;
    }

    private static int run(Object... arguments) {
        return ApiDriveCommand.commandLine()
                .execute(Arrays.stream(arguments).map(Object::toString).toArray(String[]::new));
    }
}
