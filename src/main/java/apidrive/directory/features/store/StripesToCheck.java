package apidrive.directory.features.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** Lists the stripes of all spaces that are on servers, and those that the object store lacks. Thread-safe. */
public record StripesToCheck(Database database) {
    /** Each part has an index of its own, so the millions of intact pieces in an object store are not read. */
    private static final String PAGE = """
            SELECT %s, stripe, pin FROM directory.piece_set JOIN (
                (SELECT space, piece_set, stripe FROM directory.piece JOIN directory.piece_set USING (space, piece_set)
                  WHERE (piece.space, piece.piece_set, stripe) > (?, ?, ?) AND is_damaged AND %s
                  ORDER BY 1, 2, 3 LIMIT ?)
                 UNION
                 SELECT stripes.* FROM directory.store, LATERAL (
                        SELECT DISTINCT space, piece_set, stripe
                          FROM directory.piece JOIN directory.piece_set USING (space, piece_set)
                         WHERE piece.store = store.store AND (piece.space, piece.piece_set, stripe) > (?, ?, ?)
                           AND state = 'active'
                         ORDER BY 1, 2, 3 LIMIT ?) AS stripes
                  WHERE kind = 'server') AS found USING (space, piece_set)
             ORDER BY space, piece_set, stripe LIMIT ?"""
            .formatted(PieceSet.COLUMNS, PieceSet.IS_ONLY_IN_OBJECT_STORE);

    /** A stripe, and the pin of its object. */
    public record Item(Pieces.StripeId stripe, UUID pin) {
    }

    /** A position in the list. */
    public record Position(int space, UUID set, int stripe) {
        public static final Position START = new Position(Integer.MIN_VALUE, new UUID(0, 0), 0);
    }

    /** Returns at most {@code limit} stripes after this position, in order. */
    public List<Item> after(Position at, int limit) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, PAGE, StripesToCheck::item,
                at.space(), at.set(), at.stripe(), limit, at.space(), at.set(), at.stripe(), limit, limit));
    }

    private static Item item(ResultSet row) throws SQLException {
        return new Item(new Pieces.StripeId(PieceSet.read(row), row.getInt("stripe")),
                row.getObject("pin", UUID.class));
    }
}
