package apidrive.object.owner;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.chunk.Slots;
import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** Reads from the directory's ledger what each owner has stored outside private spaces. Thread-safe. */
public final class OwnerUsage {
    /** An SQL expression that waits for the transactions of a payer with a limit; the placeholder is its id. */
    public static final String LOCK = "pg_advisory_xact_lock(x'6f776e72'::integer, hashtext(%s))";

    private static final int MAX_ADDRESSES = 10_000;  // in one answer, the largest first
    /** The share of strangers is a part of the slots, so a file also counts the rows of its root and last leaf. */
    private static final long STRANGERS_FILE_BYTES = 2 * Slots.room(0);

    /** An SQL expression for what a row of the ledger counts against the limit of its payer, in bytes. */
    private static final String USED = "current_bytes + unfinished_bytes + CASE WHEN starts_with(payer, 'account ') "
            + "THEN 0 ELSE files * " + STRANGERS_FILE_BYTES + " END";
    private static final String LOCK_IF_LIMITED = """
            SELECT %s WHERE NOT EXISTS (SELECT FROM directory.space WHERE account = ?::uuid AND quota IS NULL)"""
            .formatted(LOCK.formatted("?"));
    /** A deleted account has a quota of 0, because its uploads may still be running. */
    private static final String BALANCE = """
            SELECT own.used + COALESCE((directory.balance('space ' || space)).current_bytes, 0),
                   CASE WHEN space IS NULL THEN 0 ELSE quota END, strangers.used, own.deleted_bytes,
                   strangers.deleted_bytes,
                   (SELECT current_bytes + unfinished_bytes > 0 OR files > 0 FROM directory.growth(owner))
              FROM (SELECT ?::text, ?::uuid) AS given (owner, account) LEFT JOIN directory.space USING (account),
                   LATERAL (SELECT %1$s AS used, deleted_bytes FROM directory.balance(owner)) AS own,
                   LATERAL (SELECT %1$s AS used, deleted_bytes
                              FROM directory.balance(CASE WHEN given.account IS NULL THEN 'strangers' END))
                           AS strangers""".formatted(USED);
    private static final String STORED = """
            SELECT payer, sum(%s), sum(current_bytes + unfinished_bytes), sum(files)
              FROM (SELECT payer, current_bytes, unfinished_bytes, files FROM directory.ledger
                     UNION ALL SELECT payer, current_bytes, unfinished_bytes, files FROM directory.ledger_difference
                     UNION ALL SELECT owner, 0, 0, 0 FROM directory.leased_chunks) AS counted
            """.formatted(USED);
    private static final String STRANGERS = STORED + """
             WHERE payer LIKE 'address %' OR payer = 'strangers'
             GROUP BY payer HAVING sum(files) > 0 ORDER BY 2 DESC LIMIT ?""";
    private static final String DELETED_ACCOUNTS = STORED + """
             WHERE payer LIKE 'account %' AND NOT EXISTS (SELECT FROM directory.account
                                                           WHERE 'account ' || account = payer)
             GROUP BY payer ORDER BY 2 DESC LIMIT ?""";
    private static final String ACCOUNT = "SELECT FROM directory.account WHERE account = ?";
    private static final String TRY_LOCK = "SELECT pg_try_advisory_xact_lock(x'6f776e72'::integer, 0)";
    private static final String DELETE_LEASES = "DELETE FROM directory.leased_chunks WHERE owner <> ALL (?)";
    private static final String SAVE_LEASES = """
            INSERT INTO directory.leased_chunks
            SELECT * FROM unnest(?::text[], ?::bigint[]) EXCEPT SELECT owner, chunks FROM directory.leased_chunks
                ON CONFLICT (owner) DO UPDATE SET chunks = excluded.chunks""";

    /**
     * What counts against the limits of one owner, without single chunks. All numbers are bytes.
     *
     * @param used     for an account with a quota, its space included
     * @param ofAll    what all strangers use; 0 for an account
     * @param deleted  what waits for the end of the restore window; {@code deletedOfAll} is that of all strangers
     * @param hasGrown whether this transaction has added bytes or files
     */
    record Balance(long used, Optional<Long> quota, long ofAll, long deleted, long deletedOfAll, boolean hasGrown) {
    }

    /** The bytes that count against a limit, the size of the data, and the number of files and folders. */
    public record Stored(long used, long bytes, long files) {
        public static final Stored NONE = new Stored(0, 0, 0);
    }

    private final Database database;

    /** {@code database} is the directory's database. */
    public OwnerUsage(Database database) {
        this.database = database;
    }

    /** Returns what the largest addresses have stored by their ids, and the sum for {@link Owner#STRANGERS}. */
    public Map<String, Stored> ofStrangers() {
        return stored(STRANGERS);
    }

    /** Returns what deleted accounts have left, by their ids; zeros for one that has left only single chunks. */
    public Map<String, Stored> ofDeletedAccounts() {
        return stored(DELETED_ACCOUNTS);
    }

    /** Whether no account or group has this id. */
    public boolean isDeleted(UUID account) {
        return database.first(ACCOUNT, _ -> true, account).isEmpty();
    }

    private Map<String, Stored> stored(String sql) {
        return database.rows(sql, row -> Map.entry(row.getString(1),
                new Stored(row.getLong(2), row.getLong(3), row.getLong(4))), MAX_ADDRESSES + 1).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Balance balance(Owner owner) {
        return database.autocommit(connection -> balance(connection, owner));
    }

    static Balance balance(Connection connection, Owner owner) throws SQLException {
        return Sql.first(connection, BALANCE, row -> new Balance(row.getLong(1),
                Optional.ofNullable(row.getObject(2, Long.class)), row.getLong(3), row.getLong(4), row.getLong(5),
                row.getBoolean(6)), owner.id(), owner.account().orElse(null)).orElseThrow();
    }

    /** Waits until no other transaction has the lock of the owner. An account without a quota needs none. */
    static void lock(Connection connection, Owner owner) throws SQLException {
        Sql.rows(connection, LOCK_IF_LIMITED, row -> row, owner.id(), owner.account().orElse(null));
    }

    /** Saves the single chunks of accounts, unless another node is doing so. */
    void saveLeases(Map<String, LeaseOwnerTable.Count> leases) {
        String[] accounts = leases.keySet().stream().filter(id -> Owner.of(id).account().isPresent())
                .toArray(String[]::new);
        database.run(connection -> {
            if (Sql.first(connection, TRY_LOCK, row -> row.getBoolean(1)).orElseThrow()) {
                Sql.run(connection, DELETE_LEASES, (Object) accounts);
                Sql.run(connection, SAVE_LEASES, accounts,
                        Stream.of(accounts).map(id -> leases.get(id).chunks()).toArray(Long[]::new));
            }
        });
    }
}
