package apidrive.legacy.sos;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Truncated uploads, aborted downloads, and lists longer than one page. */
class AbortedTransferTest {
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void an_unreadable_body_gets_500_and_stores_nothing() throws Exception {
        String answer = Raw.exchange(web.uri("/").getPort(),
                "POST /blob/broken HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\nnonsense\r\n");
        assertThat(answer).startsWith("HTTP/1.1 500 ").endsWith("failed to read body\n");
        assertThat(web.get("/blob/broken").status()).isEqualTo(404);
    }

    @Test
    void an_aborted_upload_creates_no_blob() throws Exception {
        byte[] half = random(70_000);
        ChunkId leaf = Chunk.of(Arrays.copyOf(half, Chunk.MAX_BYTES)).id();
        String leaves = "SELECT count(*) FROM apidrive.chunk WHERE id = '" + leaf + "'";
        try (Socket socket = new Socket("127.0.0.1", web.uri("/").getPort())) {
            socket.getOutputStream()
                    .write("POST /blob/half HTTP/1.1\r\nHost: x\r\nContent-Length: 140000\r\n\r\n".getBytes(
                            StandardCharsets.US_ASCII));
            socket.getOutputStream().write(half);
            Awaitility.await().until(() -> node.database().number(leaves) == 1);
        }
        Awaitility.await().until(() -> node.database().number("SELECT count(*) FROM apidrive.released_pin") > 0
                && node.database().number(leaves) == 0);
        assertThat(web.get("/blob/half").status()).isEqualTo(404);
        assertThat(web.get("/fetch/" + Sha1.of(half)).status()).isEqualTo(404);
    }

    @Test
    void a_missing_chunk_aborts_the_download() throws Exception {
        byte[] data = random(20_000_000);
        web.post("/blob/holed", data);
        byte[] lost = Arrays.copyOfRange(data, 152 * 65_536, 153 * 65_536);
        node.database().loseChunk(Chunk.of(lost).id());
        String answer = Raw.exchange(web.uri("/").getPort(), "GET /blob/holed HTTP/1.1\r\nHost: x\r\n\r\n");
        assertThat(answer).startsWith("HTTP/1.1 200 ").contains("Content-Length: 20000000");
        assertThat(answer.length()).as("the connection closes early").isBetween(1_000, 152 * 65_536 + 2_000);
    }

    @Test
    void lists_several_pages_of_ids_in_order() throws Exception {
        try (TestNode many = TestNode.start()) {
            TestClient there = TestClient.of(many);
            int count = PageLimit.STREAMED.items() + 1;
            ExecutorService threads = Executors.newFixedThreadPool(8);
            try {
                List<Callable<Integer>> posts = IntStream.range(0, count).<Callable<Integer>>mapToObj(i -> () ->
                        there.post("/blob/n" + i, new byte[] {(byte) i}).status()).toList();
                threads.invokeAll(posts)
                        .forEach(post -> assertThat(post).succeedsWithin(MAX_WAIT).isEqualTo(200));
            } finally {
                threads.shutdownNow();
            }
            String expected = IntStream.range(0, count).mapToObj(i -> "\"n" + i + "\"").sorted()
                    .collect(Collectors.joining(",", "[", "]"));
            assertThat(there.get("/blobs").text()).isEqualTo(expected);
        }
    }
}
