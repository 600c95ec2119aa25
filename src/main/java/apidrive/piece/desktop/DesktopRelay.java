package apidrive.piece.desktop;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.cluster.transport.PeerRoute;
import apidrive.common.batch.Bulkhead;
import apidrive.common.batch.FairQueue;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.DesktopFrame;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.StoreAddress;
import apidrive.piece.ByteStore;
import apidrive.piece.StoreConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reaches a member through this node's own connection, or else through another full node that has one. So a member
 * counts as failing only if no node is connected to it. Thread-safe.
 *
 * <p>A call has the directory's signature, the id of the store (16 bytes, big-endian) and the frame of the command.
 * The answer is the frame of the reply; it is empty if the member is not connected there. The signature keeps storage
 * nodes away from members. A replayed call does no harm, because the key of a piece is never used again.
 */
public final class DesktopRelay implements StoreConnector {

    private static final Logger LOG = LoggerFactory.getLogger(DesktopRelay.class);
    private static final String PATH = "/api/peer/member-command";
    private static final int ID_BYTES = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);  // more than a member may take for one command
    /** A member decides how long a command holds a connection between two nodes, and a thread of the receiver. */
    private static final int MAX_SENT = 24;
    private static final int MAX_RECEIVED = 64;

    private final Desktops members;
    private final DesktopNodes nodes;
    private final PeerClient client;
    private final Supplier<DirectorySigner> directory;
    private final Function<UUID, String> ownerOfStore;
    private final FairQueue sent = new FairQueue(MAX_SENT, FairQueue.UNLIMITED);
    private final Bulkhead received = new Bulkhead(MAX_RECEIVED, 0, "too many commands wait for members", TIMEOUT);

    /** The stores with the same {@code ownerOfStore} together get a share of the relayed commands. */
    public DesktopRelay(Desktops members, DesktopNodes nodes, PeerClient client,
            Supplier<DirectorySigner> directory, Function<UUID, String> ownerOfStore) {
        this.members = members;
        this.nodes = nodes;
        this.client = client;
        this.directory = directory;
        this.ownerOfStore = ownerOfStore;
    }

    @Override
    public ByteStore open(StoreAddress address) {
        UUID store = address.id();
        return new DesktopStore(command -> members.call(store, command).or(() -> relay(store, command)));
    }

    /** Returns the route through which peers send commands to the members of this node. */
    public PeerRoute route() {
        return new PeerRoute.Of(PATH, DirectorySignature.BYTES + ID_BYTES + DesktopFrame.MAX_BYTES, true,
                (sender, body) -> answer(body));
    }

    /** Uses only this node's own connection, so a command cannot travel in a circle. */
    private List<ByteBuffer> answer(byte[] body) {
        if (body.length < DirectorySignature.BYTES + ID_BYTES) {
            throw MALFORMED.because("the call is too short");
        }
        byte[] message = Arrays.copyOfRange(body, DirectorySignature.BYTES, body.length);
        requireOwnDirectory(DirectorySignature.decode(Arrays.copyOf(body, DirectorySignature.BYTES)), message);
        ByteBuffer id = ByteBuffer.wrap(message);
        return received.run(() -> members.call(new UUID(id.getLong(), id.getLong()), frame(message, ID_BYTES)))
                .map(reply -> ByteBuffer.wrap(reply.bytes())).stream().toList();
    }

    private void requireOwnDirectory(DirectorySignature signature, byte[] message) {
        DirectorySigner own = directory.get();
        if (!signature.directory().equals(own.id()) || signature.epoch() != own.epoch()) {
            throw FORBIDDEN.because("the command is from another directory, or from another epoch");
        }
        signature.verify(DirectorySignature.Purpose.MEMBER_COMMAND, message);
    }

    private Optional<DesktopFrame> relay(UUID store, DesktopFrame command) {
        List<NodeId> reachable = nodes.reachable();
        if (reachable.isEmpty()) {
            return Optional.empty();
        }
        FairQueue.Ticket ticket = sent.enter(ownerOfStore.apply(store));
        try {
            long start = System.nanoTime();
            if (!ticket.awaitWhile(() -> System.nanoTime() - start < TIMEOUT.toNanos())) {
                throw STORE_UNAVAILABLE.because("too many commands wait for slow desktop members");
            }
            return relay(store, command, reachable);
        } finally {
            ticket.release();
        }
    }

    private Optional<DesktopFrame> relay(UUID store, DesktopFrame command, List<NodeId> reachable) {
        byte[] frame = command.bytes();
        byte[] message = ByteBuffer.allocate(ID_BYTES + frame.length).putLong(store.getMostSignificantBits())
                .putLong(store.getLeastSignificantBits()).put(frame).array();
        byte[] signature =
                DirectorySignature.sign(directory.get(), DirectorySignature.Purpose.MEMBER_COMMAND, message).encoded();
        for (NodeId node : reachable) {
            Optional<DesktopFrame> reply = nodes.cluster().url(node)
                    .flatMap(url -> call(node, url, List.of(ByteBuffer.wrap(signature), ByteBuffer.wrap(message))));
            if (reply.isPresent()) {
                return reply;
            }
        }
        return Optional.empty();
    }

    /** Returns empty if another node should be asked. Throws STORE_UNAVAILABLE if the member itself has failed. */
    private Optional<DesktopFrame> call(NodeId node, URI url, List<ByteBuffer> body) {
        try {
            return Optional.of(client.call(node, url, PATH, body, TIMEOUT, DesktopFrame.MAX_BYTES))
                    .filter(answer -> answer.length > 0).map(answer -> frame(answer, 0));
        } catch (ProblemException | PeerFailure e) {
            if (e instanceof ProblemException refused && refused.problem() == STORE_UNAVAILABLE) {
                throw refused;
            }
            LOG.debug("a command for a member was not relayed peer={} cause={}", url, e.getMessage());
            return Optional.empty();
        }
    }

    private static DesktopFrame frame(byte[] bytes, int offset) {
        try {
            return DesktopFrame.read(new ByteArrayInputStream(bytes, offset, bytes.length - offset));
        } catch (IOException e) {
            throw MALFORMED.because("the frame is not valid", e);
        }
    }
}
