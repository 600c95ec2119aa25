package apidrive.directory.people.provider;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;

/**
 * Pauses the credentials of people who have not signed in for too long, and resumes them. That time is measured in the
 * provider's uptime, so an outage pauses nobody. The calling method owns the transaction.
 */
final class Pauses {
    private static final String OVERDUE = """
            SELECT account FROM directory.provider_link JOIN directory.provider USING (kind)
             WHERE account IS NOT NULL AND uptime - signed_in_uptime >= pause_days * interval '1 day'""";
    private static final String PAUSE = """
            UPDATE directory.account SET is_paused = true WHERE NOT is_paused AND account IN (%s)
            RETURNING name""".formatted(OVERDUE);
    private static final String RESUME = """
            UPDATE directory.account SET is_paused = false WHERE is_paused AND account NOT IN (%s)"""
            .formatted(OVERDUE);
    private static final String RESTART = """
            WITH resumed AS (UPDATE directory.account SET is_paused = false WHERE account = ? AND is_paused)
            UPDATE directory.provider_link AS link SET signed_in_uptime = uptime FROM directory.provider
             WHERE provider.kind = link.kind AND account = ?""";

    private Pauses() {
    }

    /** Pauses the accounts that are overdue. */
    static void pause(Connection connection, Audit.Actor actor) throws SQLException {
        for (String name : Sql.rows(connection, PAUSE, row -> row.getString(1))) {
            Audit.recordSuccess(connection, actor, "pause-account", name);
        }
    }

    /** Resumes the accounts that are no longer overdue, after a change of the rule or of a link. */
    static void resume(Connection connection) throws SQLException {
        Sql.run(connection, RESUME);
    }

    /** Resumes one account, and gives it the whole time again. */
    static void restart(Connection connection, UUID account) throws SQLException {
        Sql.run(connection, RESTART, account, account);
    }
}
