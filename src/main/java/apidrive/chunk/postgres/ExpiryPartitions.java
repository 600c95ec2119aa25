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
 * The partitions of {@code chunk_data}. An epoch has the bytes of chunks whose lease ends within it, and is dropped as
 * a whole. The bytes of pinned chunks are in a partition that is never dropped. The list of epochs is cached, and read
 * again if an epoch is missing in it.
 */
final class ExpiryPartitions {
    private static final Logger LOG = LoggerFactory.getLogger(ExpiryPartitions.class);
    /** Number of the partition for pinned chunks. */
    static final int PINNED = 0;
    private static final int EPOCHS_A_LIFETIME = 30;  // a month of days
    private static final int AHEAD = 2;  // epochs made before they are needed

    private static final String LIST = "SELECT epoch, starts_at, ends_at FROM apidrive.chunk_epoch ORDER BY starts_at";
    /** Creating a partition locks chunk_data: while it waits, other transactions that insert must wait behind it. */
    private static final String SHORT_LOCKS = "SET LOCAL lock_timeout = '1s'";
    private static final String OPEN = "SELECT apidrive.open_epoch(?, ?)";

    /** A partition: the bytes of leases that end in [{@code starts}, {@code ends}). */
    record Epoch(int number, Instant starts, Instant ends) {
        boolean holds(Instant leasedUntil) {
            return !leasedUntil.isBefore(starts) && leasedUntil.isBefore(ends);
        }
    }

    private final Database database;
    private final Lease lease;
    private volatile List<Epoch> known = List.of();

    ExpiryPartitions(Database database, Lease lease) {
        this.database = database;
        this.lease = lease;
    }

    /** Returns the name of the table with the bytes of an epoch. */
    static String table(int epoch) {
        return "apidrive.chunk_data_" + epoch;
    }

    /** Returns the length of new epochs. */
    Duration length() {
        return lease.lifetime().dividedBy(EPOCHS_A_LIFETIME);
    }

    /** Returns the epoch for a lease that ends at this time; empty if there is none. */
    Optional<Epoch> at(Instant leasedUntil) {
        Optional<Epoch> found = find(leasedUntil);
        return found.isPresent() ? found : find(leasedUntil, refreshed());
    }

    /** Returns the epochs that ended at or before {@code now}, the oldest first. */
    List<Epoch> due(Instant now) {
        return refreshed().stream().filter(epoch -> !epoch.ends().isAfter(now)).toList();
    }

    /**
     * Creates epochs for leases that begin soon after {@code now}. If a transaction such as a dump uses the table, it
     * creates none; a later call does, and the existing ones last until then.
     */
    void openAhead(Instant now) {
        Instant wanted = now.plus(lease.lifetime()).plus(length().multipliedBy(AHEAD));
        List<Epoch> epochs = refreshed();
        try {
            for (Instant from = covered(epochs, now); from.isBefore(wanted); from = covered(epochs, now)) {
                open(from, before(epochs, from, from.plus(length())));
                epochs = refreshed();
            }
        } catch (SqlFailure failure) {
            if (!failure.is(SqlFailure.LOCK_NOT_AVAILABLE)) {
                throw failure;
            }
            LOG.info("postponed creating epochs: chunk_data is locked created_until={}", covered(epochs, now));
        }
    }

    /** Returns the epoch like {@link #at}, but only from the cached list. */
    Optional<Epoch> find(Instant leasedUntil) {
        return find(leasedUntil, known);
    }

    private static Optional<Epoch> find(Instant leasedUntil, List<Epoch> epochs) {
        return epochs.stream().filter(epoch -> epoch.holds(leasedUntil)).findFirst();
    }

    /**
     * Returns the time until which there are epochs without a gap; the start of the current epoch if it does not exist.
     * Gaps before now do not count: an epoch there would be due at once, and be dropped and created again for ever.
     */
    private Instant covered(List<Epoch> epochs, Instant now) {
        long length = length().toMillis();
        Instant covered = Instant.ofEpochMilli(Math.floorDiv(now.toEpochMilli(), length) * length);
        for (Epoch epoch : epochs) {
            boolean adjoins = !epoch.starts().isAfter(covered) || !epoch.starts().isAfter(now);
            if (adjoins && epoch.ends().isAfter(covered)) {
                covered = epoch.ends();
            }
        }
        return covered;
    }

    /**
     * Returns {@code until}, or the start of the first epoch between {@code from} and it, which was created when epochs
     * had another length.
     */
    private static Instant before(List<Epoch> epochs, Instant from, Instant until) {
        return epochs.stream().map(Epoch::starts).filter(starts -> starts.isAfter(from) && starts.isBefore(until))
                .min(Instant::compareTo).orElse(until);
    }

    private void open(Instant starts, Instant ends) {
        database.inTransaction(connection -> {
            Sql.run(connection, SHORT_LOCKS);
            return Sql.run(connection, OPEN, starts, ends);
        });
    }

    private List<Epoch> refreshed() {
        List<Epoch> fresh = database.autocommit(connection -> Sql.rows(connection, LIST,
                row -> new Epoch(row.getInt(1), Instants.instant(row, 2), Instants.instant(row, 3))));
        known = fresh;
        return fresh;
    }
}
