package apidrive.api.objects;

import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Limits on object size, stores per address and concurrent transfers; and behaviour under load. */
class ObjectLimitsIT {
    private static final String PATH = "/api/drive/object";
    private static final int CLIENTS = 40;  // their uploads have more chunks than the queue holds

    @Test
    void limits_object_size_with_or_without_content_length() {
        try (TestNode node = TestNode.start(Map.of("object-bytes", "100KiB"))) {
            TestClient web = TestClient.of(node);
            assertThat(web.put(PATH, random(102_400)).status()).isEqualTo(201);
            assertThat(web.stream("PUT", PATH, new ByteArrayInputStream(random(102_400))).status()).isEqualTo(201);
            assertThat(web.put(PATH, random(102_401)).problem()).isEqualTo("too-large");
            assertThat(web.stream("PUT", PATH, new ByteArrayInputStream(random(102_401))).problem())
                    .isEqualTo("too-large");
            assertThat(node.database().number("SELECT count(*) FROM apidrive.object")).isOne();
        }
    }

    @Test
    void checks_the_quota_before_and_during_an_upload() {
        try (TestNode node = TestNode.start(Map.of("rate-chunks", "10"))) {
            TestClient web = TestClient.of(node);
            assertThat(web.put(PATH, random(10 * 65_536)).problem()).as("ten leaves and the root")
                    .isEqualTo("rate-limited");
            assertThat(node.database().number("SELECT count(*) FROM apidrive.chunk")).isZero();
            Reply upload = web.post("/api/drive/upload", new byte[0], "Tus-Resumable", "1.0.0",
                    "Upload-Length", "655360");
            assertThat(upload.problem()).isEqualTo("rate-limited");

            Reply stored = web.put(PATH, random(4 * 65_536));
            assertThat(stored.status()).isEqualTo(201);
            assertThat(stored.header("RateLimit")).startsWith("\"chunks\";r=5;");
            Reply streamed = web.stream("PUT", PATH, new ByteArrayInputStream(random(10 * 65_536)));
            assertThat(streamed.problem()).isEqualTo("rate-limited");
            assertThat(streamed.header("Retry-After")).isNotNull();
        }
    }

    @Test
    void a_blocked_database_pauses_the_upload() throws Exception {
        long size = 96 << 20;
        AtomicLong sent = new AtomicLong();
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (TestNode node = TestNode.start();
             Connection connection = node.database().superuser().getConnection();
                     Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute("LOCK TABLE apidrive.chunk IN ACCESS EXCLUSIVE MODE");
            TestClient web = TestClient.of(node);
            InputStream counted = new FilterInputStream(new GeneratedBytes(size)) {
                @Override
                public int read(byte[] into, int offset, int length) throws IOException {
                    int read = super.read(into, offset, length);
                    sent.addAndGet(Math.max(0, read));
                    return read;
                }
            };
            Future<Integer> put = thread.submit(() -> web.stream("PUT", PATH, counted).status());
            Awaitility.await().until(() -> sent.get() >= 1L << 20 && isStable(sent));
            assertThat(sent.get()).as("bytes buffered in the node and sockets").isBetween(1L << 20, 24L << 20);
            connection.rollback();
            assertThat(put.get()).isEqualTo(201);
            assertThat(sent.get()).isEqualTo(size);
        } finally {
            thread.shutdownNow();
        }
    }

    @Test
    void concurrent_uploads_leave_room_in_the_queue_of_chunks() throws Exception {
        ExecutorService thread = Executors.newSingleThreadExecutor();
        try (TestNode node = TestNode.start();
             Connection connection = node.database().superuser().getConnection()) {
            TestClient web = TestClient.of(node);
            connection.setAutoCommit(false);
            Sql.run(connection, "LOCK TABLE apidrive.chunk IN EXCLUSIVE MODE");
            Future<List<Integer>> statuses = thread.submit(
                    () -> runConcurrently(number -> web.put(PATH, random(2_200_000 + number)).status()));

            Awaitility.await().until(() -> TestThreads.in("ChunkUploader.await").size() >= CLIENTS);
            assertThat(web.metric("apidrive_store_queue ")).isLessThan(512);
            connection.rollback();

            assertThat(statuses.get()).containsOnly(201);
        } finally {
            thread.shutdownNow();
        }
    }

    @Test
    void concurrent_reads_are_refused_early_or_served_completely() throws Exception {
        try (TestNode node = TestNode.start(Map.of("pool", "4", "cache-bytes", "0"))) {
            TestClient web = TestClient.of(node);
            byte[] data = random(3_000_000);
            String path = PATH + "/" + storeObject(web, data);
            assertThat(runConcurrently(_ -> {
                Reply answer = web.get(path);
                while (answer.status() == 503) {
                    answer = web.get(path);
                }
                return Arrays.equals(answer.bytes(), data);
            })).containsOnly(true);
        }
    }

    /** Whether the number does not change for a second. */
    private static boolean isStable(AtomicLong number) throws InterruptedException {
        long before = number.get();
        TimeUnit.SECONDS.sleep(1);
        return number.get() == before;
    }

    private interface Task<T> {
        T of(int number);
    }

    private static <T> List<T> runConcurrently(Task<T> task) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Callable<T>> tasks = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                int number = i;
                tasks.add(() -> task.of(number));
            }
            List<T> outcomes = new ArrayList<>();
            for (Future<T> outcome : threads.invokeAll(tasks)) {
                outcomes.add(outcome.get());
            }
            return outcomes;
        } finally {
            threads.shutdownNow();
        }
    }
}
