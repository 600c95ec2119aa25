package apidrive.client;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import apidrive.api.pages.proxy.TcpProxy;
import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uploads of the command line to a drive with an object store. */
class DirectCopyIT {
    private static final int MIB = 1 << 20;
    private static final byte[] LARGE = Cli.bytes(20 * MIB, 1);
    private static final Set<String> SEEN_CHUNKS = new HashSet<>();

    @TempDir
    private static Path folder;
    private static TestNode host;
    private static TestNode node;
    private static TestBucket bucket;
    private static TestClient files;
    private static Path large;

    private final long chunksBefore = chunks();

    @BeforeAll
    static void start() throws IOException {
        host = TestNode.start();
        node = TestNode.start();
        bucket = new TestBucket(host);
        bucket.useAsObjectStore(node);
        files = invite(administrator(node), "ada").under(FILES + "ada/");
        large = Files.write(folder.resolve("large"), LARGE);
    }

    @AfterAll
    static void stop() {
        bucket.close();
        node.close();
        host.close();
    }

    @Test
    void a_large_file_writes_no_chunk() throws IOException {
        Computer.login(folder, node.uri(""), "ada").ok("cp", large, "drive:/whole");

        assertThat(chunks()).isEqualTo(chunksBefore);
        assertThat(files.get("whole").bytes()).isEqualTo(LARGE);
    }

    @Test
    void a_request_may_outlast_the_timeout_while_bytes_flow() throws IOException {
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            Computer ada = Computer.login(folder, proxy.uri(""), "ada");
            proxy.throttle(2 * MIB);

            ada.ok("cp", "--timeout", "6s", large, "drive:/slow");

            assertThat(proxy.sent()).isLessThan(LARGE.length + MIB);
        }
        assertThat(chunks()).isEqualTo(chunksBefore);
    }

    @Test
    void an_upload_goes_on_after_the_connection_broke() throws IOException {
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            Computer ada = Computer.login(folder, proxy.uri(""), "ada");
            proxy.throttle(8 * MIB);
            CompletableFuture<String> copy = CompletableFuture.supplyAsync(() -> ada.ok("cp", large, "drive:/broken"));
            await().until(() -> proxy.sent() > 2 * MIB);

            proxy.disconnect();

            copy.join();
        }
        assertThat(files.get("broken").bytes()).isEqualTo(LARGE);
    }

    @Test
    void a_lost_answer_adds_no_second_version() throws IOException {
        try (RecordingProxy proxy = new RecordingProxy(node)) {
            Computer ada = Computer.login(folder, proxy.url(), "ada");
            proxy.unanswered = line -> line.startsWith("PUT") && !line.contains("?check");

            ada.ok("cp", large, "drive:/lost");
        }
        assertThat(chunks()).isEqualTo(chunksBefore);
        assertThat(files.ok("GET", "lost?info").number("Version")).hasValue(1);
    }

    /** Counts all chunks so far, so that the deletion of some cannot hide new ones. */
    private static long chunks() {
        SEEN_CHUNKS.addAll(node.database().texts("SELECT id::text FROM apidrive.chunk"));
        return SEEN_CHUNKS.size();
    }
}
