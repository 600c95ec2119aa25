package apidrive.api.chunks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.common.wire.BsonSequence;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.LogRecorder;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Many chunks in one request. */
class BatchTest {
    @Shared
    private static TestNode node;
    private static TestClient caller;

    @BeforeAll
    static void start() {
        caller = TestClient.of(node);
    }

    @Test
    void chunks_are_stored_renewed_and_retrieved_in_the_order_sent() {
        List<Chunk> chunks = IntStream.range(0, 300).mapToObj(BatchTest::chunk).toList();
        List<Document> stored = results(caller.postBson("/api/drive/batch/store",
                chunks.stream().map(chunk -> new Document().with("Data", chunk.data())).toArray(Document[]::new)));
        Document[] ids = chunks.stream().map(chunk -> new Document().with("Id", chunk.id())).toArray(Document[]::new);
        List<Document> renewed = results(caller.postBson("/api/drive/batch/renew", ids));
        List<Document> retrieved = results(caller.postBson("/api/drive/batch/retrieve", ids));

        assertThat(stored).hasSize(300);
        assertThat(renewed).hasSize(300);
        assertThat(retrieved).hasSize(300);
        for (int i = 0; i < 300; i++) {
            assertThat(stored.get(i).get("Id")).contains(chunks.get(i).id());
            assertThat(stored.get(i).get("Digest")).contains(chunks.get(i).digest().toString());
            assertThat(renewed.get(i).get("ExpiresAt")).isPresent();
            assertThat(retrieved.get(i).get("Id")).contains(chunks.get(i).id());
            assertThat(retrieved.get(i).bytes("Data").orElseThrow()).isEqualTo(chunks.get(i).data());
        }
    }

    @Test
    void each_item_succeeds_or_fails_on_its_own() {
        List<Document> stored =
                results(caller.postBson("/api/drive/batch/store", new Document().with("Data", new byte[] {1}),
                new Document().with("Data", new byte[65_537]), new Document().with("Data", null), new Document(),
                new Document().with("Data", new byte[] {2})));
        List<Document> retrieved = results(caller.postBson("/api/drive/batch/retrieve",
                new Document().with("Id", Chunk.of(new byte[] {1}).id()), new Document().with("Id", "nonsense"),
                new Document().with("Id", chunk(-1).id()), new Document().with("Id", Chunk.of(new byte[] {2}).id())));
        List<Document> renewed = results(caller.postBson("/api/drive/batch/renew",
                new Document().with("Id", chunk(-1).id()), new Document().with("Id", Chunk.of(new byte[] {2}).id())));

        assertThat(statuses(stored)).containsExactly(0L, 413L, 400L, 400L, 0L);
        assertThat(statuses(retrieved)).containsExactly(0L, 400L, 404L, 0L);
        assertThat(retrieved.get(2).id("Id")).contains(chunk(-1).id());
        assertThat(statuses(renewed)).containsExactly(404L, 0L);
    }

    @Test
    void an_empty_batch_has_no_results() {
        assertThat(results(caller.post("/api/drive/batch/store", new byte[0], "Content-Type", "application/bson")))
                .isEmpty();
    }

    @Test
    void broken_framing_fails_the_batch_but_keeps_earlier_chunks() {
        byte[] whole = Format.BSON.write(new Document().with("Data", new byte[] {3}));
        byte[] broken = Arrays.copyOf(whole, 2 * whole.length - 1);
        System.arraycopy(whole, 0, broken, whole.length, whole.length - 1);
        Reply answer = caller.post("/api/drive/batch/store", broken, "Content-Type", "application/bson");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(Format.BSON.readDocument(answer.bytes()).get("type")).contains("urn:apidrive:problem:malformed");
        assertThat(caller.get("/api/drive/chunk/" + Chunk.of(new byte[] {3}).id()).status()).isEqualTo(200);
    }

    @Test
    void refuses_more_than_4096_items_and_other_formats() {
        Document[] many = IntStream.range(0, 4_097).mapToObj(_ -> new Document().with("Id", chunk(1).id()))
                .toArray(Document[]::new);

        assertThat(caller.postBson("/api/drive/batch/retrieve", many).status()).isEqualTo(413);
        assertThat(caller.postJson("/api/drive/batch/retrieve", "{}").status()).isEqualTo(415);
    }

    @Test
    void logs_nothing_when_the_client_leaves_before_the_end() throws IOException {
        Chunk full = Chunk.of(new byte[Chunk.MAX_BYTES]);
        caller.put("/api/drive/chunk", full.data()).is(200);
        byte[] ids = Format.BSON.write(Collections.nCopies(4_000, new Document().with("Id", full.id())));

        try (LogRecorder log = new LogRecorder()) {
            try (Socket socket = new Socket(node.uri("").getHost(), node.uri("").getPort())) {
                socket.getOutputStream().write(("POST /api/drive/batch/retrieve HTTP/1.1\r\nHost: localhost\r\n"
                        + "Content-Type: application/bson\r\nContent-Length: " + ids.length + "\r\n\r\n").getBytes());
                socket.getOutputStream().write(ids);
                assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
            }
            await().until(() -> caller.get("/api/drive/load").document().number("InFlight").orElseThrow() <= 1);

            assertThat(log.lines()).noneMatch(line -> line.contains("the client does not receive the answer"));
        }
    }

    private static Chunk chunk(int number) {
        return Chunk.of(("chunk " + number).repeat(100).getBytes());
    }

    private static List<Document> results(Reply answer) {
        assertThat(answer.status()).isEqualTo(200);
        List<Document> results = new ArrayList<>();
        BsonSequence documents = new BsonSequence(new ByteArrayInputStream(answer.bytes()), 1 << 20);
        for (Optional<byte[]> next = documents.next(); next.isPresent(); next = documents.next()) {
            results.add(Format.BSON.readDocument(next.get()));
        }
        return results;
    }

    /** Returns the error status of each result, or 0 if it succeeded. */
    private static List<Long> statuses(List<Document> results) {
        return results.stream().map(result -> result.number("Status").orElse(0L)).toList();
    }
}
