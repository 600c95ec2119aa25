package apidrive.api.objects;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import apidrive.app.launch.WarProcess;
import apidrive.common.job.Background;
import apidrive.common.tree.TreeShape;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills a node with kill -9 during an upload, and restarts it on the same folder. */
@Thorough
class KilledUploadIT {
    private static final long MIB = 1 << 20;
    // beyond one tree node and the last checkpoint
    private static final long STALL = TreeShape.STANDARD.capacity(1) + 20 * MIB;
    private static final long SIZE = STALL + 5 * MIB + 77;
    private static final long MAX_LOST = 18 * MIB;  // 16 MiB between checkpoints, plus bytes in flight

    @TempDir
    private Path folder;

    @Test
    void resumes_from_the_last_checkpoint_after_a_crash() throws Exception {
        String upload;
        CountDownLatch killed = new CountDownLatch(1);
        try (WarProcess node = begin("before")) {
            URI url = node.awaitUrl();
            upload = tus(url).with("Upload-Length", Long.toString(SIZE)).post("/api/drive/upload").headers()
                    .firstValue("Location").orElseThrow();
            InputStream stalling = new Stalling(new GeneratedBytes(STALL), killed);
            CompletableFuture<Integer> part = Background.supply(() -> append(url, upload, 0, stalling));
            Counts counts = new Counts(folder.resolve("data"));  // not HEAD, which would save the progress itself
            Awaitility.await().pollInterval(Duration.ofMillis(500))
                    .until(() -> counts.ofDirectory().number("SELECT received FROM directory.upload")
                            > STALL - MAX_LOST);
            assertThat(part).as("still uploading").isNotDone();
            node.kill();
            killed.countDown();
        }
        try (WarProcess node = begin("after")) {
            URI url = node.awaitUrl();
            long offset = offset(url, upload);
            assertThat(offset).isBetween(STALL - MAX_LOST, STALL);
            Awaitility.await("the killed node's lock to expire")
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> append(url, upload, offset, InputStream.nullInputStream()) == 204);
            GeneratedBytes rest = new GeneratedBytes(SIZE);
            rest.skipNBytes(offset);
            assertThat(append(url, upload, offset, rest)).isEqualTo(204);

            String object = tus(url).head(upload).headers().firstValue("Object-Location").orElseThrow();
            Reply atOnce = tus(url).stream("PUT", "/api/drive/object", new GeneratedBytes(SIZE));
            assertThat(atOnce.headers().firstValue("Location")).as("the same root and digests").hasValue(object);
            GeneratedBytes whole = new GeneratedBytes(SIZE);
            try (InputStream got = url.resolve(object).toURL().openStream()) {
                whole.skipNBytes(SIZE);
                assertThat(MemoryIT.sha256(got)).isEqualTo(HexFormat.of().formatHex(whole.digest.digest()));
            }
        }
    }

    /** A stream that blocks at its end, and fails when {@code until} opens. */
    private static final class Stalling extends FilterInputStream {
        private final CountDownLatch until;

        private Stalling(InputStream in, CountDownLatch until) {
            super(in);
            this.until = until;
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            int read = super.read(into, offset, length);
            if (read < 0) {
                try {
                    until.await();
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                throw new IOException("the client disconnected");
            }
            return read;
        }
    }

    private WarProcess begin(String log) throws IOException {
        return WarProcess.startOptimized(folder.resolve(log), "--port", "0", "--data",
                folder.resolve("data").toString(),
                "--cache-bytes", "0");
    }

    private long offset(URI url, String upload) {
        return tus(url).head(upload).headers().firstValueAsLong("Upload-Offset").orElseThrow();
    }

    /** Appends bytes and returns the status. */
    private int append(URI url, String upload, long offset, InputStream bytes) {
        return tus(url).stream("PATCH", upload, bytes, "Upload-Offset", Long.toString(offset),
                "Content-Type", "application/offset+octet-stream").status();
    }

    private static TestClient tus(URI url) {
        return TestClient.of(url).with("Tus-Resumable", "1.0.0");
    }
}
