package apidrive.postgres.embedded;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The disk of an embedded PostgreSQL. Uploads stop before it is full, because PostgreSQL stops if it cannot write its
 * log. Deleting rows does not shrink the file of a table, so the free space inside that file is counted separately.
 */
final class EmbeddedDisk implements Disk {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedDisk.class);
    private static final long WORKING_BYTES = 24 * DiskReserve.MIB;  // a new WAL segment and two batches
    private static final long CHECKPOINT_BYTES = 8 * DiskReserve.MIB;  // half a WAL segment
    private static final long FULL_BYTES = 4 * DiskReserve.MIB;  // with less room, a batch of chunks may not fit

    /** Files that fit into the space of deleted ones need names, so rows then have at least this room. */
    private static final long NAMES_BYTES = DiskReserve.MIB;
    /** Does not truncate the file: a program that fills the disk would take the freed space. */
    private static final String VACUUM = "VACUUM (INDEX_CLEANUP ON, TRUNCATE OFF) %s";
    private static final String NEEDS_CHECKPOINT =
            "SELECT FROM pg_control_checkpoint() WHERE pg_current_wal_lsn() - redo_lsn > " + CHECKPOINT_BYTES;
    private static final String EXTENSION = "CREATE EXTENSION IF NOT EXISTS pg_freespacemap";
    /** Large values are in the TOAST table. Ignores small gaps, and subtracts a tenth for the headers of rows. */
    private static final String REUSABLE = """
            SELECT COALESCE(sum(bytes), 0) * 9 / 10
              FROM (SELECT pg_freespace(reltoastrelid,
                                        generate_series(0, pg_relation_size(reltoastrelid) / 8192 - 1)) AS bytes
                      FROM pg_class WHERE oid = ?::regclass) AS page
             WHERE bytes > 4096""";

    private final DiskReserve reserve;
    private final Database superuser;
    private final AtomicLong reusableBytes = new AtomicLong();
    private long changedBytes;  // since the last forced checkpoint

    EmbeddedDisk(DiskReserve reserve, Database superuser) {
        this.reserve = reserve;
        this.superuser = superuser;
    }

    @Override
    public State state() {
        long room = room().orElseThrow();
        if (room < FULL_BYTES) {
            return State.FULL;
        }
        return room < reserve.marginBytes() || !reserve.isComplete() ? State.LOW : State.OK;
    }

    @Override
    public long totalBytes() {
        return reserve.totalBytes();
    }

    @Override
    public Optional<Long> room() {
        return Optional.of(growthBytes() + (hasWorkingSpace() ? reusableBytes.get() : 0));
    }

    @Override
    public boolean mayGrow() {
        return growthBytes() > 0;
    }

    @Override
    public long roomForRows() {
        if (!reserve.isComplete() && !hasWorkingSpace()) {
            return EXHAUSTED;
        }
        long forNewFiles = reusableBytes.get() >= NAMES_BYTES ? NAMES_BYTES : 0;
        return Math.max(forNewFiles, reserve.unreservedBytes() - reserve.marginBytes() / 2);
    }

    @Override
    public boolean hasWorkingSpace() {
        return reserve.freeBytes() >= WORKING_BYTES;
    }

    @Override
    public long vacuum(String table) {
        if (!mayGrow() && superuser.first(NEEDS_CHECKPOINT, _ -> true).isPresent()) {
            limitLog(CHECKPOINT_BYTES);  // for the small rows that no caller records
        }
        return superuser.autocommit(connection -> {
            Sql.run(connection, VACUUM.formatted(table));
            Sql.run(connection, EXTENSION);
            return Sql.first(connection, REUSABLE, row -> row.getLong(1), table).orElseThrow();
        });
    }

    @Override
    public void setReusable(long bytes) {
        reusableBytes.set(bytes);
    }

    @Override
    public boolean tryReuse(long bytes) {
        return hasWorkingSpace() && reusableBytes.getAndUpdate(left -> left < bytes ? left : left - bytes) >= bytes;
    }

    @Override
    public void recordChange(long bytes) {
        if (mayGrow()) {
            reusableBytes.set(0);  // uploads now use this space without claiming it
        } else {
            limitLog(bytes);
        }
    }

    @Override
    public void recordFull() {
        reserve.adjust();
    }

    /**
     * Returns the bytes by which the database may grow. A small remainder counts as nothing: the disk would be full,
     * and yet the space of deleted files would not be reused.
     */
    private long growthBytes() {
        long spare = reserve.spareBytes();
        return spare < FULL_BYTES ? 0 : spare;
    }

    /** After a checkpoint, PostgreSQL recycles old WAL segments instead of adding new ones. */
    private synchronized void limitLog(long bytes) {
        changedBytes += bytes;
        if (changedBytes >= CHECKPOINT_BYTES) {
            changedBytes = 0;
            try {
                superuser.update("CHECKPOINT");
            } catch (SqlFailure failure) {
                LOG.warn("checkpoint failed cause={}", failure.getMessage());  // the caller's change is not affected
            }
        }
    }
}
