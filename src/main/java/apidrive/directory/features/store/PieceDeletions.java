package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.release.DeletionPause;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * The keys that are to be deleted in their stores. A key is deleted only if no piece refers to it, and from the start
 * of its deletion no piece can get it. Neither rule depends on a clock. Thread-safe.
 */
public final class PieceDeletions {
    /** A key is unknown after a restore from a backup. Until it is deleted, a newer backup can still be restored. */
    public static final Duration UNKNOWN_KEY_RETENTION = Duration.ofDays(30);
    /** A written piece is deleted again unless the directory records it within this time. */
    public static final Duration RECORD_WITHIN = Duration.ofHours(1);
    /** After this time, a deletion that has begun but not succeeded is tried again. */
    private static final Duration RETRY = Duration.ofMinutes(1);
    /** Each write that a store refuses adds a key, so a broken store would otherwise add rows without end. */
    private static final String TOO_MANY = """
            SELECT FROM directory.piece_deletion
             WHERE store = ANY (ARRAY(SELECT store FROM directory.store WHERE space = ?)) OFFSET 1000000 LIMIT 1""";
    private static final String SCHEDULE = """
            INSERT INTO directory.piece_deletion (store, key, due_at) VALUES (?, ?, ?)
                ON CONFLICT (store, key) DO UPDATE SET due_at = excluded.due_at""";
    /** Never adds a row: the key of a missing one is deleted, and no piece may get it. */
    private static final String RENEW =
            "UPDATE directory.piece_deletion SET due_at = ? WHERE store = ? AND key = ANY (?) AND NOT is_started";
    private static final String CANCEL =
            "DELETE FROM directory.piece_deletion WHERE store = ? AND key = ? AND NOT is_started";
    private static final String ADD_UNKNOWN = """
            WITH listed AS (
                SELECT store, key, EXISTS (SELECT FROM directory.piece
                                            WHERE piece.store = given.store AND piece.key = given.key) AS is_known
                  FROM (SELECT ?::uuid AS store, unnest(?::uuid[]) AS key) AS given),
            added AS (
                INSERT INTO directory.piece_deletion (store, key, due_at)
                SELECT store, key, ? FROM listed WHERE NOT is_known ON CONFLICT DO NOTHING)
            SELECT count(*) FROM listed WHERE is_known""";
    private static final String STORES_WITH_DUE = """
            SELECT store FROM directory.store
             WHERE failing_since IS NULL
               AND (SELECT min(due_at) FROM directory.piece_deletion WHERE piece_deletion.store = store.store)
                   <= (SELECT directory.guarded(?))""";
    private static final String COUNT = """
            SELECT count(*) FROM directory.piece_deletion
             WHERE store = ANY (ARRAY(SELECT store FROM directory.store WHERE store = ? OR space = ?::integer))""";
    private static final String POSTPONE_RESTORED =
            "UPDATE directory.piece_deletion SET due_at = now() + make_interval(days => ?) WHERE NOT is_started";
    private static final String EXPEDITE = """
            UPDATE directory.piece_deletion SET due_at = due
              FROM (SELECT GREATEST(?, ?::timestamptz + (SELECT next_dump_at - checked_at FROM directory.dump_status)))
                   AS earliest (due)
             WHERE store = ? AND due_at > due AND NOT is_started""";
    private static final String START = """
            UPDATE directory.piece_deletion SET is_started = true, due_at = ?
             WHERE (store, key) IN (SELECT store, key FROM directory.piece_deletion
                                     WHERE store = ? AND due_at <= (SELECT directory.guarded(?))
                                     ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
               AND %s
            RETURNING key""".formatted(DeletionPause.IS_OVER);
    /** A listing can take a key for unknown just before the transaction that records its piece commits. */
    private static final String CANCEL_IF_REFERENCED = """
            DELETE FROM directory.piece_deletion AS deletion
             WHERE store = ? AND key = ?
               AND EXISTS (SELECT FROM directory.piece
                            WHERE piece.store = deletion.store AND piece.key = deletion.key)""";
    private static final String FINISH = "DELETE FROM directory.piece_deletion WHERE store = ? AND key = ?";
    /**
     * While a removed store has pieces of an object, an earlier set may be its only copy outside that store. During a
     * pause, a long backup may still need the rows.
     */
    private static final String NEXT_RETIRED = """
            SELECT %s FROM directory.piece_set AS retired WHERE state = 'retired'
               AND due_at <= (SELECT directory.guarded(?)) AND %s
               AND NOT EXISTS (SELECT FROM directory.piece_set AS later
                                WHERE (later.space, later.pin) = (retired.space, retired.pin)
                                  AND later.state = 'active' AND %s)
             ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED"""
            .formatted(PieceSet.COLUMNS, DeletionPause.IS_OVER, PieceSet.isInRemovedStore("later"));
    private static final String DELETE_PIECES = """
            WITH deleted AS (
                DELETE FROM directory.piece
                 WHERE (space, piece_set, stripe, number) IN (
                       SELECT space, piece_set, stripe, number FROM directory.piece
                        WHERE space = ? AND piece_set = ? ORDER BY stripe, number LIMIT ?)
                RETURNING store, key)
            INSERT INTO directory.piece_deletion (store, key, due_at)
            SELECT store, key, (SELECT directory.guarded(?)) FROM deleted WHERE store IS NOT NULL
                ON CONFLICT (store, key) DO UPDATE SET due_at = excluded.due_at""";
    private static final String DELETE_SET = """
            DELETE FROM directory.piece_set AS retired WHERE space = ? AND piece_set = ?
               AND NOT EXISTS (SELECT FROM directory.piece
                                WHERE piece.space = retired.space AND piece.piece_set = retired.piece_set)""";
    private static final String POSTPONE = """
            WITH sets AS (UPDATE directory.piece_set SET due_at = ? WHERE state = 'retired' AND due_at < ?)
            UPDATE directory.piece_deletion SET due_at = ? WHERE due_at < ?""";
    private static final int PIECES_PER_TRANSACTION = 1_000;

    private final Database database;

    public PieceDeletions(Database database) {
        this.database = database;
    }

    /** Schedules the deletion of keys, or changes its time. Recording a piece with such a key cancels it. */
    public void schedule(Collection<Piece.Place> places, Instant at) {
        database.run(connection -> schedule(connection, places, at));
    }

    /** Postpones the deletion of keys that are still being written. Throws STORE_UNAVAILABLE if one has begun. */
    public void renew(UUID store, List<UUID> keys, Instant at) {
        if (database.inTransactionByIndex(connection -> Sql.run(connection, RENEW, at, store,
                connection.createArrayOf("uuid", keys.toArray()))) < keys.size()) {
            throw tookTooLong();
        }
    }

    /** Schedules the deletion of those listed keys that no piece refers to; returns the number of the others. */
    public long scheduleUnknown(UUID store, List<UUID> keys, Instant at) {
        return database.inTransactionByIndex(connection -> Sql.first(connection, ADD_UNKNOWN, row -> row.getLong(1),
                store, connection.createArrayOf("uuid", keys.toArray()), at)).orElseThrow();
    }

    /** Schedules the deletion of some pieces of a retired set whose time has come; false if there is no such set. */
    public boolean scheduleRetired(Instant now) {
        return database.inTransactionByIndex(connection -> {
            List<PieceSet> sets = Sql.rows(connection, NEXT_RETIRED, PieceSet::read, now);
            for (PieceSet set : sets) {
                Sql.run(connection, DELETE_PIECES, set.space(), set.id(), PIECES_PER_TRANSACTION, now);
                Sql.run(connection, DELETE_SET, set.space(), set.id());
            }
            return !sets.isEmpty();
        });
    }

    /** Postpones scheduled deletions, so that none is due before {@code until}. */
    public void postpone(Instant until) {
        database.update(POSTPONE, until, until, until, until);
    }

    /** Returns the working stores that have keys to delete now. */
    public List<UUID> storesWithDue(Instant now) {
        return database.rows(STORES_WITH_DUE, Sql::uuid, now);
    }

    /** Counts the keys that are to be deleted, now or later, from a store and from the others of its space. */
    public long count(Store store) {
        return database.first(COUNT, row -> row.getLong(1), store.id(), store.space().orElse(null)).orElseThrow();
    }

    /** Whether the space's own stores have so many keys to delete that they may get no further pieces. */
    public boolean areTooMany(int space) {
        return database.inTransactionByIndex(connection -> Sql.exists(connection, TOO_MANY, space));
    }

    /** Makes the deletions of a store due after {@code delay}, or after the next dump if that takes longer. */
    public void expedite(UUID store, Instant now, Duration delay) {
        database.update(EXPEDITE, now.plus(delay), now, store);
    }

    /** Returns a key that is due; the caller may now delete it. Empty if there is none, or during a pause. */
    public Optional<UUID> start(UUID store, Instant now) {
        return database.inTransactionByIndex(connection -> {
            Optional<UUID> key = Sql.first(connection, START, Sql::uuid, now.plus(RETRY), store, now);
            boolean isReferenced = key.isPresent() && Sql.run(connection, CANCEL_IF_REFERENCED, store, key.get()) > 0;
            return isReferenced ? Optional.empty() : key;
        });
    }

    /** Records that a store has deleted a key. */
    public void finish(UUID store, UUID key) {
        database.update(FINISH, store, key);
    }

    /**
     * Postpones the deletions of a restored dump, in the transaction of the restore. They include the keys that were
     * being written during the dump, which a newer dump may need.
     */
    public static void postponeRestored(Connection connection) throws SQLException {
        Sql.run(connection, POSTPONE_RESTORED, (int) UNKNOWN_KEY_RETENTION.toDays());
    }

    static void schedule(Connection connection, Collection<Piece.Place> places, Instant at) throws SQLException {
        for (Piece.Place place : places) {
            Sql.run(connection, SCHEDULE, place.store().id(), place.key(), at);
        }
    }

    /** Lets the transaction give a key to a piece. Throws STORE_UNAVAILABLE if the key's deletion has begun. */
    static void cancel(Connection connection, Piece.Place place) throws SQLException {
        if (Sql.run(connection, CANCEL, place.store().id(), place.key()) == 0) {
            throw tookTooLong();
        }
    }

    private static ProblemException tookTooLong() {
        return STORE_UNAVAILABLE.because("writing a piece took too long");
    }
}
