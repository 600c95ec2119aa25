package apidrive.directory.people.account;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;

/**
 * What the list of people shows beyond an {@link Account}. Reading it scans no space.
 *
 * @param used       the bytes that count against the quota, also without one
 * @param signedInAt the last sign-in, or the last use of a session, device or key; empty if there was none in a year
 * @param managers   the names of a group's managers, sorted
 * @param viewers    the names of a group's viewers, sorted
 * @param provider   the name of an identity provider that signs the account in; of two, that of LDAP
 * @param isPaused   whether its credentials are refused until it signs in there again
 * @param lockedAt   when it was locked; empty unless it still is
 */
public record AccountFacts(long used, Optional<Long> quota, Optional<Instant> signedInAt, List<String> managers,
        List<String> viewers, Optional<String> provider, boolean isPaused, Optional<Instant> lockedAt) {
    /** For an account that has been deleted meanwhile. */
    private static final AccountFacts NONE = new AccountFacts(0, Optional.empty(), Optional.empty(), List.of(),
            List.of(), Optional.empty(), false, Optional.empty());
    private static final int BATCH = 200;  // accounts in a statement
    private static final String WITH_ROLE = """
            ARRAY(SELECT name FROM directory.membership JOIN directory.account ON account = member
                   WHERE group_id = me.account AND role = '%1$s' ORDER BY name) AS %1$ss""";
    private static final String FIND = """
            SELECT account, quota, directory.used_bytes(own.space, account),
                   GREATEST((SELECT max((SELECT max(at) FROM directory.audit
                                          WHERE actor = known COLLATE "default" AND at >= me.created_at
                                            AND COALESCE(account, me.account) = me.account AND NOT is_group
                                            AND action IN ('sign-in', 'set-password') AND outcome = '%s'))
                               FROM unnest(me.name || ARRAY(
                                    SELECT name FROM directory.former_name WHERE account = me.account)) AS known),
                            (SELECT max(used_at) FROM directory.session WHERE account = me.account),
                            (SELECT max(used_at) FROM directory.credential WHERE account = me.account)),
                   %s, %s, is_paused, locked_at,
                   (SELECT provider.name
                      FROM directory.provider_link JOIN directory.provider USING (kind, issuer)
                     WHERE account = me.account AND NOT is_off ORDER BY kind LIMIT 1) AS provider
              FROM directory.account AS me JOIN directory.space AS own USING (account) WHERE account = ANY (?)"""
            .formatted(Audit.DONE, WITH_ROLE.formatted("manager"), WITH_ROLE.formatted("viewer"));

    /** Returns each account with its facts, in the same order. Reads them in batches. */
    static Stream<Map.Entry<Account, AccountFacts>> of(Database database, Stream<Account> accounts) {
        return Streams.stream(Iterators.partition(accounts.iterator(), BATCH)).flatMap(batch -> {
            Map<UUID, AccountFacts> found = new HashMap<>();
            database.run(connection -> Sql.each(connection, FIND,
                    row -> found.put(row.getObject(1, UUID.class), read(row)),
                    Sql.array(connection, "uuid", batch, Account::id)));
            return batch.stream().map(account -> Map.entry(account, found.getOrDefault(account.id(), NONE)));
        });
    }

    private static AccountFacts read(ResultSet row) throws SQLException {
        return new AccountFacts(row.getLong(3), Optional.ofNullable(row.getObject(2, Long.class)),
                Instants.nullable(row, 4), Sql.list(row, "managers", String.class),
                Sql.list(row, "viewers", String.class), Optional.ofNullable(row.getString("provider")),
                row.getBoolean("is_paused"), Instants.nullable(row, "locked_at"));
    }
}
