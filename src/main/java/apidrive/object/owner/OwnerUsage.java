package apidrive.object.owner;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.chunk.postgres.LeaseOwnerTable;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/** What each owner has stored in the directory: the rows of {@code owner_usage}, which triggers write. Thread-safe. */
public final class OwnerUsage {
    private static final int MAX_ADDRESSES = 10_000;  // in one answer, the largest first
    private static final int LOCK_CLASS = 0x6f776e72;  // any number that no other advisory lock uses

    private static final String LOCK = "SELECT pg_advisory_xact_lock(?, hashtext(?))";
    /**
     * xmin finds the rows that the triggers have added in this transaction. A deleted account has a quota of 0,
     * because its uploads may still be running.
     */
    private static final String BALANCE = """
            SELECT COALESCE(sum(cost), 0) + COALESCE((SELECT used FROM directory.space WHERE account = ?::uuid), 0),
                   (SELECT CASE count(*) WHEN 0 THEN 0 ELSE min(quota) END FROM directory.space
                     WHERE account = ?::uuid),
                   (SELECT sum(cost) FROM directory.owner_usage WHERE owner = 'strangers' AND ?),
                   sum(row_bytes), sum(cost) FILTER (WHERE xmin = pg_current_xact_id_if_assigned()::xid) > 0
              FROM directory.owner_usage WHERE owner = ?""";
    private static final String ADD_LOG = "INSERT INTO directory.owner_usage VALUES (?, current_date, 0, ?, 0, 0)";
    private static final String STRANGERS = """
            SELECT owner, sum(cost), sum(bytes), sum(files) FROM directory.owner_usage
             WHERE owner LIKE 'address %' OR owner = 'strangers'
             GROUP BY owner HAVING sum(cost) > 0 ORDER BY 2 DESC LIMIT ?""";
    private static final String DELETED_ACCOUNTS = """
            SELECT owner, sum(cost), sum(bytes), sum(files)
              FROM (SELECT owner, cost, bytes, files FROM directory.owner_usage WHERE owner LIKE 'account %'
                     UNION ALL SELECT owner, 0, 0, 0 FROM directory.leased_chunks) AS stored
             WHERE NOT EXISTS (SELECT FROM directory.account WHERE 'account ' || account = owner)
             GROUP BY owner ORDER BY 2 DESC LIMIT ?""";
    private static final String ACCOUNT = "SELECT FROM directory.account WHERE account = ?";
    private static final String TRY_LOCK = "SELECT pg_try_advisory_xact_lock(?, 0)";
    private static final String MERGE = """
            WITH merged AS (
                DELETE FROM directory.owner_usage
                 WHERE owner IN (SELECT owner FROM directory.owner_usage
                                  GROUP BY owner, day HAVING count(*) > 1 OR day < current_date - 1)
                RETURNING *)
            INSERT INTO directory.owner_usage
            SELECT owner, day, sum(cost), sum(row_bytes), sum(bytes), sum(files) FROM merged
             WHERE day IS NULL OR day >= current_date - 1 GROUP BY owner, day HAVING sum(row_bytes) <> 0""";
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
     * @param rowBytes the size of its rows in the directory, and of those that it has lately added to the log
     * @param hasGrown whether this transaction has raised {@code used}
     */
    record Balance(long used, Optional<Long> quota, long ofAll, long rowBytes, boolean hasGrown) {
    }

    /** The bytes that count against a limit, the size of the data, and the number of files, objects and uploads. */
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
        return database.first(ACCOUNT, row -> true, account).isEmpty();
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
        UUID account = owner.account().orElse(null);
        return Sql.first(connection, BALANCE, row -> new Balance(row.getLong(1),
                Optional.ofNullable(row.getObject(2, Long.class)), row.getLong(3), row.getLong(4), row.getBoolean(5)),
                account, account, owner.isStranger(), owner.id()).orElseThrow();
    }

    /** Waits until no other transaction has this lock for the owner. */
    public static void lock(Connection connection, Owner owner) throws SQLException {
        Sql.rows(connection, LOCK, row -> row, LOCK_CLASS, owner.id());
    }

    /** Counts rows of the log until the end of tomorrow. */
    static void addLog(Connection connection, Owner owner, long bytes) throws SQLException {
        Sql.run(connection, ADD_LOG, owner.id(), bytes);
    }

    /** Merges the rows of each owner, and saves the chunks of accounts, unless another node is doing so. */
    void merge(Map<String, LeaseOwnerTable.Count> leases) {
        String[] accounts = leases.keySet().stream().filter(id -> Owner.of(id).account().isPresent())
                .toArray(String[]::new);
        database.run(connection -> {
            if (Sql.first(connection, TRY_LOCK, row -> row.getBoolean(1), LOCK_CLASS).orElseThrow()) {
                Sql.run(connection, MERGE);
                Sql.run(connection, DELETE_LEASES, (Object) accounts);
                Sql.run(connection, SAVE_LEASES, accounts,
                        Stream.of(accounts).map(id -> leases.get(id).chunks()).toArray(Long[]::new));
            }
        });
    }
}
