package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.directory.dumps.SignedDump.next;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The dumps on a peer, and the routes by which a node offers its own. A caller needs only the network key, because a
 * command on a new machine is no member. Thread-safe.
 */
public final class PeerDumps implements DumpHolder {
    private static final Logger LOG = LoggerFactory.getLogger(PeerDumps.class);
    private static final String LIST = "/api/peer/list-dumps";
    private static final String MEMBERS = "/api/peer/member-urls";
    private static final String ANNOUNCE = "/api/peer/announce-dump";
    private static final String STORE = "/api/peer/store-dump";
    private static final String FETCH = "/api/peer/fetch-dump";
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(3);  // a node that starts waits this long
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    /** The answer to the last part waits for the hash of all. This is the time for each of them, on a slow disk. */
    private static final Duration HASH_TIME = Duration.ofMillis(100);
    private static final int PARALLEL_CALLS = 32;
    private static final int PART_HEADER = Digest.BYTES + Integer.BYTES;
    private static final int MAX_LIST_BYTES =
            Long.BYTES + LocalDumps.MAX_DUMPS * (1 + Character.BYTES + SignedDump.MAX_BYTES);

    private final PeerClient client;
    private final URI url;

    public PeerDumps(PeerClient client, URI url) {
        this.client = client;
        this.url = url;
    }

    /** Asks several nodes at once what they remember; omits those that do not answer. */
    public static Map<URI, Memory> listAll(PeerClient client, Collection<URI> urls) {
        Map<URI, Memory> answers = new ConcurrentHashMap<>();
        ExecutorService calls = Executors.newFixedThreadPool(PARALLEL_CALLS, Threads.named("apidrive-dumps"));
        try {
            urls.stream().map(url -> CompletableFuture.runAsync(() -> {
                try {
                    answers.put(url, new PeerDumps(client, url).list());
                } catch (ProblemException | PeerFailure e) {
                    LOG.debug("no list of dumps url={} cause={}", url, e.getMessage());
                }
            }, calls)).toList().forEach(CompletableFuture::join);
        } finally {
            calls.shutdownNow();
        }
        return answers;
    }

    /** Returns the routes for a node's dumps. A node that knows its directory lists no dump of another. */
    public static List<PeerRoute> routes(LocalDumps local, ClusterView network, KnownDirectory directory) {
        return List.of(
                route(MEMBERS, 0, _ -> UTF_8.encode(Stream.of(network.reachable(), network.unreachable())
                        .flatMap(Collection::stream).flatMap(node -> network.url(node).stream()).map(URI::toString)
                        .collect(Collectors.joining("\n")))),
                route(LIST, 0, _ -> encode(local.list())),
                route(ANNOUNCE, SignedDump.MAX_BYTES, in -> {
                    SignedDump dump = new SignedDump(in.array());
                    if (directory.id().filter(own -> !own.uuid().equals(dump.directory())).isPresent()) {
                        throw FORBIDDEN.because("this server belongs to another drive");
                    }
                    return ByteBuffer.allocate(local.announce(dump) ? 1 : 0);
                }),
                route(STORE, PART_HEADER + SignedDump.PART_BYTES, in -> {
                    local.store(Digest.ofBytes(next(in, Digest.BYTES)), in.getInt(), next(in, in.remaining()));
                    return ByteBuffer.allocate(0);
                }),
                route(FETCH, PART_HEADER, in ->
                        ByteBuffer.wrap(local.fetch(Digest.ofBytes(next(in, Digest.BYTES)), in.getInt()))));
    }

    @Override
    public Memory list() {
        return parse(client.call(url, LIST, new byte[0], LIST_TIMEOUT, MAX_LIST_BYTES), in -> {
            long epoch = in.getLong();
            Map<SignedDump, Boolean> dumps = new HashMap<>();
            while (in.hasRemaining()) {
                dumps.put(new SignedDump(next(in, in.getChar())), in.get() != 0);
            }
            return new Memory(epoch, dumps);
        });
    }

    @Override
    public boolean announce(SignedDump dump) {
        return call(ANNOUNCE, dump.encoded()).length > 0;
    }

    @Override
    public void store(Digest dump, int part, byte[] data) {
        byte[] body = ByteBuffer.allocate(PART_HEADER + data.length).put(dump.bytes()).putInt(part).put(data).array();
        client.call(url, STORE, body, TIMEOUT.plus(HASH_TIME.multipliedBy(part)), SignedDump.PART_BYTES);
    }

    @Override
    public byte[] fetch(Digest dump, int part) {
        return call(FETCH, ByteBuffer.allocate(PART_HEADER).put(dump.bytes()).putInt(part).array());
    }

    /** Returns the URLs of the other members that the peer knows; none if it does not answer. */
    List<URI> members() {
        try {
            return new String(call(MEMBERS, new byte[0]), UTF_8).lines().map(URI::create).filter(client::mayCall)
                    .toList();
        } catch (ProblemException | PeerFailure | IllegalArgumentException e) {
            LOG.warn("a server did not name its peers url={} cause={}", url, e.getMessage());
            return List.of();
        }
    }

    private byte[] call(String path, byte[] body) {
        return client.call(url, path, body, TIMEOUT, SignedDump.PART_BYTES);
    }

    private static PeerRoute route(String path, int maxBytes, Function<ByteBuffer, ByteBuffer> answer) {
        return new PeerRoute.Of(path, maxBytes, false, (sender, body) -> List.of(parse(body, answer)));
    }

    private static ByteBuffer encode(Memory memory) {
        ByteBuffer out = ByteBuffer.allocate(Long.BYTES + memory.dumps().keySet().stream()
                .mapToInt(dump -> Character.BYTES + dump.encoded().length + 1).sum()).putLong(memory.epoch());
        memory.dumps().forEach((dump, isComplete) ->
                out.putChar((char) dump.encoded().length).put(dump.encoded()).put((byte) (isComplete ? 1 : 0)));
        return out.flip();
    }

    private static <T> T parse(byte[] message, Function<ByteBuffer, T> parser) {
        try {
            return parser.apply(ByteBuffer.wrap(message));
        } catch (BufferUnderflowException _) {
            throw MALFORMED.because("a message about dumps is too short");
        }
    }
}
