package apidrive.failures;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

import apidrive.app.TestNetwork;
import apidrive.common.wire.BsonSequence;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random operations on random nodes and compares the results with a model in memory. Nodes stop and restart
 * meanwhile. While a node is stopped, no chunk is blocked or unblocked, because that node would learn of it only at
 * the next sync.
 */
@Thorough
class NetworkModelIT {
    private static final int NODES = 3;
    private static final int NUMBERS = 400;  // few, so that most are stored, blocked, unblocked and stored again
    private static final int BATCH = 40;
    private static final int MIN_STEPS = 100;
    private static final Duration LENGTH = Duration.ofSeconds(12);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long PAUSE_MILLIS = 100;
    private static final int UNAVAILABLE = 503;
    private static final int NONE = -1;

    @TempDir
    private Path folder;

    private final Set<Integer> stored = new HashSet<>();
    private final Set<Integer> blocked = new HashSet<>();
    private final List<String> history = new ArrayList<>();
    private Random random;
    private TestNetwork network;
    private List<TestClient> admins;
    private int stoppedNode = NONE;

    @Test
    void every_node_returns_exactly_the_chunks_of_the_model() throws Exception {
        long seed = Long.getLong("apidrive-test.seed", System.nanoTime());
        random = new Random(seed);
        Path key = Files.writeString(folder.resolve("key"), "a key that all of them share");
        try (TestNetwork started = TestNetwork.start(NODES, TestNetwork.closed(key))) {
            network = started;
            admins = new ArrayList<>(IntStream.range(0, NODES)
                    .mapToObj(node -> adminSession(started.node(node))).toList());
            long until = System.nanoTime() + LENGTH.toNanos();
            for (int step = 0; step < MIN_STEPS || System.nanoTime() < until; step++) {
                step();
            }
            restartNode();
            for (int number = 0; number < NUMBERS; number++) {
                retrieve(number);
            }
        } catch (AssertionError | Exception e) {
            throw new AssertionError("-Dapidrive-test.seed=" + seed + " after " + history.size()
                    + " steps, the last of them:\n"
                    + String.join("\n", history.subList(Math.max(0, history.size() - 20), history.size())), e);
        }
    }

    private void step() throws Exception {
        int number = random.nextInt(NUMBERS);
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> store(number);
            case 5, 6, 7 -> block(number);
            case 8, 9, 10 -> renew(List.of(number));
            case 11 -> storeBatch(numbers());
            case 12 -> renew(numbers());
            case 13 -> retrieveBatch(numbers());
            case 14 -> {
                if (stoppedNode == NONE) {
                    stopNode();
                } else {
                    restartNode();
                }
            }
            default -> retrieve(number);
        }
    }

    private void store(int number) throws Exception {
        int node = randomRunningNode();
        note("store", number, node);
        Reply answer = sendUntilServed(node, "PUT", number, chunk(number).data());
        assertThat(answer.status()).as(answer.text()).isEqualTo(blocked.contains(number) ? 403 : 200);
        addToModel(number);
    }

    /** Blocks or unblocks the chunk. An unblocked chunk is readable again, because its bytes stay for a day. */
    private void block(int number) {
        if (stoppedNode != NONE) {
            return;
        }
        int node = randomRunningNode();
        boolean isBlocked = blocked.contains(number);
        note(isBlocked ? "unblock" : "block", number, node);
        String path = "blocks/" + chunk(number).id();
        assertThat((isBlocked ? admins.get(node).delete(path) : admins.get(node).json("PUT", path, new Document()))
                .status()).isEqualTo(204);
        if (!blocked.remove(number)) {
            blocked.add(number);
        }
    }

    private void addToModel(int number) {
        if (!blocked.contains(number)) {
            stored.add(number);
        }
    }

    private boolean isServed(int number) {
        return stored.contains(number) && !blocked.contains(number);
    }

    private void retrieve(int number) throws Exception {
        for (int node = 0; node < NODES; node++) {
            if (node != stoppedNode) {
                note("retrieve", number, node);
                Reply answer = isServed(number) ? sendUntilServed(node, "GET", number, null)
                        : send(node, "GET", path(number), null);
                assertMatchesModel(number, answer.status(), answer.bytes());
            }
        }
    }

    private void retrieveBatch(List<Integer> numbers) throws Exception {
        for (int node = 0; node < NODES; node++) {
            if (node != stoppedNode) {
                note("retrieve together", numbers, node);
                List<Document> results = batch(node, "retrieve", numbers,
                        number -> new Document().with("Id", chunk(number).id()));
                for (int i = 0; i < numbers.size(); i++) {
                    int status = (int) results.get(i).number("status").orElse(200);
                    if (status == UNAVAILABLE) {
                        retrieve(numbers.get(i));
                    } else {
                        assertMatchesModel(numbers.get(i), status, results.get(i).bytes("Data").orElse(null));
                    }
                }
            }
        }
    }

    private void storeBatch(List<Integer> numbers) throws Exception {
        int node = randomRunningNode();
        note("store together", numbers, node);
        String ack = stoppedNode == NONE ? "all" : null;
        List<Document> results = batch(node, "store", numbers,
                number -> new Document().with("Data", chunk(number).data()).with("Ack", ack));
        for (int i = 0; i < numbers.size(); i++) {
            long status = results.get(i).number("status").orElse(200);
            assertThat(status).as("%s", results.get(i).members())
                    .isIn(blocked.contains(numbers.get(i)) ? 403L : 200L, (long) UNAVAILABLE);
            if (status == UNAVAILABLE) {
                store(numbers.get(i));
            }
            addToModel(numbers.get(i));
        }
    }

    /** Skips the check for blocked chunks: a node that lacks one gets no copy, so it may not know the lease. */
    private void renew(List<Integer> numbers) throws Exception {
        int node = randomRunningNode();
        note("renew", numbers, node);
        List<Document> results = batch(node, "renew", numbers,
                number -> new Document().with("Id", chunk(number).id()));
        for (int i = 0; i < numbers.size(); i++) {
            if (!blocked.contains(numbers.get(i))) {
                assertThat(results.get(i).get("ExpiresAt").isPresent())
                        .as("whether chunk %s has a lease", numbers.get(i))
                        .isEqualTo(stored.contains(numbers.get(i)));
            }
        }
    }

    private void stopNode() {
        stoppedNode = random.nextInt(NODES);
        note("stop", "", stoppedNode);
        network.stop(stoppedNode);
    }

    private void restartNode() {
        if (stoppedNode != NONE) {
            note("restart", "", stoppedNode);
            network.restart(stoppedNode);
            admins.set(stoppedNode, adminSession(network.node(stoppedNode)));
            stoppedNode = NONE;
            network.awaitAllActive();
        }
    }

    /** Checks an answer against the model. A missing chunk may give 503 while a peer does not answer. */
    private void assertMatchesModel(int number, int status, byte[] body) {
        if (isServed(number)) {
            assertThat(status).as("status of stored chunk %s", number).isEqualTo(200);
            assertThat(body).as("chunk %s", number).isEqualTo(chunk(number).data());
        } else {
            assertThat(status).as("status of missing or blocked chunk %s", number)
                    .isIn(blocked.contains(number) ? 403 : 404, UNAVAILABLE);
        }
    }

    private interface RequestBuilder {
        Document of(int number);
    }

    private List<Document> batch(int node, String what, List<Integer> numbers, RequestBuilder request)
            throws Exception {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (int number : numbers) {
            Format.BSON.write(request.of(number), body);
        }
        Reply answer = send(node, "POST", "batch/" + what, body.toByteArray());
        assertThat(answer.status()).isEqualTo(200);
        BsonSequence sequence = new BsonSequence(new ByteArrayInputStream(answer.bytes()), answer.bytes().length);
        List<Document> results = new ArrayList<>();
        for (Optional<byte[]> next = sequence.next(); next.isPresent(); next = sequence.next()) {
            results.add(Format.BSON.readDocument(next.get()));
        }
        assertThat(results).hasSameSizeAs(numbers);
        return results;
    }

    private Reply send(int node, String method, String path, byte[] body) {
        return TestClient.of(network.node(node)).timeout(TIMEOUT).call(method, "/api/drive/" + path, body,
                "Content-Type", path.startsWith("batch") ? Format.BSON_TYPE : "application/octet-stream");
    }

    /** Sends a request and retries after 503, which a node on a busy machine may answer. */
    private Reply sendUntilServed(int node, String method, int number, byte[] body) throws Exception {
        long until = System.nanoTime() + TIMEOUT.toNanos();
        Reply answer = send(node, method, path(number), body);
        while (answer.status() == UNAVAILABLE && System.nanoTime() < until) {
            Thread.sleep(PAUSE_MILLIS);
            answer = send(node, method, path(number), body);
        }
        return answer;
    }

    private static String path(int number) {
        return "chunk/" + chunk(number).id();
    }

    private int randomRunningNode() {
        int node = random.nextInt(NODES);
        return node == stoppedNode ? (node + 1) % NODES : node;
    }

    private List<Integer> numbers() {
        return random.ints(0, NUMBERS).distinct().limit(BATCH).boxed().toList();
    }

    private void note(String what, Object subject, int node) {
        history.add(what + " " + subject + " at node " + node);
    }

    private static Chunk chunk(int number) {
        Random random = new Random(number);
        byte[] data = new byte[Integer.BYTES
                + random.nextInt(number % 10 == 0 ? Chunk.MAX_BYTES - Integer.BYTES : 1_000)];
        random.nextBytes(data);
        ByteBuffer.wrap(data).putInt(number);
        return Chunk.of(data);
    }
}
