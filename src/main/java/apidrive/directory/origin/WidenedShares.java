package apidrive.directory.origin;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.directory.origin.WideningSql.SAVED;
import static apidrive.directory.origin.WideningSql.WIDENED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.right.Caller;

/**
 * A file or folder that is moved or restored into a shared folder is shared too, with all that it gets later. A shared
 * one that takes the path of another gets what was meant for that. So the mover becomes a further origin of these
 * shares, and a reset of the mover suspends them.
 */
public final class WidenedShares {
    /** A limited credential needs an origin of its own, because it can be suspended without a reset. */
    private static final String IS_OF_MOVER = "(? OR credential = ?::uuid)";
    /** A mover with so many on a share gets no more. The time to remove an account grows with their square. */
    private static final int MAX_ORIGINS = 5;
    private static final String WITHOUT_ORIGIN = WIDENED + """
            AND NOT EXISTS (SELECT FROM (SELECT * FROM directory.origin WHERE target = share.id OFFSET 0) AS own
                             WHERE account = ? HAVING bool_or(%s) OR count(*) >= %d)
            """.formatted(IS_OF_MOVER, MAX_ORIGINS);
    /**
     * Reads no folder in the usual case, a space with only the mover's shares. It groups instead of joining, because
     * a nested loop would compare each folder with each share.
     */
    private static final String SHARED_INSIDE = """
            WITH RECURSIVE given AS MATERIALIZED (
                SELECT space FROM directory.share WHERE space = ? AND (creator = ?::uuid) IS NOT TRUE LIMIT 1),
            folder (space, entry) AS (
                SELECT * FROM given, (%s) AS top
                 UNION
                SELECT child.* FROM folder, LATERAL (
                       SELECT space, entry FROM directory.entry
                        WHERE space = folder.space AND parent = folder.entry AND right(key, 1) = '/'
                       OFFSET 0) AS child)
            SELECT unnest(array_remove(array_agg(DISTINCT shared), NULL)) FROM (
                SELECT entry, NULL::bigint FROM folder
                 UNION ALL
                SELECT (SELECT parent FROM directory.entry WHERE space = share.space AND entry = share.entry), entry
                  FROM directory.share WHERE space = (SELECT space FROM given)) AS found (parent, shared)
             GROUP BY parent HAVING bool_or(shared IS NULL)""";
    private static final String FIRST = "LIMIT 1";
    private static final String LOCKED = "ORDER BY id FOR NO KEY UPDATE";
    private static final String IS_MEMBER = """
            SELECT FROM directory.space, (SELECT ?::uuid) AS mover (id)
             WHERE space = ? AND (account = mover.id OR account IN (
                   SELECT group_id FROM directory.membership WHERE member = mover.id AND role <> 'viewer'))""";
    /** One statement, because a token can be deleted and imported again. */
    private static final String IS_OPERATORS_TOKEN = """
            SELECT FROM directory.credential WHERE id = ? AND NOT is_suspended
               AND NOT EXISTS (SELECT FROM directory.origin WHERE token = id AND account IS NOT NULL)""";
    /** All writers of the space may wait meanwhile, and the mover can keep its own account locked. */
    private static final String LIMIT_WAIT = "SELECT " + TimeLimit.lockWaitsAtMost(Duration.ofSeconds(2));
    private static final String MARK =
            "UPDATE directory.origin SET saved = %s WHERE target = ANY (?) AND account = ? AND %s"
                    .formatted(SAVED.formatted("origin.target"), IS_OF_MOVER);

    private final Connection connection;
    private final int space;
    private final List<Long> before;
    private final Caller mover;

    private WidenedShares(Connection connection, int space, List<Long> before, Caller mover) {
        this.connection = connection;
        this.space = space;
        this.before = before;
        this.mover = mover;
    }

    /**
     * Returns the entries below some folders whose shares {@link #record} must know.
     *
     * @param folders a constant query for their numbers, whose only parameter gets {@code value}
     */
    public static List<Long> sharedInside(Connection connection, int space, String folders, Object value, Caller mover)
            throws SQLException {
        return Sql.rows(connection, SHARED_INSIDE.formatted(folders), row -> row.getLong(1), space,
                mover.account().filter(any -> !mover.limit().isLimited()).orElse(null), value);
    }

    /**
     * Records that a file or folder has arrived at a path. Call it late: it may lock accounts, and limits later waits
     * for locks. Throws UNAUTHENTICATED or FORBIDDEN if the mover has lost its access since its rights were checked.
     *
     * @param path   the entries of that path, from the top folder down. Their order matters only for a recipient
     * @param inside see {@link #sharedInside}
     * @param before the folders that were above it before
     * @return the number of new rows
     */
    public static int record(Connection connection, int space, List<Long> path, List<Long> inside, List<Long> before,
            Caller mover) throws SQLException {
        return new WidenedShares(connection, space, before, mover)
                .record(path, Stream.concat(path.stream(), inside.stream()).toList());
    }

    private int record(List<Long> path, List<Long> reached) throws SQLException {
        if (mover.isGuest() || !Sql.exists(connection, WIDENED + FIRST, space, array(reached), array(before))) {
            return 0;
        }
        if (!isMember()) {
            return addRecipient(path, reached);
        }
        int rows = addMover(reached);
        requireStill(isMember() && mover.actor().hasAccess(connection));
        return rows;
    }

    private boolean isMember() throws SQLException {
        return mover.isAdministrator() || Sql.exists(connection, IS_MEMBER, mover.account().orElse(null), space);
    }

    /** Call it last. An intruder could otherwise end a right during the move, so that no account answers for it. */
    private static void requireStill(boolean isAllowed) {
        if (!isAllowed) {
            throw FORBIDDEN.because("your right to do this has just ended");
        }
    }

    /**
     * A recipient could suspend shares on purpose, by resetting itself. So it answers only for those whose files it
     * could destroy anyway. The origins of its own shares answer for all: an intruder may have made it a recipient.
     */
    private int addRecipient(List<Long> path, List<Long> reached) throws SQLException {
        Sql.run(connection, LIMIT_WAIT);
        ReceivedRights rights = ReceivedRights.lock(connection, space, mover, array(path), array(before));
        boolean lacksGivers = rights.lockMissingGivers(array(reached), array(before));
        int rows = addMover(reached.stream().dropWhile(entry -> !rights.mayDestroy(entry)).toList());
        if (lacksGivers) {
            Sql.run(connection, WIDENED + LOCKED, space, array(reached), array(before));
            rows += rights.addMissingGivers(array(reached), array(before));
        }
        requireStill(rights.allowMove(path, before) && rights.areStillValid());
        return rows;
    }

    private int addMover(List<Long> entries) throws SQLException {
        Optional<UUID> account = Origins.account(connection, mover.actor());
        if (account.isEmpty()) {
            requireStill(mover.credential().isEmpty()
                    || Sql.exists(connection, IS_OPERATORS_TOKEN, mover.credential().get()));
            return 0;
        }
        boolean isUnlimited = !mover.limit().isLimited();
        UUID credential = mover.credential().orElse(null);
        Object[] values = {space, array(entries), array(before), account.get(), isUnlimited, credential};
        if (!Sql.exists(connection, WITHOUT_ORIGIN + FIRST, values)) {
            return 0;
        }
        Sql.run(connection, LIMIT_WAIT);
        Origins.lockAccount(connection, mover.actor());
        List<UUID> shares = Sql.rows(connection, WITHOUT_ORIGIN + LOCKED, row -> row.getObject(1, UUID.class), values);
        Origins.addToShares(connection, space, shares, mover.actor(), Origins.Mode.WIDEN);
        Sql.run(connection, MARK, Sql.array(connection, "uuid", shares, id -> id), account.get(), isUnlimited,
                credential);
        return shares.size();
    }

    private Array array(List<Long> entries) throws SQLException {
        return Sql.array(connection, "bigint", entries, entry -> entry);
    }
}
