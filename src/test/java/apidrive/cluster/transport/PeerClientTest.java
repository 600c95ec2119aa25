package apidrive.cluster.transport;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.KeyRing;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.testing.LogRecorder;
import apidrive.testing.Ports;
import apidrive.testing.TestTls;
import com.google.common.collect.Lists;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs against misbehaving servers on real loopback sockets. */
class PeerClientTest {
    private static final NodeKey SELF = NodeKey.generate(new SecureRandom());
    private static final String OK = "HTTP/1.1 200 OK\r\n";

    private final List<AutoCloseable> opened = new CopyOnWriteArrayList<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private int connections;

    /** Answers each request on a connection; an exception closes it. */
    private interface Script {
        void answer(String request, OutputStream out) throws Exception;
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
    }

    @Test
    void reads_answers_with_and_without_a_content_length() {
        byte[] body = new byte[100_000];
        body[99_999] = 7;
        URI plain = server((request, out) -> {
            out.write((OK + "Content-Length: 100000\r\n\r\n").getBytes(US_ASCII));
            out.write(body);
        });
        URI chunked = server((request, out) -> {
            out.write((OK + "Transfer-Encoding: chunked\r\n\r\n186a0\r\n").getBytes(US_ASCII));
            out.write(body);
            out.write("\r\n0\r\n\r\n".getBytes(US_ASCII));
        });
        PeerClient client = client(open());

        assertThat(client.call(plain, "/api/peer/x", new byte[0], MAX_WAIT, 100_000)).isEqualTo(body);
        assertThat(client.call(chunked, "/api/peer/x", new byte[0], MAX_WAIT, 100_000)).isEqualTo(body);
        assertThat(client.send(NodeId.LOWEST, plain, "/api/peer/x", List.of(ByteBuffer.wrap("one".getBytes(US_ASCII)),
                ByteBuffer.wrap("two".getBytes(US_ASCII)), ByteBuffer.allocate(0)), MAX_WAIT, 100_000).join())
                .hasSize(100_000);
        assertThat(requests.get(2)).startsWith("POST /api/peer/x HTTP/1.1\r\n").contains("Content-Length: 6\r\n",
                "Apidrive-Network: test\r\n", "Apidrive-Node: ", "Apidrive-Receiver: " + NodeId.LOWEST + "\r\n",
                "Host: 127.0.0.1:" + plain.getPort())
                .endsWith("\r\n\r\nonetwo");
    }

    @Test
    void a_call_after_close_fails_as_unreachable() {
        URI peer = server((request, out) -> out.write((OK + "Content-Length: 0\r\n\r\n").getBytes(US_ASCII)));
        PeerClient client = client(open());
        client.close();

        assertThatThrownBy(() -> client.call(peer, "/api/peer/x", new byte[0], MAX_WAIT, 0))
                .isInstanceOfSatisfying(PeerFailure.class, failure ->
                        assertThat(failure.kind()).isEqualTo(PeerFailure.Kind.UNREACHABLE))
                .hasMessageContaining("this node is stopping");
    }

    @Test
    void reuses_the_connection_for_the_next_call() {
        URI peer = server((request, out) -> out.write((OK + "Content-Length: 0\r\n\r\n").getBytes(US_ASCII)));
        PeerClient client = client(open());
        for (int i = 0; i < 20; i++) {
            client.call(peer, "/api/peer/x", new byte[1_000], MAX_WAIT, 0);
        }

        assertThat(connections).isEqualTo(1);
    }

    @Test
    void calls_that_hang_or_give_up_while_they_wait_leave_connections_to_later_ones() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        opened.add(() -> end.complete(null));
        URI peer = server((request, out) -> {
            if (request.endsWith("hang")) {
                end.join();
            }
            out.write((OK + "Content-Length: 0\r\n\r\n").getBytes(US_ASCII));
        });
        PeerClient client = client(open());
        List<CompletableFuture<byte[]>> calls = Stream.generate(() -> client.send(NodeId.LOWEST, peer, "/api/peer/x",
                List.of(US_ASCII.encode("hang")), Duration.ofHours(1), 0)).limit(200).toList();
        await().until(() -> requests.size() >= 40);

        assertThat(client.call(peer, "/api/peer/other", new byte[0], MAX_WAIT, 0)).isEmpty();
        Lists.reverse(calls).forEach(call -> call.cancel(true));
        assertThat(client.call(peer, "/api/peer/x", new byte[0], MAX_WAIT, 0)).isEmpty();
    }

    @Test
    void calls_an_ipv6_address() throws IOException {
        URI peer = server(new ServerSocket(0, 50, InetAddress.getByName("::1")),
                (request, out) -> out.write((OK + "Content-Length: 2\r\n\r\nhi").getBytes(US_ASCII)));
        URI ipv6 = URI.create("http://[::1]:" + peer.getPort());

        assertThat(client(open()).call(ipv6, "/api/peer/x", new byte[0], MAX_WAIT, 2)).hasSize(2);
        assertThat(requests.get(0)).contains("Host: [::1]:" + peer.getPort());
    }

    @Test
    void a_redirect_is_not_followed() {
        URI target = server((request, out) -> out.write((OK + "Content-Length: 0\r\n\r\n").getBytes(US_ASCII)));
        URI peer = server((request, out) -> out.write(("HTTP/1.1 307 Temporary Redirect\r\nLocation: " + target
                + "/elsewhere\r\nContent-Length: 0\r\n\r\n").getBytes(US_ASCII)));

        assertThat(failure(client(open()), peer, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.NOT_A_PEER);
        assertThat(requests).hasSize(1);
    }

    @Test
    void an_endless_answer_is_cut_off() {
        URI declared = server((request, out) ->
                out.write((OK + "Content-Length: 999999999999\r\n\r\n").getBytes(US_ASCII)));
        URI endless = server((request, out) -> {
            out.write((OK + "Transfer-Encoding: chunked\r\n\r\n").getBytes(US_ASCII));
            byte[] part = ("1000\r\n" + "x".repeat(4_096) + "\r\n").getBytes(US_ASCII);
            for (int i = 0; i < 100_000; i++) {
                out.write(part);
            }
        });
        URI page = server((request, out) -> {
            out.write("HTTP/1.1 500 Oh\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
            for (int i = 0; i < 100_000; i++) {
                out.write(new byte[4_096]);
            }
        });
        PeerClient client = client(open());

        for (URI peer : List.of(declared, endless, page)) {
            assertThat(failure(client, peer, MAX_WAIT, 65_536)).isEqualTo(PeerFailure.Kind.TOO_LONG);
        }
    }

    @Test
    void a_silent_or_trickling_peer_times_out() {
        URI silent = server((request, out) -> new CountDownLatch(1).await());
        URI trickling = server((request, out) -> {
            out.write((OK + "Content-Length: 1000\r\n\r\n").getBytes(US_ASCII));
            for (int i = 0; i < 1_000; i++) {
                out.write('x');
                out.flush();
                Thread.sleep(50);
            }
        });
        PeerClient client = client(open());

        for (URI peer : List.of(silent, trickling)) {
            assertThat(failure(client, peer, Duration.ofMillis(400), 1_000)).isEqualTo(PeerFailure.Kind.TIMED_OUT);
        }
    }

    @Test
    void refused_and_broken_connections_are_unreachable() throws IOException {
        URI broken = server((request, out) -> {
            out.write((OK + "Content-Length: 10\r\n\r\nabc").getBytes(US_ASCII));
            throw new IOException("enough");
        });
        PeerClient client = client(open());

        assertThat(failure(client, URI.create("http://127.0.0.1:" + Ports.next()), MAX_WAIT, 10))
                .isEqualTo(PeerFailure.Kind.UNREACHABLE);
        assertThat(failure(client, broken, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.UNREACHABLE);
    }

    @Test
    void rethrows_the_peers_problem_with_its_retry_delay() {
        String body = "{\"type\":\"" + Problem.BUSY.type() + "\",\"title\":\"t\",\"status\":503,\"detail\":\"later\"}";
        URI busy = server((request, out) -> out.write(("HTTP/1.1 503 Busy\r\nRetry-After: 7\r\nContent-Type: "
                + "application/problem+json\r\nContent-Length: " + body.length() + "\r\n\r\n" + body)
                .getBytes(US_ASCII)));
        URI page = server((request, out) ->
                out.write("HTTP/1.1 404 Nope\r\nContent-Length: 4\r\n\r\n<ht>".getBytes(US_ASCII)));
        PeerClient client = client(open());

        assertThatThrownBy(() -> client.call(busy, "/api/peer/x", new byte[0], MAX_WAIT, 10))
                .isInstanceOfSatisfying(ProblemException.class, problem -> {
                    assertThat(problem.problem()).isEqualTo(Problem.BUSY);
                    assertThat(problem.detail()).contains("later");
                    assertThat(problem.retryAfter()).contains(Duration.ofSeconds(7));
                });
        assertThat(failure(client, page, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.NOT_A_PEER);
    }

    @Test
    void the_log_says_once_that_a_proxy_refuses_calls() {
        URI proxy = server((request, out) ->
                out.write("HTTP/1.1 413 Too Large\r\nContent-Length: 4\r\n\r\n<ht>".getBytes(US_ASCII)));
        try (LogRecorder log = new LogRecorder()) {
            PeerClient client = client(open());
            failure(client, proxy, MAX_WAIT, 10);
            failure(client, proxy, MAX_WAIT, 10);
            assertThat(log.lines()).filteredOn(line -> line.contains(proxy + " answers with status 413")).hasSize(1);
        }
    }

    @Test
    void a_closed_network_rejects_answers_without_proof() {
        URI peer = server((request, out) -> out.write((OK + "Content-Length: 2\r\n\r\nhi").getBytes(US_ASCII)));
        RequestSigner closed = new RequestSigner("test", 10,
                Optional.of(KeyRing.of("0123456789abcdef".getBytes(US_ASCII))), SELF,
                InstantSource.system());

        assertThat(failure(client(closed), peer, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.NOT_A_PEER);
        assertThat(requests.get(0)).contains("Apidrive-Nonce: ", "Apidrive-Proof: ");
    }

    @Test
    void dns_rebinding_cannot_bypass_the_address_check() throws Exception {
        URI inner = server((request, out) -> out.write((OK + "Content-Length: 0\r\n\r\n").getBytes(US_ASCII)));
        List<String> lookups = new ArrayList<>();
        PeerAddress rebinding = new PeerAddress(false, host -> {
            lookups.add(host);
            return new InetAddress[] {InetAddress.getByName(lookups.size() == 1 ? "192.0.2.1" : "127.0.0.1")};
        });
        PeerClient client = client(open(), rebinding, SSLContext.getDefault());
        URI peer = URI.create("http://node.example:" + inner.getPort());

        assertThat(failure(client, peer, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.REFUSED);
        assertThat(failure(client, peer, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.REFUSED);
        assertThat(failure(client, inner, MAX_WAIT, 10)).isEqualTo(PeerFailure.Kind.REFUSED);
        assertThat(requests).isEmpty();
    }

    @Test
    void resolves_once_and_sends_the_urls_host_name() throws Exception {
        URI inner = server((request, out) ->
                out.write((OK + "Content-Length: 0\r\nConnection: close\r\n\r\n").getBytes(US_ASCII)));
        List<String> lookups = new CopyOnWriteArrayList<>();
        PeerClient client = client(open(), new PeerAddress(true, host -> {
            lookups.add(host);
            return new InetAddress[] {InetAddress.getLoopbackAddress()};
        }), SSLContext.getDefault());
        URI peer = URI.create("http://node.example:" + inner.getPort() + "/drive");
        client.call(peer, "/api/peer/x", new byte[0], MAX_WAIT, 10);
        client.call(peer, "/api/peer/x", new byte[0], MAX_WAIT, 10);

        assertThat(requests.get(0)).startsWith("POST /drive/api/peer/x ")
                .contains("Host: node.example:" + inner.getPort());
        assertThat(lookups).containsExactly("node.example");
    }

    @Test
    void tls_verifies_the_name_of_the_url_not_the_address() throws Exception {
        SSLContext tls = TestTls.selfSigned("node.example");
        PeerAddress everywhere = new PeerAddress(true, _ -> new InetAddress[] {InetAddress.getLoopbackAddress()});
        URI server = server(tls.getServerSocketFactory().createServerSocket(0, 10, InetAddress.getLoopbackAddress()),
                (request, out) -> out.write((OK + "Content-Length: 2\r\n\r\nhi").getBytes(US_ASCII)));
        PeerClient client = client(open(), everywhere, tls);

        assertThat(client.call(URI.create("https://node.example:" + server.getPort()), "/api/peer/x", new byte[0],
                MAX_WAIT, 10))
                .asString().isEqualTo("hi");
        assertThat(failure(client, URI.create("https://other.example:" + server.getPort()), MAX_WAIT, 10))
                .isEqualTo(PeerFailure.Kind.UNREACHABLE);
        assertThat(failure(client(open(), everywhere, SSLContext.getDefault()),
                URI.create("https://node.example:" + server.getPort()), MAX_WAIT, 10))
                .isEqualTo(PeerFailure.Kind.UNREACHABLE);
    }

    @Test
    void a_slow_dns_lookup_has_its_own_timeout() throws Exception {
        CountDownLatch answered = new CountDownLatch(1);
        opened.add(answered::countDown);
        PeerClient client = client(open(), new PeerAddress(true, host -> {
            try {
                answered.await();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
            throw new java.net.UnknownHostException(host);
        }), SSLContext.getDefault());
        long began = System.nanoTime();

        assertThat(failure(client, URI.create("http://slow.example"), MAX_WAIT, 10))
                .isEqualTo(PeerFailure.Kind.UNREACHABLE);
        assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
    }

    @Test
    void cancelling_closes_the_connection() throws Exception {
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        CompletableFuture<Void> received = new CompletableFuture<>();
        ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        opened.add(socket);
        Thread thread = new Thread(() -> {
            try (Socket one = socket.accept()) {
                read(one.getInputStream());
                received.complete(null);
                closed.complete(one.getInputStream().read() < 0);
            } catch (IOException _) {
                closed.complete(true);
            }
        });
        thread.setDaemon(true);
        thread.start();
        CompletableFuture<byte[]> answer = client(open()).send(NodeId.LOWEST,
                URI.create("http://127.0.0.1:" + socket.getLocalPort()), "/api/peer/x",
                List.of(ByteBuffer.allocate(10)), Duration.ofDays(1), 10);
        received.get();
        answer.cancel(true);

        assertThat(closed.get()).isTrue();
    }

    private static PeerFailure.Kind failure(PeerClient client, URI peer, Duration timeout, int maxBytes) {
        Throwable thrown = catchThrowable(() -> client.call(peer, "/api/peer/x", new byte[0], timeout, maxBytes));
        assertThat(thrown).isInstanceOf(PeerFailure.class);
        return ((PeerFailure) thrown).kind();
    }

    private static RequestSigner open() {
        return new RequestSigner("test", 10, Optional.empty(), SELF, InstantSource.system());
    }

    private PeerClient client(RequestSigner signer) {
        try {
            return client(signer, new PeerAddress(true, InetAddress::getAllByName), SSLContext.getDefault());
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private PeerClient client(RequestSigner signer, PeerAddress addresses, SSLContext tls) {
        PeerClient client = new PeerClient(signer, addresses, tls, new SimpleMeterRegistry());
        opened.add(client);
        return client;
    }

    private URI server(Script script) {
        try {
            return server(new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1")), script);
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private URI server(ServerSocket socket, Script script) {
        opened.add(socket);
        daemon(() -> {
            while (true) {
                Socket connection = socket.accept();
                connections++;
                daemon(() -> {
                    try (connection) {
                        for (String request = read(connection.getInputStream()); request != null;
                                request = read(connection.getInputStream())) {
                            requests.add(request);
                            script.answer(request, connection.getOutputStream());
                            connection.getOutputStream().flush();
                        }
                    }
                });
            }
        });
        return URI.create("http://127.0.0.1:" + socket.getLocalPort());
    }

    /** Head and body of a request with a Content-Length; null at the end. */
    private static String read(InputStream in) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = in.read();
            if (next < 0) {
                return null;
            }
            head.append((char) next);
        }
        int length = Integer.parseInt(head.toString().replaceAll("(?s).*Content-Length: (\\d+).*", "$1"));
        return head + new String(in.readNBytes(length), US_ASCII);
    }

    private static void daemon(java.util.concurrent.Callable<?> task) {
        Thread thread = new Thread(() -> {
            try {
                task.call();
            } catch (Exception _) {
                return;  // the test ended, or the client disconnected
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void daemon(ThrowingRunnable task) {
        daemon(() -> {
            task.run();
            return null;
        });
    }

    private interface ThrowingRunnable {
        void run() throws Exception;
    }
}
