package apidrive.access;

import java.time.Instant;
import java.util.List;
import java.util.OptionalLong;

import apidrive.sql.Database;
import apidrive.sql.Sql;

/** Who stored how much in a period of the quota, as the database knows it a few seconds later. */
public final class UsageReport {
    private static final String LARGEST = """
            SELECT client::text, COALESCE(usage.chunks, 0), own.client IS NOT NULL, own.chunks
              FROM (SELECT client, chunks, row_number() OVER (ORDER BY chunks DESC, client) AS place
                      FROM apidrive.client_usage WHERE period_start = ?) AS usage
                   FULL JOIN apidrive.client_limit AS own USING (client)
             WHERE usage.place <= ? OR own.client IS NOT NULL
             ORDER BY 2 DESC, client""";

    /**
     * An address.
     *
     * @param chunks   stored in the period
     * @param hasOwn   whether an administrator set a limit for it
     * @param ownLimit that limit; empty for none at all, and where there is none of its own
     */
    public record Consumer(String client, long chunks, boolean hasOwn, OptionalLong ownLimit) {
    }

    private final Database database;

    public UsageReport(Database database) {
        this.database = database;
    }

    /** The {@code most} largest of the period that began then, and all that have a limit of their own. */
    public List<Consumer> largest(Instant periodStart, int most) {
        return database.autocommit(connection -> Sql.rows(connection, LARGEST, row -> {
            Long own = row.getObject(4, Long.class);
            return new Consumer(row.getString(1), row.getLong(2), row.getBoolean(3),
                    own == null ? OptionalLong.empty() : OptionalLong.of(own));
        }, periodStart, most));
    }
}
