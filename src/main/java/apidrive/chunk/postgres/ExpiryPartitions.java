package apidrive.chunk.postgres;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.chunk.Lease;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions of {@code chunk_data}. An expiry partition has the bytes of chunks whose lease ends within it, and is
 * dropped as a whole. The bytes of pinned chunks are in {@link TableParts}, which are never dropped, and whose
 * numbers are negated here. The list of expiry partitions is cached, and reloaded after a miss.
 */
final class ExpiryPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryPartitions.class);
    static final String FIRST_PINNED_TABLE = "chunk_data_0";
    private static final int PARTITIONS_PER_LIFETIME = 30;  // one per day with a 30-day lease
    private static final int AHEAD = 2;  // expiry partitions made before they are needed

    private static final String LIST =
            "SELECT expiry_partition, starts_at, ends_at FROM apidrive.expiry_partition ORDER BY starts_at";
    /** Creating a partition locks chunk_data, and inserts queue up behind it while it waits for that lock. */
    static final String SHORT_LOCK_TIMEOUT = "SET LOCAL lock_timeout = '1s'";
    private static final String CREATE = "SELECT apidrive.create_expiry_partition(?, ?)";

    /** A partition: the bytes of leases that end in [{@code starts}, {@code ends}). */
    record Partition(int number, Instant starts, Instant ends) {
        boolean contains(Instant leasedUntil) {
            return !leasedUntil.isBefore(starts) && leasedUntil.isBefore(ends);
        }
    }

    private final Database database;
    private final Lease lease;
    private final TableParts pinnedParts;
    private volatile List<Partition> cached = List.of();

    ExpiryPartitions(Database database, Lease lease, TableParts pinnedParts) {
        this.database = database;
        this.lease = lease;
        this.pinnedParts = pinnedParts;
    }

    /** Returns the name of the table with the bytes of a partition. */
    static String table(int partition) {
        return isForPinned(partition) ? TableParts.table(FIRST_PINNED_TABLE, -partition)
                : "apidrive.chunk_data_" + partition;
    }

    static boolean isForPinned(int partition) {
        return partition <= 0;
    }

    /** Returns the number of the partition for new bytes of pinned chunks. */
    int forPinned() {
        return -pinnedParts.current();
    }

    /** Returns the time span that a new expiry partition covers. */
    Duration length() {
        return lease.lifetime().dividedBy(PARTITIONS_PER_LIFETIME);
    }

    /** Returns the expiry partition for a lease that ends at this time; empty if there is none. */
    Optional<Partition> at(Instant leasedUntil) {
        Optional<Partition> found = find(leasedUntil);
        return found.isPresent() ? found : find(leasedUntil, reload());
    }

    /** Returns the expiry partitions that ended at or before {@code now}, the oldest first. */
    List<Partition> expired(Instant now) {
        return reload().stream().filter(partition -> !partition.ends().isAfter(now)).toList();
    }

    /**
     * Creates expiry partitions for leases that begin soon after {@code now}. If the table is locked, for example by a
     * dump, this is left to a later call; the existing partitions suffice until then.
     */
    void createAhead(Instant now) {
        Instant wanted = now.plus(lease.lifetime()).plus(length().multipliedBy(AHEAD));
        List<Partition> partitions = reload();
        try {
            for (Instant from = coveredUntil(partitions, now); from.isBefore(wanted);
                    from = coveredUntil(partitions, now)) {
                create(from, endOfGap(partitions, from, from.plus(length())));
                partitions = reload();
            }
        } catch (SqlFailure failure) {
            if (!failure.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
                throw failure;
            }
            LOG.info("postponed creating expiry partitions: chunk_data is locked created_until={}",
                    coveredUntil(partitions, now));
        }
    }

    /** Returns the expiry partition like {@link #at}, but only from the cached list. */
    Optional<Partition> find(Instant leasedUntil) {
        return find(leasedUntil, cached);
    }

    private static Optional<Partition> find(Instant leasedUntil, List<Partition> partitions) {
        return partitions.stream().filter(partition -> partition.contains(leasedUntil)).findFirst();
    }

    /**
     * Returns the time up to which partitions exist without a gap. If no partition covers {@code now}, returns the
     * time at which it should start. Gaps in the past are ignored: a partition there would expire at once, and be
     * dropped and recreated endlessly.
     */
    private Instant coveredUntil(List<Partition> partitions, Instant now) {
        long length = length().toMillis();
        Instant covered = Instant.ofEpochMilli(Math.floorDiv(now.toEpochMilli(), length) * length);
        for (Partition partition : partitions) {
            boolean adjoins = !partition.starts().isAfter(covered) || !partition.starts().isAfter(now);
            if (adjoins && partition.ends().isAfter(covered)) {
                covered = partition.ends();
            }
        }
        return covered;
    }

    /**
     * Returns the end of a new partition: {@code until}, or earlier if it would overlap an existing partition. This
     * can happen after the partition length has changed.
     */
    private static Instant endOfGap(List<Partition> partitions, Instant from, Instant until) {
        return partitions.stream().map(Partition::starts)
                .filter(starts -> starts.isAfter(from) && starts.isBefore(until))
                .min(Instant::compareTo).orElse(until);
    }

    private void create(Instant starts, Instant ends) {
        database.inTransaction(connection -> {
            Sql.run(connection, SHORT_LOCK_TIMEOUT);
            return Sql.run(connection, CREATE, starts, ends);
        });
    }

    private List<Partition> reload() {
        List<Partition> fresh = database.rows(LIST,
                row -> new Partition(row.getInt(1), Instants.instant(row, 2), Instants.instant(row, 3)));
        cached = fresh;
        return fresh;
    }
}
