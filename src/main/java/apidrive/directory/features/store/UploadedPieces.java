package apidrive.directory.features.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.tree.StoredObject;
import apidrive.directory.files.version.UncommittedPieces;

/**
 * The pieces that an upload has written to the object store. Their set is active from its start, and has no chunks.
 *
 * @param object the root of the encrypted bytes, and the size of the plain ones
 * @param pieces one for each stripe, in order
 */
public record UploadedPieces(StoredObject object, List<Piece> pieces, Instant writtenAt) implements UncommittedPieces {
    private static final String INSERT_SET = """
            INSERT INTO directory.piece_set (space, piece_set, content, pin, root, size, plain_size, location,
                                             data_pieces, parity_pieces, is_fixed, state)
            VALUES (?, ?, ?::uuid, ?, ?, ?, ?, 'object_store', 1, 0, false, 'active')""";

    @Override
    public void commit(Connection connection, int space, UUID pin, Optional<UUID> content) throws SQLException {
        PieceSet set = new PieceSet(space, UUID.randomUUID(), Layout.OBJECT_STORE);
        Sql.run(connection, INSERT_SET, space, set.id(), content.orElse(null), pin, object.root().bytes(),
                pieces.stream().mapToLong(Piece::size).sum(), object.size());
        for (int stripe = 0; stripe < pieces.size(); stripe++) {
            Pieces.insert(connection, new Stripe(set, stripe, List.of(pieces.get(stripe))), writtenAt);
        }
    }
}
