package apidrive.legacy.dtfc;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import apidrive.app.TestNode;
import apidrive.cluster.transport.PeerAddress;
import apidrive.common.job.Background;
import apidrive.legacy.dtfc.OriginalServer.Behaviour;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that no node has are loaded from the dtfc servers in the peer list. */
class PeerLoadTest {
    private static final String BUSY = "Service Unavailable. Try again in 2 minutes.\n";
    private final OriginalServer original = new OriginalServer();
    private final OriginalServer other = new OriginalServer();

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        original.close();
        other.close();
    }

    @Test
    void loads_stores_and_serves_a_file_from_a_peer() throws Exception {
        byte[] data = random(200_000);
        String hash = original.store(data, "two.jpg");
        try (TestNode node = node(original.url())) {
            TestClient web = TestClient.of(node);
            Reply got = web.get("/" + hash);
            assertThat(got.status()).isEqualTo(200);
            assertThat(got.bytes()).isEqualTo(data);
            assertThat(got.header("Content-Disposition")).isEqualTo("attachment; filename=\"two.jpg\"");
            assertThat(got.header("Content-Type")).isEqualTo("image/jpeg");
            assertThat(original.requests()).containsExactly("GET /" + hash + "/nopeerload dtfc/0.0.5");

            original.close();
            assertThat(web.get("/dtfc/" + hash, "Range", "bytes=5-9").bytes())
                    .isEqualTo(Arrays.copyOfRange(data, 5, 10));
            assertThat(web.head("/" + hash).status()).isEqualTo(200);
            assertThat(web.get("/dtfc/two.jpg/sha512").text()).contains(hash);
        }
    }

    @Test
    void tries_peers_in_order_and_skips_this_node() throws Exception {
        byte[] data = random(70_000);
        String hash = other.store(data, "a.txt");
        Path list = folder.resolve("peers");
        try (TestNode node =
                TestNode.start(Map.of("allow-private-peers", "true", "dtfc-peer-file", list.toString()))) {
            Files.writeString(list, String.join("\n", "", node.uri("/").toString(), "  ",
                    node.uri("/dtfc/").toString(), original.url(),
                    other.url() + "prefix/", ""));
            assertThat(TestClient.of(node).get("/" + hash).bytes()).isEqualTo(data);
            assertThat(original.requests()).containsExactly("GET /" + hash + "/nopeerload dtfc/0.0.5");
            assertThat(other.requests()).containsExactly("GET /prefix/" + hash + "/nopeerload dtfc/0.0.5");
        }
    }

    @Test
    void nopeerload_head_and_local_files_skip_peers() throws Exception {
        String hash = original.store(random(1_000), "a.txt");
        try (TestNode node = node(original.url())) {
            TestClient web = TestClient.of(node);
            assertThat(web.get("/" + hash + "/nopeerload").status()).isEqualTo(404);
            assertThat(web.head("/" + hash).status()).isEqualTo(404);
            storeObject(web, random(2_000));
            assertThat(web.get("/" + Sha512.of(random(2_000))).bytes()).isEqualTo(random(2_000));
            assertThat(original.requests()).isEmpty();
        }
    }

    @Test
    void never_loads_files_with_a_tombstone() throws Exception {
        String deleted = original.store(random(1_000), "a.txt");
        String marked = original.store(random(1_001), "b.txt");
        try (TestNode node = node(original.url())) {
            TestClient web = TestClient.of(node);
            assertThat(web.get("/" + deleted).status()).isEqualTo(200);
            assertThat(web.delete("/" + deleted).status()).isEqualTo(200);
            adminSession(node).json("PUT", "dtfc/tombstones/" + marked, "Status", 404);
            int requests = original.requests().size();
            assertThat(web.get("/" + deleted).status()).isEqualTo(404);
            assertThat(web.get("/" + marked).status()).isEqualTo(404);
            assertThat(original.requests()).hasSize(requests);
        }
    }

    @Test
    void discards_wrong_bytes_and_tries_the_next_peer() throws Exception {
        byte[] data = random(150_000);
        String hash = original.store(data, "a.txt");
        original.behave(Behaviour.OTHER_BYTES);
        try (TestNode node = node(original.url(), other.url())) {
            TestClient web = TestClient.of(node);
            Reply refused = web.get("/" + hash);
            assertThat(refused.status()).isEqualTo(404);
            assertThat(refused.text()).isEqualTo("404 Not Found.\n");
            assertThat(node.database().number("SELECT count(*) FROM directory.content")).isZero();
            other.store(data, "honest.txt");
            Reply got = web.get("/" + hash);
            assertThat(got.bytes()).isEqualTo(data);
            assertThat(got.header("Content-Disposition")).contains("honest.txt");
        }
    }

    @ParameterizedTest
    @EnumSource(value = Behaviour.class, names = {"ENDLESS", "HUGE_LENGTH", "BROKEN", "WRONG_RANGE"})
    void skips_a_faulty_peer_and_answers_503_if_unsure(Behaviour behaviour) throws Exception {
        byte[] data = random(90_000);
        String hash = original.store(data, "a.txt");
        String unknown = original.store(random(5), "b.txt");
        other.store(data, "a.txt");
        original.behave(behaviour);
        try (TestNode node = node(original.url(), other.url())) {
            TestClient web = TestClient.of(node);
            assertThat(web.get("/" + hash).bytes()).isEqualTo(data);
            Reply unavailable = web.get("/" + unknown);
            assertThat(unavailable.status()).isEqualTo(503);
            assertThat(unavailable.text()).isEqualTo(BUSY);
            assertThat(unavailable.header("Retry-After")).isEqualTo("120");
            assertThat(original.requests().stream().filter(line -> line.contains(unknown)))
                    .as("during back-off").isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(value = Behaviour.class, names = {"SLOW", "SILENT"})
    void a_slow_peer_times_out(Behaviour behaviour) throws Exception {
        String hash = original.store(random(10_000), "a.txt");
        original.behave(behaviour);
        PeerReader.Timeouts timeouts = new PeerReader.Timeouts(Duration.ofMillis(500), Duration.ofSeconds(1), 10_000);
        try (PeerReader reader = new PeerReader(addresses(), timeouts, 1 << 20)) {
            PeerDownload download = reader.open(URI.create("http://127.0.0.1:" + original.port()), hash).orElseThrow();
            assertThatThrownBy(download::readAllBytes).isInstanceOf(IOException.class);
            download.close();
            original.waitFor(new CountDownLatch(1));
            assertThatThrownBy(() -> reader.open(URI.create("http://127.0.0.1:" + original.port()), hash))
                    .as("waiting for the headers")
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void resumes_an_interrupted_download_and_keeps_the_name() throws Exception {
        byte[] data = random(300_000);
        String hash = original.store(data, "broken.bin");
        original.behave(Behaviour.DISCONNECTS);
        try (TestNode node = node(original.url())) {
            Reply got = TestClient.of(node).get("/" + hash);
            assertThat(got.bytes()).isEqualTo(data);
            assertThat(got.header("Content-Disposition")).contains("broken.bin");
            assertThat(original.requests()).hasSizeBetween(3, 4).last().asString().contains(" bytes=").endsWith("-");
        }
    }

    @Test
    void concurrent_requests_for_a_loading_file_get_503() throws Exception {
        byte[] data = random(100_000);
        String hash = original.store(data, "a.txt");
        CountDownLatch gate = new CountDownLatch(1);
        original.waitFor(gate);
        try (TestNode node = node(original.url())) {
            TestClient web = TestClient.of(node);
            CompletableFuture<Reply> first = Background.supply(() -> web.get("/" + hash));
            Awaitility.await().until(() -> !original.requests().isEmpty());
            Reply second = web.get("/" + hash);
            assertThat(second.status()).isEqualTo(503);
            assertThat(second.text()).isEqualTo(BUSY);
            assertThat(second.header("Retry-After")).isEqualTo("120");
            gate.countDown();
            assertThat(first.join().bytes()).isEqualTo(data);
            assertThat(web.get("/" + hash).bytes()).isEqualTo(data);
            assertThat(original.requests()).hasSize(1);
        }
    }

    @Test
    void reloads_the_list_on_change_or_request() throws Exception {
        byte[] data = random(100);
        String hash = original.store(data, "a.txt");
        Path list = folder.resolve("peers");
        Files.writeString(list, other.url() + "\n");
        try (TestNode node =
                TestNode.start(Map.of("allow-private-peers", "true", "dtfc-peer-file", list.toString()))) {
            TestClient web = TestClient.of(node);
            assertThat(web.get("/" + hash).status()).isEqualTo(404);
            Files.writeString(list, "# both\nftp://nonsense/\n" + other.url() + "\n" + original.url() + "\n");
            assertThat(web.get("/" + hash).bytes()).isEqualTo(data);

            var changedAt = Files.getLastModifiedTime(list);
            String blanks = " ".repeat(original.url().length() - 19);
            Files.writeString(list, Files.readString(list).replace(original.url(), "http://127.0.0.1:1/" + blanks));
            Files.setLastModifiedTime(list, changedAt);
            String more = original.store(random(101), "b.txt");
            assertThat(web.call("PUT", "/refreshpeers.html", null).status()).isEqualTo(200);
            assertThat(web.get("/" + more).status()).as("the new peer is unreachable").isEqualTo(503);
            Files.delete(list);
            assertThat(web.get("/" + more).status()).as("the last list stays in use").isEqualTo(503);
        }
    }

    @Test
    void no_redirect_is_followed() throws Exception {
        String hash = other.store(random(100), "a.txt");
        original.store(random(100), "a.txt");
        original.redirect("http://127.0.0.1:" + other.port());
        try (TestNode node = node(original.url())) {
            assertThat(TestClient.of(node).get("/" + hash).status()).isEqualTo(503);
            assertThat(original.requests()).hasSize(1);
            assertThat(other.requests()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "localhost", "private.example"})
    void never_connects_to_a_private_address(String host) throws Exception {
        String hash = original.store(random(100), "a.txt");
        Path list = Files.writeString(folder.resolve("peers"), "http://" + host + ":" + original.port() + "/\n");
        try (TestNode node = TestNode.start(Map.of("dtfc-peer-file", list.toString()))) {
            assertThat(TestClient.of(node).get("/" + hash).status()).isIn(404, 503);
        }
        PeerAddress strict = new PeerAddress(false, _ -> new InetAddress[] {InetAddress.getLoopbackAddress()});
        try (PeerReader reader = new PeerReader(strict, PeerReader.Timeouts.DEFAULT, 1 << 20)) {
            assertThatThrownBy(() -> reader.open(URI.create("http://" + host + ":" + original.port()), hash))
                    .isInstanceOf(IOException.class).hasMessageContaining("private address");
        }
        assertThat(original.requests()).isEmpty();
    }

    @Test
    void loading_counts_against_the_client_quota() throws Exception {
        String hash = original.store(random(500_000), "a.txt");
        Path list = Files.writeString(folder.resolve("peers"), original.url());
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true", "dtfc-peer-file", list.toString(),
                "rate-chunks", "3"))) {
            assertThat(TestClient.of(node).get("/" + hash).status()).isEqualTo(429);
        }
    }

    @Test
    void does_not_load_files_over_the_size_limit() throws Exception {
        String hash = original.store(random(100_000), "a.txt");
        Path list = Files.writeString(folder.resolve("peers"), original.url());
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true", "dtfc-peer-file", list.toString(),
                "object-bytes", "64KiB"))) {
            assertThat(TestClient.of(node).get("/" + hash).status()).isEqualTo(503);
            assertThat(node.database().number("SELECT count(*) FROM apidrive.chunk")).isZero();
        }
    }

    /** Starts a node with this peer list. */
    private TestNode node(String... peers) throws IOException {
        Path list = Files.write(folder.resolve("peers"), List.of(peers));
        return TestNode.start(Map.of("allow-private-peers", "true", "dtfc-peer-file", list.toString()));
    }

    private static PeerAddress addresses() {
        return new PeerAddress(true, InetAddress::getAllByName);
    }
}
