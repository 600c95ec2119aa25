package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.api.pages.proxy.TcpProxy;
import apidrive.app.TestNode;
import apidrive.piece.cloud.TestBucket;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Uploads on the page /drive/ of a drive with an object store. The shared node has the bucket. */
class DirectUploadsIT extends PageFixture {
    private static final int MB = 1_000_000;
    private static final Set<String> SEEN_CHUNKS = new HashSet<>();

    private static TestNode drive;
    private static TestBucket bucket;
    private static TestClient files;

    private final long chunksBefore = chunks();

    @BeforeAll
    static void signIn() {
        drive = TestNode.start();
        bucket = new TestBucket(node);
        bucket.useAsObjectStore(drive);
        files = invite(administrator(drive), "mara").under(FILES + "mara/");
        browser.open(drive.uri("/account/"));
        browser.find("[name=name]").sendKeys("mara", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.await("a session", () -> !browser.driver.manage().getCookies().isEmpty());
    }

    @AfterAll
    static void stopDrive() {
        bucket.close();
        drive.close();
    }

    @Test
    void a_large_file_writes_no_chunk() throws IOException {
        Path film = file("whole.bin", 8 * MB, 1);

        upload(drive.uri("/"), film);

        awaitStored(film);
        assertThat(chunks()).isEqualTo(chunksBefore);
    }

    @Test
    void an_upload_goes_on_after_a_broken_connection_and_a_closed_page() throws IOException {
        Path film = file("broken.bin", 24 * MB, 2);
        try (TcpProxy proxy = new TcpProxy(drive.uri(""))) {
            proxy.throttle(4 * MB);
            upload(proxy.uri("/"), film);
            awaitMore(proxy, 2 * MB);
            // The browser itself may repeat a request whose connection broke.
            for (int breaks = 0; breaks < 4 && uploads() == 0; breaks++) {
                proxy.disconnect();
                awaitMore(proxy, 2 * MB);
            }
            assertThat(uploads()).isOne();
            awaitMore(proxy, 8 * MB);
            browser.open(proxy.uri("/drive/?closed"));
            browser.await("a stored part", () -> uploadedParts() > 0);
            long beforeRest = proxy.sent();

            upload(proxy.uri("/"), film);

            awaitStored(film);
            assertThat(proxy.sent() - beforeRest).isLessThan(20 * MB);
        }
        assertThat(chunks()).as("the list of parts").isEqualTo(chunksBefore + 1);
    }

    @Test
    void a_proxy_that_limits_bodies_gets_smaller_requests() throws IOException {
        Path film = file("limited.bin", 8 * MB, 3);
        try (FaultProxy proxy = new FaultProxy(drive.uri(""))) {
            proxy.inject((exchange, body) -> {
                if (body.length > 3 * MB) {
                    FaultProxy.answer(exchange, 413, new byte[0]);
                }
                return body.length > 3 * MB;
            });

            upload(proxy.uri("/"), film);

            awaitStored(film);
        }
        assertThat(chunks()).as("the list of parts").isEqualTo(chunksBefore + 1);
    }

    @Test
    void a_file_that_came_in_parts_is_not_stored_twice() throws IOException {
        Path film = file("again.bin", 5 * MB, 4);
        byte[] bytes = Files.readAllBytes(film);
        files.call("PATCH", "again.bin?upload=a", Arrays.copyOf(bytes, 2 * MB), "Upload-Offset", "0").is(204);
        files.call("PATCH", "again.bin?upload=a", Arrays.copyOfRange(bytes, 2 * MB, bytes.length),
                "Upload-Offset", Integer.toString(2 * MB)).is(204);
        browser.clearLogsAndOpen(drive.uri("/drive/#files/mara/"));
        browser.find("#upload-files");
        files.put("again.bin?upload=a&size=" + bytes.length, "").is(201);

        browser.choose("#upload-files", film);

        awaitStored(film);
        assertThat(files.read("")).doesNotContain("(2)");
    }

    private static void upload(URI server, Path file) {
        browser.clearLogsAndOpen(server.resolve("/drive/#files/mara/"));
        browser.choose("#upload-files", file);
    }

    private static void awaitMore(TcpProxy proxy, long bytes) {
        long before = proxy.sent();
        browser.await("more of the file", () -> proxy.sent() > before + bytes);
    }

    private static long uploads() {
        return drive.directory().number("SELECT count(*) FROM directory.multipart_upload");
    }

    private static long uploadedParts() {
        return drive.directory().number("SELECT count(*) FROM directory.part WHERE upload IS NOT NULL");
    }

    private static void awaitStored(Path file) throws IOException {
        browser.awaitText("1 file uploaded");
        assertThat(files.get(file.getFileName().toString()).bytes()).isEqualTo(Files.readAllBytes(file));
    }

    /** Counts all chunks so far, so that the deletion of some cannot hide new ones. */
    private static long chunks() {
        SEEN_CHUNKS.addAll(drive.database().texts("SELECT id::text FROM apidrive.chunk"));
        return SEEN_CHUNKS.size();
    }
}
