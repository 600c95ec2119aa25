package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.junit.jupiter.api.Test;

/** How the start page handles and reports errors. */
class PageErrorsIT extends PageFixture {
    @Test
    void honours_retry_after_and_survives_a_broken_connection() throws IOException {
        AtomicInteger batches = new AtomicInteger();
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            proxy.inject((exchange, body) -> {
                boolean isBatch = exchange.getRequestURI().getPath().contains("/batch/");
                int number = isBatch ? batches.incrementAndGet() : 0;
                if (number == 3 || number == 13) {
                    exchange.close();
                } else if (number > 4 && number < 10) {
                    exchange.getResponseHeaders().set("Retry-After", "2");
                    exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
                    FaultProxy.answer(exchange, 503,
                            "{\"detail\":\"the queue is full\"}".getBytes(StandardCharsets.UTF_8));
                }
                return exchange.getResponseCode() != -1 || number == 3 || number == 13;
            });
            browser.open(proxy.uri("/"));
            Path file = file("patient.bin", 9_000_000, 3);
            browser.choose("#put-input", file);
            browser.await("it says why it waits",
                    () -> browser.row().contains("The queue is full. Trying again in"));
            browser.awaitState("done");
            browser.press("Save .apidrive file");
            Path manifest = browser.download("patient.bin.apidrive");
            assertThat(browser.get(manifest, "patient.bin")).hasSameBinaryContentAs(file);
        }
    }

    @Test
    void waits_when_the_rate_limit_is_reached() throws IOException {
        try (TestNode small = TestNode.start(Map.of("rate-chunks", "40", "rate-period", "PT3S"))) {
            browser.open(small.uri("/"));
            // Needs three periods: with two, the period could change just in time to avoid any wait.
            Path file = file("much.bin", 100 * CHUNK, 4);
            browser.choose("#put-input", file);
            browser.awaitState("waiting");
            assertThat(browser.row()).contains("Trying again in");
            browser.awaitState("done");
        }
    }

    @Test
    void reports_a_full_node_with_advice() throws IOException {
        try (TestNode small = TestNode.start(Map.of("slots", "10"))) {
            browser.open(small.uri("/"));
            browser.choose("#put-input", file("large.bin", 30 * CHUNK, 5));
            browser.awaitState("failed");
            assertThat(browser.row()).contains("This server is full", "Store the file on another server", "Try again");
        }
    }

    @Test
    void reports_missing_and_damaged_chunks_with_advice() throws IOException {
        try (TestNode other = TestNode.start()) {
            browser.open(other.uri("/"));
            Path manifest = browser.put(file("lost.bin", 4 * CHUNK, 8));
            String id = Files.readString(manifest).replaceAll("(?s).*?\"Id\":\"(.*?)\".*", "$1").toLowerCase();
            Path elsewhere = Files.writeString(folder.resolve("elsewhere.apidrive"), Files.readString(manifest)
                    .replaceFirst("\"Size\"", "\"URL2\":\"https://b.example/api/drive/retrieve\",\"Size\""));
            other.database().execute(
                    "UPDATE apidrive.chunk_data SET data = set_byte(data, 1, get_byte(data, 1) # 1) WHERE id = '%s'"
                    .formatted(id));
            browser.choose("#get-input", manifest);
            browser.press("Get file");
            browser.awaitState("failed");
            assertThat(browser.row()).contains("damaged", "names no other server", "Try again");

            other.database().execute("DELETE FROM apidrive.chunk WHERE id = '%s'".formatted(id));
            browser.choose("#get-input", elsewhere);
            browser.press("Get file");
            browser.awaitState("failed");
            assertThat(browser.row()).contains("1 of 4 parts are not on this server", "https://b.example");
        }
    }

    @Test
    void bytes_changed_in_transit_are_never_saved() throws IOException {
        browser.open(node.uri("/"));
        Path manifest = browser.put(file("changed.bin", 3 * CHUNK, 9));
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            browser.open(proxy.uri("/"));
            Path forged = Files.writeString(folder.resolve("forged.apidrive"),
                    Files.readString(manifest).replaceAll("\"Id\":\"(.{14})8", "\"Id\":\"$14")
                    .replaceAll("\"Digest\":\"....", "\"Digest\":\"0000"));
            browser.choose("#get-input", forged);
            browser.press("Get file");
            browser.awaitState("failed");
            assertThat(browser.row()).contains("not on this server");

            byte[] wrong = wrongAnswer();
            proxy.inject((exchange, body) -> {
                if (exchange.getRequestURI().getPath().endsWith("/batch/retrieve")) {
                    ByteArrayOutputStream many = new ByteArrayOutputStream();
                    for (int i = 0; i < body.length / 30; i++) {
                        many.writeBytes(wrong);
                    }
                    FaultProxy.answer(exchange, 200, many.toByteArray());
                    return true;
                }
                return false;
            });
            browser.choose("#get-input", manifest);
            browser.press("Get file");
            browser.awaitState("failed");
            assertThat(browser.row())
                    .contains("is damaged: it is not what the .apidrive file describes", "Nothing was saved");
            assertThat(browser.downloads().resolve("changed.bin")).doesNotExist();
        }
    }

    @Test
    void reports_why_a_manifest_is_invalid() throws IOException {
        browser.open(node.uri("/"));
        assertUnreadable("this is a letter", "it is not JSON");
        assertUnreadable("[1, 2]", "It names no file");
        assertUnreadable("{\"a\": [{\"Id\": \"x\", \"Order\": 0}]}", "no valid Id");
        assertUnreadable("{\"a\": [{\"Id\": \"4D3158B3-6FD2-473E-8648-1D8B3D0E3987\", \"Order\": 1, \"URL1\": "
                + "\"http://a.example/x\"}]}",
                "a part is missing or appears twice");
        assertUnreadable("{\"a\": [{\"Id\": \"4D3158B3-6FD2-473E-8648-1D8B3D0E3987\", \"Order\": 0, \"URL1\": "
                + "\"ftp://a.example/x\"}]}",
                "not an http or https URL");
    }

    private void assertUnreadable(String content, String reason) throws IOException {
        browser.choose("#get-input", Files.writeString(folder.resolve("wrong.apidrive"), content));
        browser.awaitState("failed");
        assertThat(browser.row()).contains(reason);
        browser.press("Remove from list");
    }

    private static byte[] wrongAnswer() {
        return Format.BSON.write(new Document().with("Id", null).with("Data", new byte[CHUNK]));
    }
}
