package apidrive.client;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import apidrive.api.pages.proxy.TcpProxy;
import apidrive.app.TestNode;
import apidrive.common.job.Background;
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
            CompletableFuture<String> copy = Background.supply(() -> ada.ok("cp", large, "drive:/broken"));
            await().until(() -> proxy.sent() > 2 * MIB);

            proxy.disconnect();

            copy.join();
        }
        assertThat(chunks()).as("the list of parts").isEqualTo(chunksBefore + 1);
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

    @Test
    void a_later_run_sends_only_what_is_missing() throws IOException {
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            Computer ada = Computer.login(folder, proxy.uri(""), "ada");
            interruptParts(ada, proxy, large, "drive:/resumed");
            long before = proxy.sent();

            ada.ok("cp", large, "drive:/resumed");

            assertThat(proxy.sent() - before).isLessThan(LARGE.length - 4 * MIB);
        }
        assertThat(chunks()).as("the list of parts").isEqualTo(chunksBefore + 1);
        assertThat(files.get("resumed").bytes()).isEqualTo(LARGE);
    }

    @Test
    void parts_of_a_file_that_has_changed_unseen_are_discarded() throws IOException {
        Path file = Files.copy(large, folder.resolve("changed"));
        FileTime time = Files.getLastModifiedTime(file);
        byte[] changed = Cli.bytes(LARGE.length, 2);
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            Computer ada = Computer.login(folder, proxy.uri(""), "ada");
            interruptParts(ada, proxy, file, "drive:/changed");
            Files.setLastModifiedTime(Files.write(file, changed), time);

            assertThat(ada.fails("cp", file, "drive:/changed")).contains("differ from the file");
            files.get("changed").is(404);
            ada.ok("cp", file, "drive:/changed");
        }
        assertThat(files.get("changed").bytes()).isEqualTo(changed);
    }

    @Test
    void a_file_above_one_piece_goes_in_parts_of_that_size() throws IOException {
        Path huge = folder.resolve("huge");
        try (RandomAccessFile file = new RandomAccessFile(huge.toFile(), "rw")) {
            file.seek(250 * MIB);
            file.write(LARGE);
        }

        Computer.login(folder, node.uri(""), "ada").ok("cp", huge, "drive:/huge");

        assertThat(chunks()).as("the list of parts").isEqualTo(chunksBefore + 1);
        assertThat(files.read("huge?info")).contains("[" + 256 * MIB + "," + 14 * MIB + "]");
        assertThat(files.get("huge", "Range", "bytes=" + 250 * MIB + "-").bytes()).isEqualTo(LARGE);
    }

    @Test
    void an_upload_to_an_encrypted_space_resumes_too() throws IOException {
        createGroup(administrator(node), "hidden", "ada:manager");
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            Computer ada = Computer.login(folder, proxy.uri(""), "ada");
            ada.ok(ada.encryption("what the server never sees", "setup"));
            ada.ok(ada.encryption("what the server never sees", "start", "drive:@hidden/"));
            interruptParts(ada, proxy, large, "drive:@hidden/film");

            ada.ok("cp", large, "drive:@hidden/film");

            ada.ok("cp", "drive:@hidden/film", folder.resolve("back"));
        }
        assertThat(chunks()).as("the list of parts").isEqualTo(chunksBefore + 1);
        assertThat(Files.mismatch(large, folder.resolve("back"))).isEqualTo(-1);
    }

    @Test
    void a_part_must_begin_where_the_upload_ends() {
        files.call("PATCH", "own?upload=a", new byte[3], "Upload-Offset", "0").is(204);

        files.call("PATCH", "own?upload=a", new byte[1], "Upload-Offset", "0").is(409);
        files.call("PATCH", "own?upload=a", new byte[1], "Upload-Offset", "4").is(409);
        files.put("own?upload=a&size=4", "").is(400);
        files.signedOut().call("PATCH", "own?upload=a", new byte[1], "Upload-Offset", "0").is(401);
        files.put("own?upload=a&size=3", "", "Apidrive-Meta-Colour", "red").is(201);
        assertThat(files.get("own").header("Apidrive-Meta-Colour")).isEqualTo("red");
    }

    /** Breaks the one request, and then the first part after 8 MiB, which ends the command. */
    private static void interruptParts(Computer computer, TcpProxy proxy, Path file, String target) {
        long parts = parts();
        proxy.throttle(4 * MIB);
        CompletableFuture<String> copy =
                Background.supply(() -> computer.fails("cp", "--retry-timeout", "0s", file, target));
        await().until(() -> proxy.sent() > 2 * MIB);
        proxy.disconnect();
        long before = proxy.sent();
        await().until(() -> proxy.sent() > before + 8 * MIB);
        proxy.disconnect();
        copy.join();
        await().until(() -> parts() > parts);
        proxy.throttle(Long.MAX_VALUE);
    }

    private static long parts() {
        return node.directory().number("SELECT count(*) FROM directory.part");
    }

    /** Counts all chunks so far, so that the deletion of some cannot hide new ones. */
    private static long chunks() {
        SEEN_CHUNKS.addAll(node.database().texts("SELECT id::text FROM apidrive.chunk"));
        return SEEN_CHUNKS.size();
    }
}
