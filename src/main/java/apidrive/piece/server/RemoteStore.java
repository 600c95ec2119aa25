package apidrive.piece.server;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static apidrive.piece.server.PieceRoutes.ID_BYTES;
import static apidrive.piece.server.PieceRoutes.USAGE_BYTES;
import static apidrive.piece.server.PieceRoutes.writeIds;

import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import apidrive.directory.features.store.StoreUsage;

/** The pieces of one directory on another node, reached through its {@link PieceRoutes}. */
final class RemoteStore extends PagedStore {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);  // a piece at 35 KB/s
    private static final Duration USAGE_TIMEOUT = Duration.ofSeconds(10);

    private final NodeId node;
    private final Supplier<DirectorySigner> directory;
    private final ClusterView cluster;
    private final PeerClient client;

    RemoteStore(NodeId node, Supplier<DirectorySigner> directory, ClusterView cluster, PeerClient client) {
        this.node = node;
        this.directory = directory;
        this.cluster = cluster;
        this.client = client;
    }

    @Override
    public void put(UUID key, byte[] data) {
        call(PieceRoutes.PUT, TIMEOUT, 0, writeIds(List.of(key)), ByteBuffer.wrap(data));
    }

    @Override
    public Optional<byte[]> get(UUID key) {
        return Optional.of(call(PieceRoutes.GET, TIMEOUT, MAX_BYTES, writeIds(List.of(key))))
                .filter(data -> data.length > 0);
    }

    @Override
    public void delete(UUID key) {
        call(PieceRoutes.DELETE, TIMEOUT, 0, writeIds(List.of(key)), PieceRoutes.signDeletion(directory.get(), key));
    }

    @Override
    public StoreUsage usage() {
        ByteBuffer answer = ByteBuffer.wrap(call(PieceRoutes.USAGE, USAGE_TIMEOUT, USAGE_BYTES));
        requireValid(answer.remaining() == USAGE_BYTES);
        long capacity = answer.getLong();
        long used = answer.getLong();
        requireValid(0 <= used && used <= capacity);
        return new StoreUsage(Optional.of(capacity), used);
    }

    @Override
    List<UUID> keysAfter(Optional<UUID> after) {
        ByteBuffer answer = ByteBuffer.wrap(
                call(PieceRoutes.LIST, TIMEOUT, PieceTable.PAGE * ID_BYTES, writeIds(after.stream().toList())));
        requireValid(answer.remaining() % ID_BYTES == 0);
        List<UUID> keys = new ArrayList<>();
        while (answer.hasRemaining()) {
            keys.add(PieceRoutes.readId(answer));
        }
        return keys;
    }

    private void requireValid(boolean isValid) {
        if (!isValid) {
            throw STORE_UNAVAILABLE.because("server " + node + " sent a malformed answer");
        }
    }

    private byte[] call(String path, Duration timeout, int maxBytes, ByteBuffer... arguments) {
        URI url = cluster.url(node).filter(_ -> cluster.isClosed())
                .orElseThrow(() -> STORE_UNAVAILABLE.because("server " + node + " is not in this closed network"));
        if (cluster.unreachable().contains(node)) {
            throw STORE_UNAVAILABLE.because(url + " does not answer");
        }
        List<ByteBuffer> body = new ArrayList<>(List.of(writeIds(List.of(directory.get().key().id().uuid()))));
        body.addAll(List.of(arguments));
        try {
            return client.call(node, url, path, body, timeout, maxBytes);
        } catch (ProblemException refused) {
            throw refused.problem() == STORE_FULL ? refused : STORE_UNAVAILABLE.because(refused.detail(), refused);
        } catch (PeerFailure failure) {
            throw STORE_UNAVAILABLE.because(failure.getMessage(), failure);
        }
    }
}
