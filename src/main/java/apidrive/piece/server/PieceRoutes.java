package apidrive.piece.server;

import static apidrive.cluster.release.DirectorySignature.Purpose.PIECE_DELETION;
import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;

import apidrive.cluster.release.DirectoryEpochs;
import apidrive.cluster.release.DirectorySignature;
import apidrive.cluster.release.DirectorySigner;
import apidrive.cluster.transport.PeerRoute;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;

/**
 * The routes through which peers use this node's {@link PieceTable}. Each call begins with the id of the caller's
 * directory. An id or key has 16 bytes, a number 8; both are big-endian.
 */
public final class PieceRoutes {
    /** Call: a key and the piece. The answer is empty. */
    static final String PUT = "/api/peer/put-piece";
    /** Call: a key. Answer: the piece; empty if the key is unknown. */
    static final String GET = "/api/peer/get-piece";
    /** Call: a key, and the {@link DirectorySignature} of that key. The answer is empty. */
    static final String DELETE = "/api/peer/delete-piece";
    /** Call: the last key of the previous page, if there is one. Answer: the next keys. */
    static final String LIST = "/api/peer/list-pieces";
    /** Answer: the capacity and the use, in bytes. */
    static final String USAGE = "/api/peer/piece-usage";
    static final int ID_BYTES = 16;
    static final int USAGE_BYTES = 2 * Long.BYTES;

    private static final byte[] EMPTY = new byte[0];

    private PieceRoutes() {
    }

    /** Returns the routes. Offer them only in a closed network. */
    public static List<PeerRoute> of(PieceTable table, DirectoryEpochs epochs) {
        return List.of(
                route(PUT, ID_BYTES + ByteStore.MAX_BYTES, (directory, call) -> {
                    UUID key = readId(call);
                    table.put(directory, key, readRest(call));
                    return ByteBuffer.wrap(EMPTY);
                }),
                route(GET, ID_BYTES,
                        (directory, call) -> ByteBuffer.wrap(table.get(directory, readId(call)).orElse(EMPTY))),
                route(DELETE, ID_BYTES + DirectorySignature.BYTES, (directory, call) -> {
                    UUID key = readId(call);
                    epochs.requireCurrent(verify(directory, key, DirectorySignature.decode(readRest(call))));
                    table.delete(directory, key);
                    return ByteBuffer.wrap(EMPTY);
                }),
                route(LIST, ID_BYTES, (directory, call) -> writeIds(table.keysAfter(directory,
                        call.hasRemaining() ? Optional.of(readId(call)) : Optional.empty()))),
                route(USAGE, 0, (directory, call) -> writeUsage(table.usage())));
    }

    /** Returns the signature with which a directory has the piece with this key deleted. */
    static ByteBuffer signDeletion(DirectorySigner signer, UUID key) {
        byte[] message = writeIds(List.of(key)).array();
        return ByteBuffer.wrap(DirectorySignature.sign(signer, PIECE_DELETION, message).encoded());
    }

    static ByteBuffer writeIds(List<UUID> ids) {
        ByteBuffer bytes = ByteBuffer.allocate(ids.size() * ID_BYTES);
        ids.forEach(id -> bytes.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()));
        return bytes.flip();
    }

    /** Throws MALFORMED if too few bytes remain. */
    static UUID readId(ByteBuffer bytes) {
        if (bytes.remaining() < ID_BYTES) {
            throw MALFORMED.because("an id or key has " + ID_BYTES + " bytes");
        }
        return new UUID(bytes.getLong(), bytes.getLong());
    }

    private static byte[] readRest(ByteBuffer bytes) {
        byte[] rest = new byte[bytes.remaining()];
        bytes.get(rest);
        return rest;
    }

    private static DirectorySignature verify(UUID directory, UUID key, DirectorySignature signature) {
        signature.verify(PIECE_DELETION, writeIds(List.of(key)).array());
        if (!signature.directory().uuid().equals(directory)) {
            throw FORBIDDEN.because("only the directory that stored a piece may delete it");
        }
        return signature;
    }

    private static ByteBuffer writeUsage(StoreUsage usage) {
        return ByteBuffer.allocate(USAGE_BYTES).putLong(usage.capacity().orElseThrow()).putLong(usage.used()).flip();
    }

    /** {@code maxBytes} does not include the id of the directory. */
    private static PeerRoute route(String path, int maxBytes, BiFunction<UUID, ByteBuffer, ByteBuffer> answer) {
        return new PeerRoute.Of(path, ID_BYTES + maxBytes, true, (sender, body) -> {
            ByteBuffer call = ByteBuffer.wrap(body);
            return List.of(answer.apply(readId(call), call));
        });
    }
}
