package apidrive.directory.account;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.origin.Sponsor;

/** Records the acts of administrators that {@link Takeovers} reverses. The calling method owns the transaction. */
public final class TakeoverRecords {
    /** The values of {@code exposure.server} in these records. */
    static final String RESET = "reset";
    static final String ENABLED = "enabled";

    /**
     * Only a link that another administrator or an operator has received ends the suspicion. An intruder in the
     * account can get a mailed link or one for itself, which have no origin, or have its link kept in a review.
     */
    private static final String DELETE_EARLIER = """
            DELETE FROM directory.exposure WHERE account = ? AND server = 'reset' AND EXISTS (
                SELECT FROM directory.origin WHERE token = ? AND token_holder IS NOT DISTINCT FROM account)""";

    /**
     * Skips only the first password of a new account. An account is not new if it has been reset, has had any way to
     * sign in, or was invited again later: by then it may have groups and shares.
     */
    private static final String RECORD_PASSWORD = """
            INSERT INTO directory.exposure (account, sponsor, server)
            SELECT DISTINCT person.account, ? || unnest(giver.sponsors || giver.name), 'reset'
              FROM directory.account AS person, directory.account AS giver
             WHERE person.account = ? AND giver.account <> person.account
               AND (person.reset_at IS NOT NULL
                    OR person.created_at + interval '1 hour'
                       < (SELECT created_at FROM directory.credential WHERE id = ?)
                    OR EXISTS (SELECT FROM directory.credential WHERE account = person.account AND kind <> 'link')
                    OR EXISTS (SELECT FROM directory.provider_link WHERE account = person.account)
                    OR EXISTS (SELECT FROM directory.exposure WHERE account = person.account)
                    OR EXISTS (SELECT FROM directory.origin WHERE account = person.account AND kind <> 'email'))
               AND giver.account IN (
                   SELECT unnest(ARRAY[account, token_holder]) FROM directory.origin WHERE token = ?
                    UNION ALL
                   SELECT account FROM directory.origin WHERE ? AND kind = 'email' AND target = ?)
                ON CONFLICT (account, sponsor, server) DO UPDATE SET since = now()""";

    private static final String RECORD_ACT = """
            INSERT INTO directory.exposure (account, sponsor, server)
            SELECT DISTINCT ?::uuid, ? || unnest(names), ? FROM (
                   SELECT account, sponsors || name FROM directory.account
                    UNION ALL
                   SELECT id, sponsors FROM directory.provider) AS actor (id, names)
             WHERE id = ?::uuid
                ON CONFLICT (account, sponsor, server) DO UPDATE SET since = now()""";

    private TakeoverRecords() {
    }

    /** Records who could have got the link with which a locked account sets its password. Call it before its use. */
    static void addPassword(Connection connection, Account account, Credential link) throws SQLException {
        Sql.run(connection, DELETE_EARLIER, account.id(), link.id());
        Sql.run(connection, RECORD_PASSWORD, Sponsor.RESET_PREFIX, account.id(), link.id(), link.id(),
                link.isMailed(), account.id());
    }

    /**
     * Records that an administrator has changed how an existing account signs in. That counts as a reset, even if the
     * change is undone. {@code sponsor} is empty if no account answers for it.
     */
    public static void addChangedSignIn(Connection connection, UUID account, Optional<UUID> sponsor)
            throws SQLException {
        Sql.run(connection, RECORD_ACT, account, Sponsor.RESET_PREFIX, RESET, sponsor.orElse(null));
    }

    /** Records that an account was enabled again. {@code actor} is the id of an account or of an identity provider. */
    public static void addEnabled(Connection connection, UUID account, Optional<UUID> actor) throws SQLException {
        Sql.run(connection, RECORD_ACT, account, Sponsor.RESET_PREFIX, ENABLED, actor.orElse(null));
    }
}
