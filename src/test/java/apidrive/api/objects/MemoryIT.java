package apidrive.api.objects;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import apidrive.app.launch.WarProcess;
import apidrive.common.wire.Document;
import apidrive.testing.Programs;
import apidrive.testing.Reply;
import apidrive.testing.Rounds;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;

/** Streams objects larger than the node's heap, several at a time. */
@Thorough
class MemoryIT {
    /** The 24 MB that an idle node uses, plus 64 MB. */
    private static final String HEAP = "-Xmx88m";
    private static final long SIZE = (long) Rounds.of(120, 300) << 20;

    @Test
    void streams_two_large_objects_through_a_small_heap() throws Exception {
        Process process = Programs.start(new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), HEAP,
                WarProcess.OPTIMIZED, "-XX:+ExitOnOutOfMemoryError", "-cp", System.getProperty("java.class.path"),
                "-Djava.util.logging.config.file=src/test/resources/logging.properties", SmallHeap.class.getName()));
        ExecutorService both = Executors.newFixedThreadPool(2);
        try (BufferedReader out = new BufferedReader(new InputStreamReader(process.getInputStream()))) {
            URI base = URI.create(out.readLine());
            List<Future<String>> puts = both.invokeAll(List.<Callable<String>>of(() -> put(base), () -> upload(base)));
            for (Future<String> put : puts) {
                assertThat(put.get()).isEqualTo(puts.get(0).get());
            }
            URI object = base.resolve(puts.get(0).get());
            String sha256 = sha256(new GeneratedBytes(SIZE));
            for (Future<String> download
                    : both.invokeAll(List.<Callable<String>>of(() -> download(object), () -> download(object)))) {
                assertThat(download.get()).isEqualTo(sha256);
            }
            assertThat(process.isAlive()).isTrue();
        } finally {
            both.shutdownNow();
            process.getOutputStream().close();
            if (!process.waitFor(MAX_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        }
    }

    /** Stores the object and returns its path. */
    private String put(URI base) throws IOException, InterruptedException {
        Reply answer = TestClient.of(base).stream("PUT", "/api/drive/object", new GeneratedBytes(SIZE));
        Document stored = answer.document();
        return "/api/drive/object/" + stored.text("Root").orElseThrow(() -> new AssertionError(answer.text()));
    }

    private String upload(URI base) throws IOException, InterruptedException {
        Reply answer = TestClient.of(base).stream("POST", "/api/drive/upload", new GeneratedBytes(SIZE),
                "Tus-Resumable", "1.0.0", "Upload-Length", Long.toString(SIZE), "Content-Type",
                "application/offset+octet-stream");
        return answer.headers().firstValue("Object-Location").orElseThrow(() -> new AssertionError(answer.text()));
    }

    private String download(URI object) throws Exception {
        return sha256(TestClient.of(object).open("").body());
    }

    static String sha256(InputStream in) throws Exception {
        try (in) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[1 << 16];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                digest.update(buffer, 0, read);
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }
}
