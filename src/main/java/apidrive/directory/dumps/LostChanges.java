package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

import apidrive.common.name.Printable;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.common.text.Formats;

/**
 * The changes that a restore undoes, according to the history of files and the audit log of the present directory.
 *
 * @param files       the number of changes of files, folders and shares
 * @param audited     the number of changes in the audit log
 * @param revocations the changes that may have taken a right away, oldest first, one line each
 */
public record LostChanges(long files, long audited, List<String> revocations) {
    private static final String FILES = "SELECT count(*) FROM directory.change WHERE at >= ? AND action <> 'read'";
    private static final String AUDITED = """
            SELECT count(*) FROM directory.audit
             WHERE at >= ? AND outcome = 'done' AND action NOT IN ('sign-in', 'sign-out', 'run-job')""";
    /** A share can replace one with more rights, and a new password revokes the old one. */
    private static final String REVOCATIONS = """
            SELECT at, action, name || ': ' || path || ' → ' || detail
              FROM directory.change JOIN directory.space USING (space)
             WHERE at >= ? AND action IN ('share', 'unshare')
             UNION ALL
            SELECT at, action, subject FROM directory.audit
             WHERE at >= ? AND outcome = 'done'
               AND action ~ '^(revoke|remove|delete|change|block|set-password|lock-)'
             ORDER BY at""";

    public static LostChanges since(Database directory, Instant dump) {
        return directory.inTransaction(connection ->
                TimeLimit.extend(connection, Dump.MAX_STATEMENT, same -> read(same, dump)));
    }

    private static LostChanges read(Connection connection, Instant dump) throws SQLException {
        return new LostChanges(Sql.first(connection, FILES, row -> row.getLong(1), dump).orElseThrow(),
                Sql.first(connection, AUDITED, row -> row.getLong(1), dump).orElseThrow(),
                Sql.rows(connection, REVOCATIONS, row -> Formats.utc(Instants.instant(row, 1)) + " "
                        + row.getString(2) + " " + Printable.of(row.getString(3)), dump, dump));
    }
}
