package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.OBJECT_DELETED;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;

/** The rows of {@code piece}: where each piece is, and whether it is intact. Thread-safe. */
public final class Pieces {
    private static final String SELECT = """
            SELECT %s, number, size, sha256, key, is_damaged, block_hashes
              FROM directory.piece LEFT JOIN directory.store USING (store)""".formatted(StoreRows.COLUMNS);
    private static final String STRIPE =
            SELECT + " WHERE piece.space = ? AND piece_set = ? AND stripe = ? ORDER BY number";
    private static final String UNVERIFIED =
            SELECT + " WHERE store = ? AND verified_at < ? ORDER BY verified_at LIMIT 1";
    private static final String INSERT = """
            INSERT INTO directory.piece (space, piece_set, stripe, number, size, sha256, store, key, is_damaged,
                                        verified_at, block_hashes)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING""";
    private static final String REPLACE = """
            UPDATE directory.piece SET store = ?, key = ?, is_damaged = false, verified_at = ?
             WHERE space = ? AND piece_set = ? AND stripe = ? AND number = ?""";
    private static final String MARK =
            "UPDATE directory.piece SET is_damaged = ?, verified_at = ? WHERE store = ? AND key = ?";
    private static final String RECHECK = """
            UPDATE directory.store SET recheck = 'due' WHERE store = ? AND recheck = 'none'
               AND EXISTS (SELECT FROM directory.piece
                            WHERE piece.store = store.store AND key = ? AND NOT is_damaged)""";
    private static final String SPACES_TO_REPAIR = """
            SELECT space FROM directory.space
             WHERE EXISTS (SELECT FROM directory.piece WHERE piece.space = space.space AND is_damaged)
                OR EXISTS (SELECT FROM directory.piece WHERE store = ANY (?) AND piece.space = space.space)""";
    private static final String TO_REPAIR = """
            SELECT %s, stripe FROM directory.piece_set JOIN (
                (SELECT space, piece_set, stripe FROM directory.piece
                  WHERE is_damaged AND space = ? AND (piece_set, stripe) > (?, ?) ORDER BY 2, 3 LIMIT ?)
                 UNION
                 SELECT stripes.* FROM unnest(?::uuid[]) AS leaving (store), LATERAL (
                        SELECT space, piece_set, stripe FROM directory.piece
                         WHERE piece.store = leaving.store AND space = ? AND (piece_set, stripe) > (?, ?)
                         ORDER BY 2, 3 LIMIT ?) AS stripes
                 ORDER BY 2, 3 LIMIT ?) AS found USING (space, piece_set)
             ORDER BY piece_set, stripe""".formatted(PieceSet.COLUMNS);
    private static final String COUNT_INTACT =
            "SELECT count(DISTINCT key) FROM directory.piece WHERE store = ? AND verified_at < ? AND NOT is_damaged";
    private static final String EXPIRE = """
            UPDATE directory.piece SET verified_at = 'epoch'
             WHERE (store, key) IN (SELECT store, key FROM directory.piece
                                     WHERE store = ? AND space = COALESCE(?, space)
                                       AND verified_at > 'epoch' AND verified_at <= ? LIMIT ?)""";
    private static final String EXPIRE_ONE =
            "UPDATE directory.piece SET verified_at = 'epoch' WHERE store = ? AND key = ? AND verified_at > 'epoch'";
    private static final String EXPIRE_CHANGED = """
            UPDATE directory.piece SET verified_at = 'epoch'
             WHERE store = ? AND key = ANY (ARRAY(
                   SELECT key FROM directory.piece
                    WHERE store = ? AND key > ? AND key <= ? AND verified_at > 'epoch' AND (key = ANY (?)) = is_damaged
                    LIMIT ?))""";
    private static final int EXPIRE_BATCH = 10_000;  // rows per transaction

    /** Identifies a stripe. */
    public record StripeId(PieceSet set, int number) {
    }

    private final Database database;
    private final Duration restoreWindow;

    public Pieces(Database database, Duration restoreWindow) {
        this.database = database;
        this.restoreWindow = restoreWindow;
    }

    /** Returns a stripe; empty if it is not written yet, or is deleted. */
    public Optional<Stripe> stripe(PieceSet set, int number) {
        List<Piece> pieces = database.rows(STRIPE, Pieces::piece, set.space(), set.id(), number);
        return pieces.size() == set.layout().pieces() ? Optional.of(new Stripe(set, number, pieces))
                : Optional.empty();
    }

    /** Returns a stripe that is being read. Throws OBJECT_DELETED if it is gone. */
    public Stripe require(PieceSet set, int number) {
        return stripe(set, number).orElseThrow(
                () -> OBJECT_DELETED.because("the file was deleted or moved to other stores while it was read"));
    }

    /** Records a written stripe. Throws STORE_UNAVAILABLE if the set was given up, or another writer was faster. */
    public void add(Stripe stripe, Instant now) {
        PieceSet set = stripe.set();
        database.runByIndex(connection -> {
            if (!PieceSets.extendClaim(connection, set, now)) {
                throw STORE_UNAVAILABLE.because("the file was deleted, or the storage policy has changed");
            }
            insert(connection, stripe, now);
        });
    }

    /** Adds the rows of a written stripe, and cancels the deletion of its keys. Throws STORE_UNAVAILABLE. */
    static void insert(Connection connection, Stripe stripe, Instant now) throws SQLException {
        PieceSet set = stripe.set();
        for (Piece piece : stripe.pieces()) {
            Optional<Piece.Place> place = piece.place();
            if (Sql.run(connection, INSERT, set.space(), set.id(), stripe.number(), piece.number(), piece.size(),
                    piece.sha256().bytes(), place.map(one -> one.store().id()).orElse(null),
                    place.map(Piece.Place::key).orElse(null), piece.isDamaged(), now,
                    Digest.join(piece.blocks())) == 0) {
                throw STORE_UNAVAILABLE.because("another server is moving this file");
            }
            if (place.isPresent()) {
                PieceDeletions.cancel(connection, place.get());
            }
        }
    }

    /**
     * Gives pieces of a stripe their new places, and schedules the deletion of the old ones. Changes nothing if
     * another repair or a deletion has changed the stripe meanwhile.
     */
    public void replace(Stripe stripe, List<Piece> written, Instant now) {
        PieceSet set = stripe.set();
        database.runByIndex(connection -> {
            List<Piece> current = Sql.rows(connection, STRIPE + " FOR UPDATE OF piece", Pieces::piece, set.space(),
                    set.id(), stripe.number());
            if (!keys(current).equals(keys(stripe.pieces()))) {
                return;
            }
            for (Piece piece : written) {
                Piece.Place place = piece.place().orElseThrow();
                PieceDeletions.cancel(connection, place);
                Sql.run(connection, REPLACE, place.store().id(), place.key(), now, set.space(), set.id(),
                        stripe.number(), piece.number());
                PieceDeletions.schedule(connection, current.get(piece.number()).place().stream().toList(),
                        now.plus(restoreWindow));
            }
        });
    }

    /** Records the result of comparing a piece with its hash. New damage makes a recheck of its store due. */
    public void recordCheck(Piece.Place place, boolean isIntact, Instant now) {
        if (!isIntact) {
            database.update(RECHECK, place.store().id(), place.key());
        }
        database.update(MARK, !isIntact, now, place.store().id(), place.key());
    }

    /** Returns the piece of a store that was verified longest ago; empty if that was not before this time. */
    public Optional<Piece> nextToVerify(UUID store, Instant before) {
        return database.first(UNVERIFIED, Pieces::piece, store, before);
    }

    /** Makes one piece due for verification. */
    public void verifySoon(Piece.Place place) {
        database.update(EXPIRE_ONE, place.store().id(), place.key());
    }

    /** Makes all pieces of a store due for verification. */
    public void verifySoon(UUID store, Instant now) {
        verifySoon(store, Optional.empty(), now);
    }

    /** Makes the pieces that one space has in a store due for verification; with no space, those of all spaces. */
    void verifySoon(UUID store, Optional<Integer> space, Instant now) {
        int changed;
        do {
            changed = database.update(EXPIRE, store, space.orElse(null), now, EXPIRE_BATCH);
        } while (changed >= EXPIRE_BATCH);  // two spaces may have one piece
    }

    /**
     * Compares the keys that a store has listed above {@code after}, up to {@code last}, with its pieces. Makes those
     * due for verification that are missing, and the damaged ones that are there: an operator may have put them back.
     */
    public void compareListing(UUID store, UUID after, UUID last, List<UUID> listed) {
        int changed;
        do {
            changed = database.inTransactionByIndex(connection -> Sql.run(connection, EXPIRE_CHANGED, store, store,
                    after, last, connection.createArrayOf("uuid", listed.toArray()), EXPIRE_BATCH));
        } while (changed >= EXPIRE_BATCH);
    }

    /** Counts the undamaged pieces of a store that were last verified before this time. */
    public long countIntact(UUID store, Instant before) {
        return database.first(COUNT_INTACT, row -> row.getLong(1), store, before).orElseThrow();
    }

    /** Returns the spaces that have a damaged piece, or a piece in one of these stores. */
    public List<Integer> spacesToRepair(Collection<UUID> stores) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, SPACES_TO_REPAIR,
                row -> row.getInt(1), connection.createArrayOf("uuid", stores.toArray())));
    }

    /** Returns the next stripes of a space that have a damaged piece, or a piece in one of these stores, in order. */
    public List<StripeId> toRepair(int space, Collection<UUID> stores, Optional<StripeId> after, int limit) {
        UUID set = after.map(stripe -> stripe.set().id()).orElse(new UUID(0, 0));
        int number = after.map(StripeId::number).orElse(0);
        return database.inTransactionByIndex(connection -> Sql.rows(connection, TO_REPAIR,
                row -> new StripeId(PieceSet.read(row), row.getInt("stripe")), space, set, number, limit,
                connection.createArrayOf("uuid", stores.toArray()), space, set, number, limit, limit));
    }

    private static List<Optional<UUID>> keys(List<Piece> pieces) {
        return pieces.stream().map(piece -> piece.place().map(Piece.Place::key)).toList();
    }

    private static Piece piece(ResultSet row) throws SQLException {
        UUID key = row.getObject("key", UUID.class);
        Optional<Piece.Place> place = key == null || row.getObject("store") == null ? Optional.empty()
                : Optional.of(new Piece.Place(StoreRows.store(row), key));
        return new Piece(row.getInt("number"), row.getInt("size"), Digest.ofBytes(row.getBytes("sha256")), place,
                row.getBoolean("is_damaged"), Digest.split(row.getBytes("block_hashes")));
    }
}
