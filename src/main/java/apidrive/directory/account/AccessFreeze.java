package apidrive.directory.account;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;

/**
 * Refuses the sessions and credentials of an account, on all nodes, while a transaction takes its access away. An
 * intruder can make that transaction take minutes, and would otherwise go on working until it commits.
 *
 * <p>The transaction holds an advisory lock, which each authentication tries to share. Committing the end of the
 * credentials first was rejected: a crash would leave half a reset, whereas a lock ends with its transaction.
 */
final class AccessFreeze {
    private static final int LOCK_CLASS = 0x66727a6e;  // any number that no other advisory lock uses
    private static final int ALL_ADMINISTRATORS = 0;
    /** With more, one lock freezes all administrators. PostgreSQL reserves 64 locks for each connection by default. */
    private static final int MAX_APPOINTEES = 32;
    private static final Duration RETRY = Duration.ofSeconds(1);

    private static final String LOCK = "SELECT pg_advisory_xact_lock(?, ?)";
    private static final String LOCK_ACCOUNT =
            "SELECT pg_advisory_xact_lock(?, uuid_hash(account)) FROM directory.account WHERE name = ?";
    private static final String APPOINTEES = """
            SELECT uuid_hash(account) FROM directory.account
             WHERE is_administrator AND account IS DISTINCT FROM ?::uuid
               AND (? = ANY (sponsors) OR account IN (SELECT account FROM directory.exposure WHERE sponsor = ?))
             LIMIT ?""";

    private AccessFreeze() {
    }

    /** Freezes an account until the transaction ends. Does nothing for an unknown name. */
    static void ofAccount(Connection connection, String name) throws SQLException {
        Sql.run(connection, LOCK_ACCOUNT, LOCK_CLASS, Account.parseName(name).orElse(""));
    }

    /** Also freezes the administrators that the account has appointed or exposed, except {@code spared}. */
    static void withAppointees(Connection connection, String name, Optional<UUID> spared) throws SQLException {
        ofAccount(connection, name);
        String sponsor = Account.parseName(name).orElse("");
        List<Integer> keys = Sql.rows(connection, APPOINTEES, row -> row.getInt(1), spared.orElse(null), sponsor,
                sponsor, MAX_APPOINTEES + 1);
        for (int key : keys.size() > MAX_APPOINTEES ? List.of(ALL_ADMINISTRATORS) : keys) {
            Sql.run(connection, LOCK, LOCK_CLASS, key);
        }
    }

    /**
     * Returns the column that {@link #check} reads. Each account in the result takes a lock.
     *
     * @param account     SQL for the account that answers for the client; NULL for an operator, who is never frozen
     * @param administers SQL for whether the client acts as an administrator
     */
    static String column(String account, String administers) {
        return """
                (SELECT NOT pg_try_advisory_xact_lock_shared(%1$d, uuid_hash(responsible))
                        OR %3$s AND NOT pg_try_advisory_xact_lock_shared(%1$d, %4$d)
                   FROM (SELECT %2$s OFFSET 0) AS sender (responsible) WHERE responsible IS NOT NULL) AS is_frozen"""
                .formatted(LOCK_CLASS, account, administers, ALL_ADMINISTRATORS);
    }

    /** Returns the row. Throws BUSY if its client is frozen: not UNAUTHENTICATED, because the reset may fail. */
    static ResultSet check(ResultSet row) throws SQLException {
        if (row.getBoolean("is_frozen")) {
            throw BUSY.because("your access is paused while an account is reset or changed; try again", RETRY);
        }
        return row;
    }
}
