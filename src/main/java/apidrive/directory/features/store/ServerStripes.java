package apidrive.directory.features.store;

import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;

/** Lists the stripes of all spaces whose pieces are on servers. Thread-safe. */
public record ServerStripes(Database database) {

    private static final String PAGE = """
            SELECT %s, stripe FROM directory.piece JOIN directory.piece_set USING (space, piece_set)
             WHERE (piece.space, piece.piece_set, stripe) > (?, ?, ?) AND number = 0
               AND location = 'servers' AND state = 'active'
             ORDER BY space, piece_set, stripe LIMIT ?""".formatted(PieceSet.COLUMNS);

    /** A position in the list. */
    public record Position(int space, UUID set, int stripe) {
        public static final Position START = new Position(Integer.MIN_VALUE, new UUID(0, 0), 0);
    }

    /** Returns at most {@code limit} stripes after this position, in order. */
    public List<Pieces.StripeId> after(Position position, int limit) {
        return database.rows(PAGE, row -> new Pieces.StripeId(PieceSet.read(row), row.getInt("stripe")),
                position.space(), position.set(), position.stripe(), limit);
    }
}
