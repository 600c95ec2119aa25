package apidrive.legacy.dtfc;

import static apidrive.api.objects.Web.header;
import static apidrive.api.objects.Web.random;
import static apidrive.api.objects.Web.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

import apidrive.api.admin.AdminCaller;
import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import apidrive.cluster.transport.PeerAddress;
import apidrive.common.wire.Document;
import apidrive.legacy.dtfc.OriginalServer.Behaviour;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that no node has are loaded from the dtfc servers in the peer list. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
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
            Web web = new Web(node);
            HttpResponse<byte[]> got = web.call("GET", "/" + hash, null);
            assertThat(got.statusCode()).isEqualTo(200);
            assertThat(got.body()).isEqualTo(data);
            assertThat(header(got, "Content-Disposition")).isEqualTo("attachment; filename=\"two.jpg\"");
            assertThat(header(got, "Content-Type")).isEqualTo("image/jpeg");
            assertThat(original.requests()).containsExactly("GET /" + hash + "/nopeerload dtfc/0.0.5");

            original.close();
            assertThat(web.call("GET", "/dtfc/" + hash, null, "Range", "bytes=5-9").body())
                    .isEqualTo(Arrays.copyOfRange(data, 5, 10));
            assertThat(web.call("HEAD", "/" + hash, null).statusCode()).isEqualTo(200);
            assertThat(text(web.call("GET", "/dtfc/two.jpg/sha512", null))).contains(hash);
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
            assertThat(new Web(node).call("GET", "/" + hash, null).body()).isEqualTo(data);
            assertThat(original.requests()).containsExactly("GET /" + hash + "/nopeerload dtfc/0.0.5");
            assertThat(other.requests()).containsExactly("GET /prefix/" + hash + "/nopeerload dtfc/0.0.5");
        }
    }

    @Test
    void nopeerload_head_and_local_files_skip_peers() throws Exception {
        String hash = original.store(random(1_000), "a.txt");
        try (TestNode node = node(original.url())) {
            Web web = new Web(node);
            assertThat(web.call("GET", "/" + hash + "/nopeerload", null).statusCode()).isEqualTo(404);
            assertThat(web.call("HEAD", "/" + hash, null).statusCode()).isEqualTo(404);
            web.store(random(2_000));
            assertThat(web.call("GET", "/" + Sha512.of(random(2_000)), null).body()).isEqualTo(random(2_000));
            assertThat(original.requests()).isEmpty();
        }
    }

    @Test
    void never_loads_files_with_a_tombstone() throws Exception {
        String deleted = original.store(random(1_000), "a.txt");
        String marked = original.store(random(1_001), "b.txt");
        try (TestNode node = node(original.url())) {
            Web web = new Web(node);
            assertThat(web.call("GET", "/" + deleted, null).statusCode()).isEqualTo(200);
            assertThat(web.call("DELETE", "/" + deleted, null).statusCode()).isEqualTo(200);
            new AdminCaller(node).signedIn().put("dtfc/tombstones/" + marked, new Document().with("Status", 404));
            int requests = original.requests().size();
            assertThat(web.call("GET", "/" + deleted, null).statusCode()).isEqualTo(404);
            assertThat(web.call("GET", "/" + marked, null).statusCode()).isEqualTo(404);
            assertThat(original.requests()).hasSize(requests);
        }
    }

    @Test
    void discards_wrong_bytes_and_tries_the_next_peer() throws Exception {
        byte[] data = random(150_000);
        String hash = original.store(data, "a.txt");
        original.behave(Behaviour.OTHER_BYTES);
        try (TestNode node = node(original.url(), other.url())) {
            Web web = new Web(node);
            HttpResponse<byte[]> refused = web.call("GET", "/" + hash, null);
            assertThat(refused.statusCode()).isEqualTo(404);
            assertThat(text(refused)).isEqualTo("404 Not Found.\n");
            assertThat(node.database().number("SELECT count(*) FROM apidrive.content")).isZero();
            other.store(data, "honest.txt");
            HttpResponse<byte[]> got = web.call("GET", "/" + hash, null);
            assertThat(got.body()).isEqualTo(data);
            assertThat(header(got, "Content-Disposition")).contains("honest.txt");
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
            Web web = new Web(node);
            assertThat(web.call("GET", "/" + hash, null).body()).isEqualTo(data);
            HttpResponse<byte[]> unavailable = web.call("GET", "/" + unknown, null);
            assertThat(unavailable.statusCode()).isEqualTo(503);
            assertThat(text(unavailable)).isEqualTo(BUSY);
            assertThat(header(unavailable, "Retry-After")).isEqualTo("120");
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
            long began = System.nanoTime();
            PeerDownload download = reader.open(URI.create("http://127.0.0.1:" + original.port()), hash).orElseThrow();
            assertThatThrownBy(download::readAllBytes).isInstanceOf(IOException.class);
            assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(15));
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
            HttpResponse<byte[]> got = new Web(node).call("GET", "/" + hash, null);
            assertThat(got.body()).isEqualTo(data);
            assertThat(header(got, "Content-Disposition")).contains("broken.bin");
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
            Web web = new Web(node);
            CompletableFuture<HttpResponse<byte[]>> first = CompletableFuture.supplyAsync(() ->
                    web.call("GET", "/" + hash, null));
            Awaitility.await().until(() -> !original.requests().isEmpty());
            HttpResponse<byte[]> second = web.call("GET", "/" + hash, null);
            assertThat(second.statusCode()).isEqualTo(503);
            assertThat(text(second)).isEqualTo(BUSY);
            assertThat(header(second, "Retry-After")).isEqualTo("120");
            gate.countDown();
            assertThat(first.join().body()).isEqualTo(data);
            assertThat(web.call("GET", "/" + hash, null).body()).isEqualTo(data);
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
            Web web = new Web(node);
            assertThat(web.call("GET", "/" + hash, null).statusCode()).isEqualTo(404);
            Files.writeString(list, "# both\nftp://nonsense/\n" + other.url() + "\n" + original.url() + "\n");
            assertThat(web.call("GET", "/" + hash, null).body()).isEqualTo(data);

            var changedAt = Files.getLastModifiedTime(list);
            String blanks = " ".repeat(original.url().length() - 19);
            Files.writeString(list, Files.readString(list).replace(original.url(), "http://127.0.0.1:1/" + blanks));
            Files.setLastModifiedTime(list, changedAt);
            String more = original.store(random(101), "b.txt");
            assertThat(web.call("PUT", "/refreshpeers.html", null).statusCode()).isEqualTo(200);
            assertThat(web.call("GET", "/" + more, null).statusCode()).as("the new peer is unreachable")
                    .isEqualTo(503);
            Files.delete(list);
            assertThat(web.call("GET", "/" + more, null).statusCode()).as("the last list stays in use").isEqualTo(503);
        }
    }

    @Test
    void no_redirect_is_followed() throws Exception {
        String hash = other.store(random(100), "a.txt");
        original.store(random(100), "a.txt");
        original.redirect("http://127.0.0.1:" + other.port());
        try (TestNode node = node(original.url())) {
            assertThat(new Web(node).call("GET", "/" + hash, null).statusCode()).isEqualTo(503);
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
            assertThat(new Web(node).call("GET", "/" + hash, null).statusCode()).isIn(404, 503);
        }
        PeerAddress strict = new PeerAddress(false, name -> new InetAddress[] {InetAddress.getLoopbackAddress()});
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
            assertThat(new Web(node).call("GET", "/" + hash, null).statusCode()).isEqualTo(429);
        }
    }

    @Test
    void does_not_load_files_over_the_size_limit() throws Exception {
        String hash = original.store(random(100_000), "a.txt");
        Path list = Files.writeString(folder.resolve("peers"), original.url());
        try (TestNode node = TestNode.start(Map.of("allow-private-peers", "true", "dtfc-peer-file", list.toString(),
                "object-bytes", "64KiB"))) {
            assertThat(new Web(node).call("GET", "/" + hash, null).statusCode()).isEqualTo(503);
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
