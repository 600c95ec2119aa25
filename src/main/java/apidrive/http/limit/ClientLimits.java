package apidrive.http.limit;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * The number of chunks that each address may store per period: an administrator's override, or else the default.
 * {@link #refresh} reads the overrides from the database, so they apply to all WARs. Thread-safe.
 */
public final class ClientLimits {
    private static final int MAX_OVERRIDES = 100_000;

    private static final String SELECT = "SELECT client::text, chunks FROM apidrive.client_limit LIMIT ?";
    private static final String SET = """
            INSERT INTO apidrive.client_limit (client, chunks) VALUES (?::cidr, ?)
                ON CONFLICT (client) DO UPDATE SET chunks = excluded.chunks, set_at = now()""";
    private static final String DELETE = "DELETE FROM apidrive.client_limit WHERE client = ?::cidr";

    private final Database database;
    private final OptionalLong defaultLimit;
    private volatile Map<String, OptionalLong> overrides = Map.of();

    /** {@code defaultLimit} is 0 for no limit. */
    public ClientLimits(Database database, long defaultLimit) {
        this.database = database;
        this.defaultLimit = defaultLimit == 0 ? OptionalLong.empty() : OptionalLong.of(defaultLimit);
    }

    /** Returns the chunks that the client may store per period, 0 or more; empty if it has no limit. */
    public OptionalLong of(String client) {
        return overrides.getOrDefault(client, defaultLimit);
    }

    /** Whether an administrator has given the client no limit. This also frees it from the share of strangers. */
    public boolean isLifted(String client) {
        return OptionalLong.empty().equals(overrides.get(client));
    }

    /** Returns the limit of addresses without an override. */
    public OptionalLong defaultLimit() {
        return defaultLimit;
    }

    /** Sets an override in the caller's transaction. Empty {@code chunks} means no limit. */
    public void set(Connection connection, String client, OptionalLong chunks) throws SQLException {
        Sql.run(connection, SET, client, chunks.isPresent() ? chunks.getAsLong() : null);
    }

    /** Removes the client's override; returns whether it had one. */
    public boolean clear(Connection connection, String client) throws SQLException {
        return Sql.run(connection, DELETE, client) == 1;
    }

    /** Reloads the overrides, including those set through other WARs. */
    public void refresh() {
        overrides = database.autocommit(connection -> {
            Map<String, OptionalLong> limits = new HashMap<>();
            Sql.each(connection, SELECT, row -> {
                Long chunks = row.getObject(2, Long.class);
                limits.put(ClientAddresses.canonical(row.getString(1)).orElseThrow(),
                        chunks == null ? OptionalLong.empty() : OptionalLong.of(chunks));
            }, MAX_OVERRIDES);
            return limits;
        });
    }
}
