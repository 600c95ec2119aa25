package apidrive.directory.features.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;

/** The pieces of one encrypted content or part in one layout. */
public record PieceSet(int space, UUID id, Layout layout) {
    /** The SQL condition for a set in the object store whose object has no chunks. */
    public static final String IS_ONLY_IN_OBJECT_STORE =
            "(location = 'object_store' AND state = 'active' AND release_at IS NULL)";

    /** The columns of {@code piece_set} that {@link #read} reads. */
    static final String COLUMNS = "space, piece_set, location, data_pieces, parity_pieces";

    /** The number of bytes of the content in each stripe but the last. */
    public int stripeBytes() {
        return layout.isInObjectStore() ? Piece.MAX_LARGE_BYTES : layout.data() * Piece.MAX_BYTES;
    }

    /** Returns the number of stripes for {@code size} bytes. */
    public int stripes(long size) {
        return Math.toIntExact(Math.ceilDiv(size, stripeBytes()));
    }

    /**
     * Returns the condition that a piece of the set {@code alias} is in a computer or cloud that is being removed, and
     * may not return it. While there is no such store, it reads no piece.
     */
    static String isInRemovedStore(String alias) {
        return """
                (EXISTS (%2$s) AND EXISTS (
                    SELECT FROM directory.piece
                     WHERE (piece.space, piece.piece_set) = (%1$s.space, %1$s.piece_set)
                       AND store = ANY (ARRAY(%2$s))))"""
                .formatted(alias, "SELECT store FROM directory.store WHERE is_draining AND kind <> 'server'");
    }

    /** Returns the condition that a version with the {@code space} and {@code content} of {@code alias} is locked. */
    static String isLocked(String alias) {
        return """
                (directory.uses_object_lock(%1$s.space) AND EXISTS (
                    SELECT FROM directory.version
                     WHERE (version.space, version.content) = (%1$s.space, %1$s.content)
                       AND directory.is_locked(retain_until, legal_hold) OFFSET 0))""".formatted(alias);
    }

    /** Reads {@link #COLUMNS} from the first five columns. */
    static PieceSet read(ResultSet row) throws SQLException {
        return new PieceSet(row.getInt("space"), row.getObject("piece_set", UUID.class), layout(row));
    }

    /** Reads the columns {@code location}, {@code data_pieces} and {@code parity_pieces}. */
    static Layout layout(ResultSet row) throws SQLException {
        return new Layout(Location.parse(row.getString("location")).orElseThrow(), row.getInt("data_pieces"),
                row.getInt("parity_pieces"));
    }
}
