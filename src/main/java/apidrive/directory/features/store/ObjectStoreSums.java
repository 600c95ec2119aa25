package apidrive.directory.features.store;

import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * How many bytes the private spaces have in the object store, and how many they should have. Reads only the sums of
 * the ledger, never files. Thread-safe.
 */
public record ObjectStoreSums(Database database) {
    /** The spaces that one statement reads. */
    public static final int PAGE = 100;

    /** A file of 1 MiB or more has a size of over 20 binary digits. A layout that a client has fixed stays. */
    private static final String AFTER = """
            SELECT space, has_policy, COALESCE(stored, 0),
                   CASE WHEN NOT has_policy AND EXISTS (%s) THEN COALESCE(large, 0) - COALESCE(fixed, 0) ELSE 0 END
              FROM (SELECT space, EXISTS (SELECT FROM directory.storage_policy WHERE space = private.space)
                      FROM directory.space AS private WHERE space > ? AND account IS NOT NULL
                     ORDER BY space LIMIT ?) AS page (space, has_policy),
                   LATERAL (SELECT sum(bytes) FILTER (WHERE category = 'object' AND size_bits > 20) AS large,
                                   sum(bytes) FILTER (WHERE category LIKE 'fixed %%' AND size_bits > 20) AS fixed,
                                   sum(bytes) FILTER (WHERE category = 'moved object_store 1 0') AS stored
                              FROM directory.details('space ' || space)) AS sums
             ORDER BY space""".formatted(StoreRows.OBJECT_STORE_IN_USE);

    /** The bytes of one space: those that are in the object store, and those that its policy wants there. */
    public record OfSpace(int space, boolean hasOwnPolicy, long storedBytes, long wantedBytes) {
    }

    /**
     * The sums of all private spaces.
     *
     * @param storedBytes   the size of the files and earlier versions in the object store
     * @param incomingBytes the size of those that have yet to move there
     * @param outgoingBytes the size of those that have yet to leave it
     * @param ownPolicies   the number of spaces whose owners have chosen another place
     */
    public record Total(long storedBytes, long incomingBytes, long outgoingBytes, long ownPolicies) {
        Total plus(OfSpace space) {
            long lacking = space.wantedBytes() - space.storedBytes();
            return new Total(storedBytes + space.storedBytes(), incomingBytes + Math.max(0, lacking),
                    outgoingBytes + Math.max(0, -lacking), ownPolicies + (space.hasOwnPolicy() ? 1 : 0));
        }
    }

    /** Returns up to {@link #PAGE} spaces whose numbers follow this one, in order. */
    public List<OfSpace> after(int space) {
        return database.inTransactionByIndex(connection -> Sql.rows(connection, AFTER,
                row -> new OfSpace(row.getInt(1), row.getBoolean(2), row.getLong(3), row.getLong(4)), space, PAGE));
    }

    /** Reads all spaces, page by page. */
    public Total total() {
        Total total = new Total(0, 0, 0, 0);
        for (List<OfSpace> page = after(0); !page.isEmpty(); page = after(page.getLast().space())) {
            for (OfSpace space : page) {
                total = total.plus(space);
            }
        }
        return total;
    }
}
