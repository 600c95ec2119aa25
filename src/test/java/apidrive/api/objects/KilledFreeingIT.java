package apidrive.api.objects;

import static apidrive.testing.TestFiles.UPLOADER;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.app.launch.WarProcess;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a node with kill -9 while it frees a large deleted object, and restarts it on the same folder. */
@Thorough
class KilledFreeingIT {
    private static final long MIB = 1 << 20;
    private static final long SIZE = 96 * MIB;
    private static final long KEPT = 4 * MIB + 77;  // a prefix of the deleted object: shares all but its last chunk

    @TempDir
    private Path folder;

    @Test
    void frees_the_object_after_restarts_and_keeps_shared_chunks() throws Exception {
        Counts counts = new Counts(folder.resolve("data"));
        String kept;
        long pins;
        try (WarProcess node = begin("before")) {
            URI url = node.awaitUrl();
            kept = store(url, KEPT);
            pins = counts.number(Counts.PINS);  // one for each chunk
            String deleted = store(url, SIZE);
            assertThat(TestClient.of(url).delete(deleted, UPLOADER).status()).isEqualTo(204);
            soon().until(() -> counts.number(Counts.DEFERRED_DELETES) > 0);
            node.kill();
        }
        try (WarProcess node = begin("between")) {
            // until the new PostgreSQL has replaced the old one
            ConditionFactory starting = soon().ignoreExceptions();
            AtomicLong left = new AtomicLong();
            starting.until(() -> {
                left.set(toBeFreed(counts, pins));
                return counts.number(TestDatabase.SLOT_MISMATCH) == 0;
            });
            assertThat(left).as("killed while freeing").hasPositiveValue();
            starting.until(() -> toBeFreed(counts, pins) < left.get());
            node.kill();
        }
        try (WarProcess node = begin("after")) {
            URI url = node.awaitUrl();
            Awaitility.await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                assertThat(counts.number(Counts.PINS)).isEqualTo(pins);
                assertThat(counts.number(Counts.CHUNKS)).isEqualTo(pins);
                assertThat(counts.number(Counts.DEFERRED_DELETES)).isZero();
            });
            assertThat(counts.number(TestDatabase.SLOT_MISMATCH)).isZero();
            assertThat(counts.number(Counts.STRAY)).isZero();
            try (InputStream got = url.resolve(kept).toURL().openStream()) {
                assertThat(Arrays.equals(got.readAllBytes(), GeneratedBytes.bytes(0, KEPT))).isTrue();
            }
        }
    }

    /** Counts deferred deletes, plus pins other than the {@code kept} ones. */
    private static long toBeFreed(Counts counts, long kept) throws SQLException {
        return counts.number(Counts.DEFERRED_DELETES) + counts.number(Counts.PINS) - kept;
    }

    /** Stores an object and returns its path. */
    private String store(URI url, long size) {
        Reply answer = TestClient.of(url)
                .stream("PUT", "/api/drive/object?copies=1", new GeneratedBytes(size), UPLOADER);
        assertThat(answer.status()).isEqualTo(201);
        return answer.headers().firstValue("Location").orElseThrow();
    }

    private static ConditionFactory soon() {
        return Awaitility.await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5));
    }

    private WarProcess begin(String log) throws IOException {
        return WarProcess.start(folder.resolve(log), "--port", "0", "--data", folder.resolve("data").toString(),
                "--cache-bytes", "0");
    }
}
