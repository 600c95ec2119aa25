package apidrive.directory.base.identity;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;

import apidrive.common.sql.Sql;

/**
 * Checks whether an authenticated client still has its access: its session or credential has not ended, its account is
 * enabled, and an administrator is still one. A client without a session or credential passes.
 */
public final class AccessCheck {
    /**
     * The condition that the row {@code credential} has not expired. A token or link of the drive administers only
     * while the account that created it does.
     */
    public static final String IS_IN_FORCE = """
            (credential.ends_at IS NULL OR credential.ends_at > now())
            AND (credential.account IS NOT NULL OR NOT credential.administers OR (
                 SELECT (maker.is_administrator AND NOT maker.is_disabled) IS TRUE
                   FROM directory.origin LEFT JOIN directory.account AS maker USING (account)
                  WHERE token = credential.id AND origin.account IS NOT NULL) IS NOT FALSE)""";
    private static final String HAS_ACCESS = """
            SELECT FROM (SELECT account, administers FROM directory.credential WHERE id = %%s AND %s
                          UNION ALL
                         SELECT account, true FROM directory.session WHERE id = %%s AND ends_at > now()) AS sent
              LEFT JOIN directory.account USING (account)
             WHERE account IS NOT DISTINCT FROM %%s AND is_disabled IS NOT TRUE
               AND (NOT %%s OR administers AND is_administrator IS NOT FALSE)""".formatted(IS_IN_FORCE);
    private static final String PASSES = HAS_ACCESS.formatted("?::uuid", "?::uuid", "?::uuid", "?");
    private static final String FAILING = """
            SELECT place FROM unnest(?::uuid[], ?::uuid[], ?::uuid[], ?::boolean[])
                   WITH ORDINALITY AS asked (token, session, account, administers, place)
             WHERE COALESCE(token, session) IS NOT NULL AND NOT EXISTS (%s)"""
            .formatted(HAS_ACCESS.formatted("asked.token", "asked.session", "asked.account", "asked.administers"));

    private AccessCheck() {
    }

    static boolean passes(Connection connection, Identity client) throws SQLException {
        return client.session().isEmpty() && client.token().isEmpty() || Sql.exists(connection, PASSES,
                client.token().orElse(null), client.session().orElse(null), client.account().orElse(null),
                client.isAdministrator());
    }

    /** Returns the clients that have lost their access, with one statement. */
    public static Set<Identity> failing(Connection connection, List<Identity> clients) throws SQLException {
        return Set.copyOf(Sql.rows(connection, FAILING, row -> clients.get(row.getInt(1) - 1),
                Sql.array(connection, "uuid", clients, client -> client.token().orElse(null)),
                Sql.array(connection, "uuid", clients, client -> client.session().orElse(null)),
                Sql.array(connection, "uuid", clients, client -> client.account().orElse(null)),
                Sql.array(connection, "boolean", clients, Identity::isAdministrator)));
    }
}
