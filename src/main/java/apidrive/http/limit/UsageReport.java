package apidrive.http.limit;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

import apidrive.common.sql.Database;

/** Reports how many chunks each client stored in a period. The numbers lag by a few seconds. */
public final class UsageReport {
    private static final String LARGEST = """
            SELECT client::text, COALESCE(usage.chunks, 0), own.client IS NOT NULL, own.chunks
              FROM (SELECT client, chunks, row_number() OVER (ORDER BY chunks DESC, client) AS place
                      FROM apidrive.client_usage WHERE period_start = ?) AS usage
                   FULL JOIN apidrive.client_limit AS own USING (client)
             WHERE usage.place <= ? OR own.client IS NOT NULL
             ORDER BY 2 DESC, client""";

    /**
     * The usage of one address.
     *
     * @param chunks   stored in the period
     * @param hasOwn   whether an administrator set a limit for it
     * @param ownLimit that limit; empty if it is unlimited or not set
     */
    public record Consumer(String client, long chunks, boolean hasOwn, OptionalLong ownLimit) {
    }

    private final Database database;

    public UsageReport(Database database) {
        this.database = database;
    }

    /** Returns the top {@code limit} clients of the period, and all clients that have their own limit. */
    public List<Consumer> largest(Instant periodStart, int limit) {
        return database.rows(LARGEST, row -> {
            Long own = row.getObject(4, Long.class);
            return new Consumer(row.getString(1), row.getLong(2), row.getBoolean(3),
                    own == null ? OptionalLong.empty() : OptionalLong.of(own));
        }, periodStart, limit);
    }
}
