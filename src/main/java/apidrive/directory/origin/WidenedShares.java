package apidrive.directory.origin;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.right.Caller;
import com.google.common.collect.Iterables;

/**
 * A file or folder that is moved or restored into a shared folder is shared too, with all that it gets later. A shared
 * one that takes the path of another gets what was meant for that. So the mover becomes a further origin of these
 * shares, and a reset of the mover suspends them.
 */
public final class WidenedShares {
    /** The condition that a row of {@code origin} counts towards the limits of its share. All members may widen it. */
    public static final String IS_COUNTED = "saved -> 'IsWidened' IS NULL";

    /** The policy of a bucket may open only some paths, so a move within the bucket counts. */
    private static final String WIDENED = """
            SELECT id, space FROM directory.share
             WHERE space = ? AND entry = ANY (?) AND (entry <> ALL (?) OR subject = 'bucket')
            """;
    /** A limited credential needs an origin of its own, because it can be suspended without a reset. */
    private static final String IS_OF_MOVER = "(? OR credential = ?::uuid)";
    /** Of one account on one share. Removing the account takes a time that grows with the square of this. */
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
    /** The lock keeps an intruder from deleting a share, and so its origins, while its recipient uses it. */
    private static final String GRANTS = """
            SELECT id, entry, may_add, may_change, may_delete, subject
              FROM directory.right AS granted LEFT JOIN directory.share USING (space, entry, subject)
             WHERE space = ? AND entry = ANY (?::bigint[] || ?::bigint[]) AND subject = ANY (?)
               AND (may_add OR may_change OR may_delete OR may_read) AND (ends_at IS NULL OR ends_at > now())
               FOR KEY SHARE OF granted""";
    private static final String IS_SUSPENDED = "SELECT FROM directory.origin WHERE target = ANY (?) AND needs_review";
    /** All writers of the space may wait meanwhile, and the mover can keep its own account locked. */
    private static final String LIMIT_WAIT = "SELECT " + TimeLimit.lockWaitsAtMost(Duration.ofSeconds(2));
    /** Each origin of a suspended share must have its rights, because any of them can be the last to be kept. */
    private static final String SAVED = """
            jsonb_strip_nulls(jsonb_build_object('IsWidened', true, 'Rights', (
                SELECT saved -> 'Rights' FROM directory.origin AS other
                 WHERE other.target = %s AND needs_review LIMIT 1)))""";
    private static final String MARK =
            "UPDATE directory.origin SET saved = %s WHERE target = ANY (?) AND account = ? AND %s"
                    .formatted(SAVED.formatted("origin.target"), IS_OF_MOVER);
    /**
     * The origins of a recipient's shares, and of its roles in the groups that have received them, with each widened
     * share that lacks their account.
     */
    private static final String MISSING = """
            FROM (SELECT DISTINCT ON (account) *, CASE kind WHEN 'role' THEN space ELSE first_space END AS source
                    FROM directory.origin
                   WHERE target = ANY (?::uuid[] || ?::uuid) AND account IS NOT NULL AND %s
                     AND (kind = 'share' AND space = ? OR kind = 'role'
                          AND ?::text[] @> ARRAY(SELECT 'account ' || account FROM directory.space
                                                  WHERE space = origin.space)))
                 AS giver, (%s) AS widened
            WHERE NOT EXISTS (SELECT FROM (SELECT * FROM directory.origin WHERE target = id OFFSET 0) AS same
                               WHERE same.account = giver.account)""".formatted(IS_COUNTED, WIDENED);
    private static final String LOCK_GIVERS = """
            SELECT FROM directory.account WHERE account = ANY (ARRAY(SELECT DISTINCT giver.account %s))
             ORDER BY account FOR NO KEY UPDATE""".formatted(MISSING);
    private static final String INHERIT = """
            INSERT INTO directory.origin (kind, target, space, account, actor, client, needs_review, credential,
                                          credential_kind, credential_name, first_space, saved)
            SELECT 'share', id, widened.space, account, actor, client, false, credential, credential_kind,
                   credential_name, source, %s
            %s""".formatted(SAVED.formatted("id"), MISSING);

    /** A row of {@code right}; {@code share} is null if no share has given it. */
    private record Grant(UUID share, long entry, boolean mayAdd, boolean mayChange, boolean mayDelete,
            String subject) {
        static Grant of(ResultSet row) throws SQLException {
            return new Grant(row.getObject(1, UUID.class), row.getLong(2), row.getBoolean(3), row.getBoolean(4),
                    row.getBoolean(5), row.getString(6));
        }
    }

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
     * could delete anyway. The origins of its own shares answer for all: an intruder may have made it a recipient.
     */
    private int addRecipient(List<Long> path, List<Long> reached) throws SQLException {
        Sql.run(connection, LIMIT_WAIT);
        List<Grant> grants = Sql.rows(connection, GRANTS, Grant::of, space, array(path), array(before),
                mover.withoutLimit().subjects(connection));
        Array received = Sql.array(connection, "uuid", grants, Grant::share);
        Object[] missing = {received, mover.account().orElse(null), space,
                Sql.array(connection, "text", grants, Grant::subject), space, array(reached), array(before)};
        boolean isMissing = Sql.exists(connection, LOCK_GIVERS, missing);
        List<Long> tops = grants.stream().filter(Grant::mayDelete).map(Grant::entry).toList();
        int rows = addMover(reached.stream().dropWhile(entry -> !tops.contains(entry)).toList());
        if (isMissing) {
            Sql.run(connection, WIDENED + LOCKED, space, array(reached), array(before));
            rows += Sql.run(connection, INHERIT, missing);
        }
        requireStill(allowsMove(grants, path) && !Sql.exists(connection, IS_SUSPENDED, received) && mover.withoutLimit()
                .subjectList(connection).containsAll(grants.stream().map(Grant::subject).toList()));
        return rows;
    }

    /** Whether the mover still has a right at the new place, and at the old one if that is in this space. */
    private boolean allowsMove(List<Grant> grants, List<Long> path) {
        return grants.stream().anyMatch(grant -> (grant.mayAdd() || grant.mayChange()) && path.contains(grant.entry()))
                && (before.isEmpty() || grants.stream().filter(Grant::mayChange).map(Grant::entry)
                        .anyMatch(entry -> entry.equals(Iterables.getLast(path)) || before.contains(entry)));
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
