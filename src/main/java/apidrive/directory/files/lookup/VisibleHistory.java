package apidrive.directory.files.lookup;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup.Found;

/**
 * Decides how much of the past a caller gets. A share gives what the recipient could have seen while it was shared:
 * the versions that were current since then, and what was deleted since then. All other rights give everything.
 *
 * <p>The times are those of the directory's database, because the clocks of nodes differ.
 */
public final class VisibleHistory {
    /** The start of the history for owners, members of the group, administrators, and in public spaces. */
    public static final Instant ALL = Instant.EPOCH;
    /** A start that leaves only current versions. */
    public static final Instant NONE = Instant.parse("9999-01-01T00:00:00Z");
    /** The condition on a row of {@code version}. Its parameter is the result of {@link #start}. */
    public static final String HAS_VERSION = "(replaced_at IS NULL OR replaced_at > ?)";

    /** A share of a folder reaches a file when the last entry between the two has been moved there. */
    private static final String START = """
            WITH step AS (
                SELECT space, entry, depth, moved_at
                  FROM unnest(?::bigint[]) WITH ORDINALITY AS path (entry, depth) JOIN directory.entry USING (entry)
                 WHERE space = ?)
            SELECT CASE WHEN share.id IS NULL THEN 'epoch'
                        ELSE GREATEST(share.created_at,
                                      (SELECT max(moved_at) FROM step AS below WHERE below.depth > step.depth))
                   END AS start
              FROM step JOIN directory.right_in_force AS granted USING (space, entry)
              LEFT JOIN directory.share USING (space, entry, subject)
             WHERE subject = ANY (?) AND granted.may_%s
             ORDER BY start LIMIT 1""";

    private VisibleHistory() {
    }

    /** Returns since when the caller has had a right to an entry without a break; {@link #ALL} if not by a share. */
    public static Instant start(Connection connection, Found found, Caller caller, Right right) throws SQLException {
        if (caller.isAdministrator() || found.path().isPublic()) {
            return ALL;
        }
        return Sql.first(connection, START.formatted(right.text()), row -> Instants.instant(row, 1),
                connection.createArrayOf("bigint", found.entries().toArray()), found.space(),
                caller.withoutLimit().subjects(connection)).orElse(NONE);
    }
}
