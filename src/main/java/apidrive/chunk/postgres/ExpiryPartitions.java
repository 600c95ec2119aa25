package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.chunk.Lease;
import apidrive.sql.Database;
import apidrive.sql.Instants;
import apidrive.sql.Sql;
import apidrive.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of {@code chunk_data}. An expiry partition has the bytes of chunks whose lease ends within it, and is dropped as
 * a whole. The bytes of pinned chunks are in a partition that is never dropped. The list of expiry partitions is cached, and read
 * again if an expiry partition is missing in it.
 */
final class ExpiryPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryPartitions.class);
    /** Number of the partition for pinned chunks. */
    static final int PINNED = 0;
    private static final int EXPIRY_PARTITIONS_A_LIFETIME = 30;  // a month of days
    private static final int AHEAD = 2;  // expiry partitions made before they are needed

    private static final String LIST = "SELECT expiry_partition, starts_at, ends_at FROM apidrive.expiry_partition ORDER BY starts_at";
    /** Creating a partition locks chunk_data: while it waits, other transactions that insert must wait behind it. */
    private static final String SHORT_LOCKS = "SET LOCAL lock_timeout = '1s'";
    private static final String OPEN = "SELECT apidrive.create_expiry_partition(?, ?)";

    /** A partition: the bytes of leases that end in [{@code starts}, {@code ends}). */
    record ExpiryPartition(int number, Instant starts, Instant ends) {
        boolean holds(Instant leasedUntil) {
            return !leasedUntil.isBefore(starts) && leasedUntil.isBefore(ends);
        }
    }

    private final Database database;
    private final Lease lease;
    private volatile List<ExpiryPartition> known = List.of();

    ExpiryPartitions(Database database, Lease lease) {
        this.database = database;
        this.lease = lease;
    }

    /** Returns the name of the table with the bytes of an expiry partition. */
    static String table(int expiryPartition) {
        return "apidrive.chunk_data_" + expiryPartition;
    }

    /** Returns the length of new expiry partitions. */
    Duration length() {
        return lease.lifetime().dividedBy(EXPIRY_PARTITIONS_A_LIFETIME);
    }

    /** Returns the expiry partition for a lease that ends at this time; empty if there is none. */
    Optional<ExpiryPartition> at(Instant leasedUntil) {
        Optional<ExpiryPartition> found = find(leasedUntil);
        return found.isPresent() ? found : find(leasedUntil, refreshed());
    }

    /** Returns the expiry partitions that ended at or before {@code now}, the oldest first. */
    List<ExpiryPartition> due(Instant now) {
        return refreshed().stream().filter(expiryPartition -> !expiryPartition.ends().isAfter(now)).toList();
    }

    /**
     * Creates expiry partitions for leases that begin soon after {@code now}. If a transaction such as a dump uses the table, it
     * creates none; a later call does, and the existing ones last until then.
     */
    void openAhead(Instant now) {
        Instant wanted = now.plus(lease.lifetime()).plus(length().multipliedBy(AHEAD));
        List<ExpiryPartition> expiryPartitions = refreshed();
        try {
            for (Instant from = covered(expiryPartitions, now); from.isBefore(wanted); from = covered(expiryPartitions, now)) {
                open(from, before(expiryPartitions, from, from.plus(length())));
                expiryPartitions = refreshed();
            }
        } catch (SqlFailure failure) {
            if (!failure.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
                throw failure;
            }
            LOG.info("postponed creating expiry_partitions: chunk_data is locked created_until={}", covered(expiryPartitions, now));
        }
    }

    /** Returns the expiry partition like {@link #at}, but only from the cached list. */
    Optional<ExpiryPartition> find(Instant leasedUntil) {
        return find(leasedUntil, known);
    }

    private static Optional<ExpiryPartition> find(Instant leasedUntil, List<ExpiryPartition> expiryPartitions) {
        return expiryPartitions.stream().filter(expiryPartition -> expiryPartition.holds(leasedUntil)).findFirst();
    }

    /**
     * Returns the time until which there are expiry partitions without a gap; the start of the current expiry partition if it does not exist.
     * Gaps before now do not count: an expiry partition there would be due at once, and be dropped and created again for ever.
     */
    private Instant covered(List<ExpiryPartition> expiryPartitions, Instant now) {
        long length = length().toMillis();
        Instant covered = Instant.ofEpochMilli(Math.floorDiv(now.toEpochMilli(), length) * length);
        for (ExpiryPartition expiryPartition : expiryPartitions) {
            boolean adjoins = !expiryPartition.starts().isAfter(covered) || !expiryPartition.starts().isAfter(now);
            if (adjoins && expiryPartition.ends().isAfter(covered)) {
                covered = expiryPartition.ends();
            }
        }
        return covered;
    }

    /**
     * Returns {@code until}, or the start of the first expiry partition between {@code from} and it, which was created when expiry partitions
     * had another length.
     */
    private static Instant before(List<ExpiryPartition> expiryPartitions, Instant from, Instant until) {
        return expiryPartitions.stream().map(ExpiryPartition::starts).filter(starts -> starts.isAfter(from) && starts.isBefore(until))
                .min(Instant::compareTo).orElse(until);
    }

    private void open(Instant starts, Instant ends) {
        database.inTransaction(connection -> {
            Sql.run(connection, SHORT_LOCKS);
            return Sql.run(connection, OPEN, starts, ends);
        });
    }

    private List<ExpiryPartition> refreshed() {
        List<ExpiryPartition> fresh = database.autocommit(connection -> Sql.rows(connection, LIST,
                row -> new ExpiryPartition(row.getInt(1), Instants.instant(row, 2), Instants.instant(row, 3))));
        known = fresh;
        return fresh;
    }
}
