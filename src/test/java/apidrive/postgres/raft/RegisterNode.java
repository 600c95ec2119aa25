package apidrive.postgres.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerRoute;
import apidrive.cluster.transport.RequestSigner;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Seal;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** A register with signed peer calls over HTTP on loopback, and nothing else of a node. */
final class RegisterNode implements AutoCloseable {
    final Path folder;
    final AtomicInteger changes = new AtomicInteger();
    /** Nodes whose calls get no answer, as in a network partition. */
    final Set<NodeId> ignored = ConcurrentHashMap.newKeySet();
    final PeerClient client;
    volatile RaftRegister register;
    volatile boolean isPortClosed;
    /** Whether a caller gets its last answer again. */
    volatile boolean repeatsAnswer;

    private final RequestSigner signer = new RequestSigner("test", 10, Optional.empty(),
            NodeKey.generate(new SecureRandom()), InstantSource.system());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<NodeId, List<ByteBuffer>> answers = new ConcurrentHashMap<>();
    private final HttpServer server;
    private final Supplier<Map<NodeId, URI>> fullNodes;

    RegisterNode(Path folder, Supplier<Map<NodeId, URI>> fullNodes) throws IOException, NoSuchAlgorithmException {
        this.folder = folder;
        this.fullNodes = fullNodes;
        client = new PeerClient(signer, new PeerAddress(true, InetAddress::getAllByName), SSLContext.getDefault(),
                new SimpleMeterRegistry());
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(threads);
        RaftRegister.routes(() -> Optional.ofNullable(register))
                .forEach(route -> server.createContext(route.path(), exchange -> answer(route, exchange)));
        server.start();
    }

    static Seal seal(int key) {
        byte[] bytes = new byte[32];
        Arrays.fill(bytes, (byte) key);
        MasterKey masterKey = new MasterKey(bytes);
        return new Seal() {
            @Override
            public String encrypt(String text) {
                return masterKey.encrypt(text);
            }

            @Override
            public Optional<String> decrypt(String text) {
                return masterKey.decrypt(text);
            }
        };
    }

    NodeId id() {
        return signer.id();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    Voter voter() {
        return new Voter(register.id(), id(), url());
    }

    void open(UUID group, Seal seal) {
        register = RaftRegister.open(folder, group, new RaftRegister.Peers(client, seal, id(), url(), fullNodes),
                changes::incrementAndGet);
    }

    /** Stops the register without handing leadership over. */
    void kill() {
        Optional.ofNullable(register).ifPresent(RaftRegister::close);
        register = null;
    }

    /** The current value; "" before the first read. */
    String text() {
        return register.current().map(value -> new String(value.bytes(), UTF_8)).orElse("");
    }

    @Override
    public void close() {
        kill();
        client.close();
        server.stop(0);
        threads.shutdownNow();
    }

    private void answer(PeerRoute route, HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readNBytes(route.maxBytes());
        RequestSigner.VerifiedCall call;
        try {
            call = signer.verify(route.path(), exchange.getRequestHeaders()::getFirst);
        } catch (ProblemException tooEarly) {  // a first call is refused with the time at which to sign it again
            tooEarly.headers().forEach(exchange.getResponseHeaders()::add);
            exchange.sendResponseHeaders(401, -1);
            exchange.close();
            return;
        }
        call.check(body);
        if (isPortClosed) {
            exchange.close();
        } else if (!ignored.contains(call.sender())) {
            List<ByteBuffer> answer = repeatsAnswer ? answers.get(call.sender()) : route.handle(call.sender(), body);
            answers.put(call.sender(), answer);
            exchange.sendResponseHeaders(200, 0);
            for (ByteBuffer part : answer) {
                exchange.getResponseBody().write(part.array());
            }
            exchange.close();
        }
    }
}
