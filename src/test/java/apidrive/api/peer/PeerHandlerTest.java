package apidrive.api.peer;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.testing.HangGuard.MAX_WAIT;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.membership.member.RejectionCounts;
import apidrive.cluster.membership.member.RejectionReason;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.config.KeyRing;
import apidrive.common.config.Timings;
import apidrive.common.gate.GateLimits;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.http.ProblemAnswers;
import apidrive.http.RequestMetrics;
import apidrive.http.connection.Gate;
import apidrive.http.connection.GateFilter;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.Dispatcher;
import apidrive.http.route.RouteTable;
import apidrive.testing.TestClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import org.eclipse.jetty.ee10.servlet.ServletContextHandler;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the peer handler and the peer client over a real connection. */
class PeerHandlerTest {
    private static final NodeKey SERVER = NodeKey.generate(new SecureRandom());
    private static final NodeKey MEMBER = NodeKey.generate(new SecureRandom());
    private static final NodeKey STRANGER = NodeKey.generate(new SecureRandom());
    private static final Optional<KeyRing> KEY = Optional.of(KeyRing.of("0123456789abcdef".getBytes(US_ASCII)));
    private static final int MAX_BYTES = 100_000;
    private static final List<ByteBuffer> NOTHING = List.of();

    private record Route(String path, boolean isForMembers, UnaryOperator<byte[]> answer) implements PeerRoute {
        @Override
        public int maxBytes() {
            return MAX_BYTES;
        }

        @Override
        public List<ByteBuffer> handle(NodeId sender, byte[] body) {
            return List.of(ByteBuffer.wrap(answer.apply(body)));
        }
    }

    /**
     * Runs the handler as a node does: behind the filter that reads the body of a refused call. Without it, Jetty
     * closes the connection while the client is still sending, and the client may miss the refusal.
     */
    private record BehindNodeFilter(PeerHandler handler, GateFilter filter) implements Filter {
        BehindNodeFilter(PeerHandler handler) {
            this(handler, new GateFilter(new Gate(new GateLimits(1 << 30, 0, 2, 8), new SimpleMeterRegistry()),
                    Timings.DEFAULT, new ClientAddresses(List.of()), RouteTable::ofBothPaths,
                    ProblemAnswers::refusal));
        }

        @Override
        public void doFilter(ServletRequest request, ServletResponse response, FilterChain unknownRoute)
                throws IOException, ServletException {
            if (handler.methods().containsKey(((HttpServletRequest) request).getServletPath())) {
                Filter dispatcher = new Dispatcher(List.of(handler), new RequestMetrics(new SimpleMeterRegistry()));
                filter.doFilter(request, response, (in, out) -> dispatcher.doFilter(in, out, unknownRoute));
            } else {
                unknownRoute.doFilter(request, response);
            }
        }

        @Override
        public void destroy() {
            filter.destroy();
        }
    }

    private final InstantSource serverStart = InstantSource.fixed(Instant.now());
    /** A clock far enough ahead that the server, which has just started, accepts its calls. */
    private final InstantSource ahead = InstantSource.offset(serverStart, Duration.ofSeconds(30));
    private final RejectionCounts rejections = new RejectionCounts();
    private final List<PeerClient> clients = new ArrayList<>();
    private Server server;
    private URI peer;

    @BeforeEach
    void start() throws Exception {
        List<PeerRoute> routes = List.of(new Route("/api/peer/open", false, body -> body),
                new Route("/api/peer/members", true, body -> body), new Route("/api/peer/busy", true, _ -> {
                    throw BUSY.because("not now", Duration.ofSeconds(9));
                }), new Route("/api/peer/broken", true, _ -> {
                    throw new IllegalStateException("a secret of the node");
                }));
        PeerHandler handler = new PeerHandler(new RequestSigner("net", 10, KEY, SERVER, serverStart), routes,
                id -> id.equals(SERVER.id()) || id.equals(MEMBER.id()), rejections);
        server = new Server();
        ServerConnector connector = new ServerConnector(server);
        connector.setHost("127.0.0.1");
        server.addConnector(connector);
        ServletContextHandler context = new ServletContextHandler();
        context.setContextPath("/drive");
        context.addFilter(new BehindNodeFilter(handler), "/api/peer/*", EnumSet.of(DispatcherType.REQUEST))
                .setAsyncSupported(true);
        server.setHandler(context);
        server.start();
        peer = URI.create("http://127.0.0.1:" + connector.getLocalPort() + "/drive");
    }

    @AfterEach
    void stop() throws Exception {
        clients.forEach(PeerClient::close);
        server.stop();
    }

    @Test
    void many_calls_at_once_each_get_their_own_answer() {
        PeerClient client = client("net", KEY, MEMBER);
        List<CompletableFuture<byte[]>> answers = IntStream.range(0, 500).mapToObj(i -> client.send(SERVER.id(), peer,
                "/api/peer/members", List.of(ByteBuffer.wrap(chunk(i)), ByteBuffer.wrap(new byte[] {7})), MAX_WAIT,
                MAX_BYTES)).toList();

        for (int i = 0; i < answers.size(); i++) {
            byte[] answer = answers.get(i).join();
            assertThat(answer).hasSize(65_537);
            assertThat(ByteBuffer.wrap(answer).getInt()).isEqualTo(i);
        }
    }

    @Test
    void a_non_member_may_call_only_open_routes() {
        PeerClient stranger = client("net", KEY, STRANGER);

        assertThat(stranger.call(peer, "/api/peer/open", new byte[] {1}, MAX_WAIT, MAX_BYTES)).containsExactly(1);
        assertThat(problem(stranger, "/api/peer/members", 1)).isEqualTo(Problem.PEER_UNKNOWN);
        assertThat(rejections.of(RejectionReason.UNKNOWN_NODE)).isEqualTo(1);
    }

    @Test
    void refuses_calls_that_impersonate_a_member_or_the_receiver() throws Exception {
        String own = capture(client("net", KEY, STRANGER), SERVER.id());
        String members = capture(client("net", KEY, MEMBER, ahead), SERVER.id());
        String asMember = own.replaceFirst("Apidrive-Node: \\S+", "Apidrive-Node: " + field(members, "Apidrive-Node"));

        assertThat(answer(asMember)).startsWith("HTTP/1.1 403").contains("wrong-network-key");
        assertThat(answer(capture(client("net", KEY, SERVER), SERVER.id()))).startsWith("HTTP/1.1 403")
                .contains("peer-unknown");
        assertThat(answer(members)).startsWith("HTTP/1.1 200");
    }

    @Test
    void refuses_replayed_altered_and_misaddressed_calls() throws Exception {
        PeerClient client = client("net", KEY, MEMBER, ahead);
        String call = capture(client, SERVER.id());

        assertThat(answer(call)).startsWith("HTTP/1.1 200").endsWith("hello");
        assertThat(answer(call)).startsWith("HTTP/1.1 425").contains("replayed-call");
        assertThat(rejections.of(RejectionReason.REPLAYED_CALL)).isEqualTo(1);
        assertThat(answer(capture(client, STRANGER.id()))).startsWith("HTTP/1.1 421").contains("wrong-receiver");
        assertThat(answer(capture(client, SERVER.id()).replace("hello", "jello"))).startsWith("HTTP/1.1 400");
        assertThat(catchThrowable(() -> client.call(peer, "/api/peer/members", new byte[0], MAX_WAIT, MAX_BYTES)))
                .as("without a receiver").isInstanceOfSatisfying(ProblemException.class,
                        refused -> assertThat(refused.problem()).isEqualTo(Problem.WRONG_RECEIVER));
    }

    @Test
    void a_peer_with_clock_skew_is_refused_only_once() {
        for (Duration off : List.of(Duration.ofDays(9), Duration.ofDays(-9))) {
            PeerClient client = client("net", KEY, MEMBER, InstantSource.offset(InstantSource.system(), off));
            long refused = rejections.of(RejectionReason.REPLAYED_CALL);
            for (int i = 0; i < 3; i++) {
                assertThat(client.call(SERVER.id(), peer, "/api/peer/members", NOTHING, MAX_WAIT, MAX_BYTES))
                        .isEmpty();
            }
            assertThat(rejections.of(RejectionReason.REPLAYED_CALL)).isEqualTo(refused + 1);
        }
    }

    @Test
    void another_network_and_another_key_are_refused_and_counted() {
        assertThat(problem(client("other", KEY, MEMBER), "/api/peer/open", 1)).isEqualTo(Problem.FOREIGN_NETWORK);
        assertThat(problem(client("net", Optional.empty(), MEMBER), "/api/peer/open", 1))
                .isEqualTo(Problem.WRONG_NETWORK_KEY);
        Optional<KeyRing> wrong = Optional.of(KeyRing.of("fedcba9876543210".getBytes(US_ASCII)));
        assertThat(problem(client("net", wrong, MEMBER), "/api/peer/open",
                1))
                .isEqualTo(Problem.WRONG_NETWORK_KEY);
        assertThat(rejections.of(RejectionReason.FOREIGN_NETWORK)).isEqualTo(1);
        assertThat(rejections.of(RejectionReason.WRONG_KEY)).isEqualTo(2);
    }

    @Test
    void refuses_a_body_over_the_limit_of_the_route() {
        PeerClient client = client("net", KEY, MEMBER);

        assertThat(client.call(peer, "/api/peer/open", new byte[MAX_BYTES], MAX_WAIT, MAX_BYTES)).hasSize(MAX_BYTES);
        assertThat(problem(client, "/api/peer/open", MAX_BYTES + 1)).isEqualTo(Problem.TOO_LARGE);
    }

    @Test
    void route_failures_reach_the_caller_without_internal_details() {
        PeerClient client = client("net", KEY, MEMBER);
        Throwable busy = catchThrowable(() ->
                client.call(SERVER.id(), peer, "/api/peer/busy", NOTHING, MAX_WAIT, MAX_BYTES));
        Throwable broken = catchThrowable(() ->
                client.call(SERVER.id(), peer, "/api/peer/broken", NOTHING, MAX_WAIT, MAX_BYTES));

        assertThat(busy).isInstanceOfSatisfying(ProblemException.class,
                problem -> assertThat(problem.retryAfter()).contains(Duration.ofSeconds(9)));
        assertThat(broken).isInstanceOfSatisfying(ProblemException.class,
                problem -> assertThat(problem.problem()).isEqualTo(Problem.INTERNAL))
                .hasMessageNotContaining("secret");
        assertThat(catchThrowable(() -> client.call(peer, "/api/peer/nothing", new byte[0], MAX_WAIT, MAX_BYTES)))
                .isInstanceOf(PeerFailure.class);
    }

    @Test
    void refuses_other_methods_and_unsigned_calls() {
        URI open = URI.create(peer + "/api/peer/open");

        assertThat(TestClient.of(open).get("").status()).isEqualTo(405);
        assertThat(TestClient.of(open).post("", "hello").status()).isEqualTo(403);
    }

    private static byte[] chunk(int number) {
        return ByteBuffer.allocate(65_536).putInt(number).array();
    }

    private Problem problem(PeerClient client, String path, int bytes) {
        Throwable thrown = catchThrowable(() ->
                client.call(SERVER.id(), peer, path, List.of(ByteBuffer.allocate(bytes)),
                MAX_WAIT, MAX_BYTES));
        assertThat(thrown).isInstanceOf(ProblemException.class);
        return ((ProblemException) thrown).problem();
    }

    /** Captures the bytes of a call from {@code client} to a node, as an eavesdropper would. */
    private static String capture(PeerClient client, NodeId node) throws IOException {
        try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture<byte[]> call = client.send(node,
                    URI.create("http://127.0.0.1:" + listener.getLocalPort() + "/drive"),
                    "/api/peer/members", List.of(ByteBuffer.wrap("hello".getBytes(US_ASCII))), MAX_WAIT, MAX_BYTES);
            try (Socket connection = listener.accept()) {
                StringBuilder captured = new StringBuilder();
                while (!captured.toString().endsWith("\r\n\r\nhello")) {
                    captured.append((char) connection.getInputStream().read());
                }
                call.cancel(true);
                return captured.toString();
            }
        }
    }

    private static String field(String request, String name) {
        return request.replaceFirst("(?s).*\r\n" + name + ": (\\S+).*", "$1");
    }

    /** Sends raw bytes and returns the server's answer. */
    private String answer(String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", peer.getPort())) {
            socket.getOutputStream()
                    .write(request.replaceFirst("\r\n", "\r\nConnection: close\r\n").getBytes(US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), US_ASCII);
        }
    }

    private PeerClient client(String network, Optional<KeyRing> key, NodeKey node) {
        return client(network, key, node, InstantSource.system());
    }

    private PeerClient client(String network, Optional<KeyRing> key, NodeKey node, InstantSource clock) {
        try {
            PeerClient client = new PeerClient(new RequestSigner(network, 10, key, node, clock),
                    new PeerAddress(true, InetAddress::getAllByName), SSLContext.getDefault(),
                    new SimpleMeterRegistry());
            clients.add(client);
            return client;
        } catch (java.security.NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
