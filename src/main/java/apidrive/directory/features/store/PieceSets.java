package apidrive.directory.features.store;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The life of piece sets. A set is <em>writing</em> until all its pieces are stored, then <em>active</em>: it serves
 * the reads of its object once {@link ChunkReleases} has released the chunks. It is <em>retired</em> when another set
 * replaces it or its content is deleted, and its pieces are deleted after the restore window. Thread-safe.
 */
public final class PieceSets {
    /** A writer that stores no stripe for this long has probably crashed, and another may take over. */
    static final Duration CLAIM = Duration.ofMinutes(2);
    private static final String SPACE_BY_NAME = "(SELECT space FROM directory.space WHERE name = ?)";
    private static final String CONTENT = """
            SELECT space, root FROM directory.content
             WHERE content = ? AND aes_key IS NOT NULL AND space = %s""".formatted(SPACE_BY_NAME);
    /** Keeps the content from being deleted, and lets only one transaction at a time change its sets. */
    private static final String LOCK_CONTENT =
            "SELECT FROM directory.content WHERE space = ? AND content = ? FOR NO KEY UPDATE";
    private static final String RETIRE = "UPDATE directory.piece_set SET state = 'retired', due_at = ? WHERE ";
    private static final String RETIRE_OTHER_LAYOUT = RETIRE + """
            space = ? AND pin = ? AND state = 'writing'
               AND (? OR NOT is_fixed AND (location, data_pieces, parity_pieces) <> (?, ?, ?))""";
    private static final String RETIRE_ACTIVE =
            RETIRE + "space = ? AND pin = ? AND state = 'active' RETURNING release_at IS NOT NULL";
    /** After a restore of the directory, the chunks may be gone although their release seems to lie ahead. */
    private static final String RETIRE_IF_CHUNKS_EXIST = RETIRE + """
            space = ? AND pin = ? AND state = 'active' AND location = 'object_store' AND release_at IS NOT NULL
            AND NOT EXISTS (SELECT FROM directory.revived_pin WHERE pin = piece_set.pin)""";
    private static final String RETIRE_WRITING = RETIRE + "space = ? AND piece_set = ? AND state = 'writing'";
    private static final String RETIRE_ABANDONED = RETIRE + "state = 'writing' AND due_at < ?";
    private static final String CLAIM_SET = """
            INSERT INTO directory.piece_set (space, piece_set, content, pin, root, location, data_pieces,
                                             parity_pieces,
                                            is_fixed, state, due_at)
            VALUES (?, gen_random_uuid(), ?, ?, ?, ?, ?, ?, ?, 'writing', ?)
                ON CONFLICT (space, pin, state) WHERE state <> 'retired'
                DO UPDATE SET due_at = excluded.due_at WHERE piece_set.due_at <= ?
            RETURNING %s""".formatted(PieceSet.COLUMNS);
    private static final String IS_FIXED = """
            SELECT FROM directory.piece_set WHERE space = ? AND pin = ? AND state = 'active' AND is_fixed""";
    private static final String IS_LOCKED = """
            SELECT FROM directory.content WHERE space = ? AND content = ? AND %s"""
            .formatted(PieceSet.isLocked("content"));
    private static final String ACTIVE_LAYOUT = """
            SELECT location, data_pieces, parity_pieces FROM directory.piece_set
             WHERE space = ? AND pin = ? AND state = 'active'""";
    private static final String POSTPONE = """
            UPDATE directory.piece_set SET due_at = ?, error = ?
             WHERE space = ? AND piece_set = ? AND state = 'writing'""";
    private static final String COMPLETE_STRIPES = """
            SELECT count(*) FROM (
                SELECT FROM directory.piece_set JOIN directory.piece USING (space, piece_set)
                  LEFT JOIN directory.store USING (store)
                 WHERE piece_set.space = ? AND piece_set = ? AND state = 'writing' GROUP BY stripe
                HAVING NOT bool_or(key IS NOT NULL AND (is_damaged OR failing_since IS NOT NULL)))
                AS complete""";
    private static final String ACTIVATE = """
            UPDATE directory.piece_set AS own
               SET state = 'active', size = ?, release_at = ?, due_at = NULL, error = NULL, plain_size = COALESCE(
                       (SELECT size FROM directory.part WHERE pin = own.pin LIMIT 1),
                       (SELECT size FROM directory.content WHERE content = own.pin LIMIT 1))
             WHERE space = ? AND piece_set = ? AND state = 'writing'""";
    /** The locks keep the chunks from being released, and the pieces from being replaced, before the commit. */
    private static final String SHARE = """
            WITH given AS (SELECT ?::integer AS source, ?::integer AS target),
            locked AS MATERIALIZED (
                SELECT found.*, gen_random_uuid() AS copy FROM given, unnest(?::uuid[]) AS moved (id), LATERAL (
                       SELECT * FROM directory.piece_set
                        WHERE content = id AND space = source AND state = 'active' FOR SHARE) AS found),
            sets AS (
                INSERT INTO directory.piece_set (space, piece_set, content, pin, root, size, location, data_pieces,
                                                 parity_pieces, is_fixed, is_moved_in, state, plain_size)
                SELECT target, copy, content, pin, root, size, location, data_pieces, parity_pieces, false,
                       location <> 'object_store', state, plain_size
                  FROM given, locked WHERE release_at IS NULL)
            INSERT INTO directory.piece (space, piece_set, stripe, number, size, sha256, store, key, is_damaged,
                                        verified_at, block_hashes)
            SELECT target, copy, found.* FROM given, locked, LATERAL (
                   SELECT stripe, number, size, sha256, store, key, is_damaged, verified_at, block_hashes
                     FROM directory.piece WHERE space = source AND piece_set = locked.piece_set FOR SHARE) AS found
             WHERE release_at IS NULL""";
    private static final String ACTIVE = """
            SELECT %s, size FROM directory.piece_set
             WHERE state = 'active' AND release_at IS NULL AND root = ? AND
            """.formatted(PieceSet.COLUMNS);
    private static final String ACTIVE_OF_CONTENT = ACTIVE + "content = ? AND space = " + SPACE_BY_NAME;
    private static final String ACTIVE_OF_PIN = ACTIVE + "pin = ? AND space = ?";
    private static final String RETIRE_PARTS = RETIRE + "space = ? AND pin = ANY (?) AND state = 'active'";
    private static final String JOIN_PARTS =
            "UPDATE directory.piece_set SET content = ? WHERE space = ? AND pin = ANY (?) AND state = 'active'";
    private static final String MOVE_PARTS = """
            WITH sets AS (
                UPDATE directory.piece_set SET space = ?
                 WHERE space = ? AND pin = ANY (?) AND state = 'active' RETURNING space, piece_set)
            UPDATE directory.piece SET space = sets.space FROM sets
             WHERE piece.space = ? AND piece.piece_set = sets.piece_set""";
    private static final String COMPLETE = """
            SELECT %s, size, root FROM directory.piece_set WHERE pin = ? AND size IS NOT NULL
               AND substr(root, 1, 4) = ? ORDER BY state = 'active' DESC, due_at DESC""".formatted(PieceSet.COLUMNS);

    /** A set that serves reads, and the number of its encrypted bytes. */
    public record Active(PieceSet set, long size) {
    }

    private final Database database;
    private final Duration restoreWindow;

    public PieceSets(Database database, Duration restoreWindow) {
        this.database = database;
        this.restoreWindow = restoreWindow;
    }

    /** Returns the object of a private content. Throws FILE_NOT_FOUND. */
    public Movable object(String space, UUID content) {
        return database.first(CONTENT, row -> new Movable(row.getInt(1), content, content, Digest.ofBytes(
                row.getBytes(2))), content, space).orElseThrow(() -> FILE_NOT_FOUND.because("the file was deleted"));
    }

    /** Whether a version with this object is locked, so that no client chooses its layout. */
    public boolean isLocked(Movable object) {
        return database.inTransactionByIndex(connection -> isLocked(connection, object));
    }

    /** Returns the set that serves the reads of this object of a content; empty if the object is in chunks. */
    public Optional<Active> active(String space, UUID content, Digest root) {
        return database.first(ACTIVE_OF_CONTENT, PieceSets::active, root.bytes(), content, space);
    }

    /** Returns the set that serves the reads of the object with a pin; empty if the object is in chunks. */
    public Optional<Active> active(int space, UUID pin, Digest root) {
        return database.first(ACTIVE_OF_PIN, PieceSets::active, root.bytes(), pin, space);
    }

    /** Returns all sets of the object with a pin that were ever complete: the active one, then the retired ones. */
    public List<Active> complete(UUID pin, ChunkId root) {
        List<Active> sets = new ArrayList<>();
        database.run(connection -> Sql.each(connection, COMPLETE, row -> {
            if (ChunkId.of(Digest.ofBytes(row.getBytes("root"))).equals(root)) {
                sets.add(active(row));
            }
        }, pin, Arrays.copyOf(root.toRfc(), Integer.BYTES)));
        return sets;
    }

    /**
     * Returns the set to write: a new one, or one that another writer left unfinished. Empty if the content is
     * deleted, or another writer is at work.
     *
     * @param isFixed whether a client chose the layout; such a set overrides the policy and its writers
     */
    public Optional<PieceSet> claim(Movable object, Layout layout, boolean isFixed, Instant now) {
        return database.inTransactionByIndex(connection -> {
            if (!lock(connection, object)
                    || !isFixed && isFixed(connection, object) && !isLocked(connection, object)) {
                return Optional.empty();
            }
            String location = layout.location().text();
            Sql.run(connection, RETIRE_OTHER_LAYOUT, now.plus(restoreWindow), object.space(), object.pin(), isFixed,
                    location, layout.data(), layout.parity());
            return Sql.first(connection, CLAIM_SET, PieceSet::read, object.space(), object.content(), object.pin(),
                    object.root().bytes(), location, layout.data(), layout.parity(), isFixed, now.plus(CLAIM), now);
        });
    }

    /** Keeps other writers from taking over an unfinished set. Adding a stripe does that too. */
    public void extendClaim(PieceSet set, Instant now) {
        database.inTransaction(connection -> extendClaim(connection, set, now));
    }

    /** Records why writing failed. A writer may claim the set again at {@code retryAt}. */
    public void postpone(PieceSet set, String error, Instant retryAt) {
        database.update(POSTPONE, retryAt, error, set.space(), set.id());
    }

    /** Takes back a move to the object store. Returns false if there was none, or its chunks are released. */
    public boolean returnToChunks(Movable object, Instant now) {
        return database.update(RETIRE_IF_CHUNKS_EXIST, now.plus(restoreWindow), object.space(), object.pin()) > 0;
    }

    /** Gives up an unfinished set. */
    public void abandon(PieceSet set, Instant now) {
        database.update(RETIRE_WRITING, now.plus(restoreWindow), set.space(), set.id());
    }

    /** Gives up the unfinished sets that no writer has claimed since {@code before}. */
    public void abandonIdle(Instant before, Instant now) {
        database.update(RETIRE_ABANDONED, now.plus(restoreWindow), before);
    }

    /**
     * Makes a written set the active one of its object, and retires the previous one. Returns false and changes
     * nothing if the content is deleted, the set was given up, one of its pieces is unavailable, or a version was
     * locked meanwhile.
     */
    public boolean activate(Movable object, PieceSet set, long size, Instant now) {
        return database.inTransactionByIndex(connection -> {
            if (!lock(connection, object) || !extendClaim(connection, set, now)
                    || completeStripes(connection, set) != set.stripes(size) || !lockAllows(connection, object, set)) {
                return false;
            }
            Instant windowEnd = now.plus(restoreWindow);
            boolean hasChunks = Sql.first(connection, RETIRE_ACTIVE, row -> row.getBoolean(1), windowEnd,
                    object.space(), object.pin()).orElse(true);
            Instant releaseAt = hasChunks && !restoreWindow.isZero() ? windowEnd : null;
            boolean isActive = Sql.run(connection, ACTIVATE, size, releaseAt, set.space(), set.id()) == 1;
            if (restoreWindow.isZero()) {
                PendingReleases.addUnlessShared(connection, Deleted.withoutPayer(object.pin()), now);
            }
            return isActive;
        });
    }

    /**
     * Gives the space {@code to} sets with the pieces that {@code from} has of these contents, unless their chunks
     * still exist. A piece is deleted in its store when no space has it any more.
     */
    public static void share(Connection connection, int from, int to, Array contents) throws SQLException {
        Sql.run(connection, SHARE, from, to, contents);
    }

    /** Gives the sets of the parts with these pins to the content that their upload has become. */
    public static void joinParts(Connection connection, int space, Array pins, UUID content) throws SQLException {
        Sql.run(connection, JOIN_PARTS, content, space, pins);
    }

    /** Retires the sets of deleted parts of an unfinished upload. Their pieces are deleted at {@code at}. */
    public static void retireParts(Connection connection, int space, Array pins, Instant at) throws SQLException {
        Sql.run(connection, RETIRE_PARTS, at, space, pins);
    }

    /** Moves the sets of the parts of an unfinished upload to another space. */
    public static void moveParts(Connection connection, int from, int to, Array pins) throws SQLException {
        Sql.run(connection, MOVE_PARTS, to, from, pins, from);
    }

    /** Locks an unfinished set until the transaction ends; returns false if it is no longer unfinished. */
    static boolean extendClaim(Connection connection, PieceSet set, Instant now) throws SQLException {
        return Sql.run(connection, POSTPONE, now.plus(CLAIM), null, set.space(), set.id()) == 1;
    }

    private static Active active(ResultSet row) throws SQLException {
        return new Active(PieceSet.read(row), row.getLong("size"));
    }

    private static boolean lock(Connection connection, Movable object) throws SQLException {
        return Sql.exists(connection, LOCK_CONTENT, object.space(), object.content());
    }

    private static boolean isLocked(Connection connection, Movable object) throws SQLException {
        return Sql.exists(connection, IS_LOCKED, object.space(), object.content());
    }

    private static boolean lockAllows(Connection connection, Movable object, PieceSet set) throws SQLException {
        return set.layout().isInObjectStore() || !isLocked(connection, object)
                || Optional.of(set.layout()).equals(StoragePolicy.targetIfLocked(
                        Sql.first(connection, ACTIVE_LAYOUT, PieceSet::layout, object.space(), object.pin())));
    }

    private static boolean isFixed(Connection connection, Movable object) throws SQLException {
        return Sql.exists(connection, IS_FIXED, object.space(), object.pin());
    }

    private static long completeStripes(Connection connection, PieceSet set) throws SQLException {
        return Sql.first(connection, COMPLETE_STRIPES, row -> row.getLong(1), set.space(), set.id()).orElseThrow();
    }
}
