package apidrive.directory.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.UUID;

/** The pieces of one encrypted content or part in one layout. */
public record PieceSet(int space, UUID id, Layout layout) {
    /** The columns of {@code piece_set} that {@link #read} reads. */
    static final String COLUMNS = "space, piece_set, location, data_pieces, parity_pieces";

    /** The number of bytes of the content in each stripe but the last. */
    public int stripeBytes() {
        return layout.data() * Piece.MAX_BYTES;
    }

    /** Returns the number of stripes for {@code size} bytes. */
    public int stripes(long size) {
        return Math.toIntExact((size + stripeBytes() - 1) / stripeBytes());
    }

    /** Reads {@link #COLUMNS} from the first five columns. */
    static PieceSet read(ResultSet row) throws SQLException {
        return new PieceSet(row.getInt(1), row.getObject(2, UUID.class), layout(row, 3));
    }

    /** Reads the location, data pieces and parity pieces, starting at column {@code first}. */
    static Layout layout(ResultSet row, int first) throws SQLException {
        return new Layout(Location.parse(row.getString(first)).orElseThrow(), row.getInt(first + 1),
                row.getInt(first + 2));
    }
}
