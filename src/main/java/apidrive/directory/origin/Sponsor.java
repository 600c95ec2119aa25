package apidrive.directory.origin;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.account.Account;

/**
 * An administrator who has appointed others. They remember its name, so deleting it hides none of them.
 *
 * @param account empty if it has been deleted
 */
public record Sponsor(String name, Optional<UUID> account) {
    /** Precedes the name in the exposure that records a takeover, so that the rules for providers skip it. */
    public static final String RESET_PREFIX = "reset by ";

    private static final String IS_REMEMBERED = """
            SELECT FROM (SELECT ?::text) AS given (wanted)
             WHERE EXISTS (SELECT FROM directory.account WHERE wanted = ANY (sponsors))
                OR EXISTS (SELECT FROM directory.provider WHERE wanted = ANY (sponsors))
                OR EXISTS (SELECT FROM directory.exposure WHERE sponsor IN (wanted, '%s' || wanted))"""
            .formatted(RESET_PREFIX);

    public static Sponsor of(Account account) {
        return new Sponsor(account.name(), Optional.of(account.id()));
    }

    /** Returns the deleted account with this name in lower case, if any account or provider came through it. */
    public static Optional<Sponsor> findDeleted(Connection connection, String name) throws SQLException {
        return Sql.first(connection, IS_REMEMBERED, row -> new Sponsor(name, Optional.empty()), name);
    }
}
