package apidrive.directory.base.connection;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;

/**
 * The room on the disk of an embedded directory. Only the node that runs the primary can measure it, so that node
 * reports it in the directory, for the other nodes and for the SQL function {@code directory.disk_room}. Runs on every
 * node. Thread-safe.
 */
public final class DirectoryDisk implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** The most room for rows that a disk has when it is too full for uploads. */
    private static final long ROOM_ONLY_FOR_ROWS = 256 << 20;
    /** Reports are rounded down by up to an eighth, so that they rarely change. */
    private static final int STEPS = 8;
    private static final String REPORTS =
            "SELECT node, disk_room FROM directory.full_node WHERE disk_room IS NOT NULL";
    private static final String SAVE = "UPDATE directory.full_node SET disk_room = ?::bigint WHERE node = ?";

    private final Database directory;
    private final BooleanSupplier isDirectoryUp;
    private final Supplier<Optional<UUID>> host;
    private final UUID self;
    private final Disk ownDisk;
    private volatile long reported = Long.MAX_VALUE;

    /** {@code host} returns the node on whose machine the directory is; empty for a database of its own. */
    public DirectoryDisk(Database directory, BooleanSupplier isDirectoryUp, Supplier<Optional<UUID>> host, UUID self,
            Disk ownDisk) {
        this.directory = directory;
        this.isDirectoryUp = isDirectoryUp;
        this.host = host;
        this.self = self;
        this.ownDisk = ownDisk;
    }

    @Override
    public String name() {
        return "directory-disk";
    }

    @Override
    public String description() {
        return "Tells all nodes how much room the disk of an embedded directory has left";
    }

    @Override
    public Duration step(Instant now) {
        if (isDirectoryUp.getAsBoolean()) {
            Map<UUID, Long> reports = directory.rows(REPORTS, row -> Map.entry(row.getObject(1, UUID.class),
                    row.getLong(2))).stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
            Optional<UUID> current = host.get();
            reported = current.map(reports::get).orElse(Long.MAX_VALUE);
            reports.keySet().stream().filter(node -> !current.equals(Optional.of(node)))
                    .forEach(formerHost -> directory.update(SAVE, null, formerHost));
            if (isHere()) {
                report(ownDisk.roomForRows());
            }
        }
        return INTERVAL;
    }

    /** Returns {@link Disk#roomForRows} of the directory's disk. On another node, it is about two seconds old. */
    public long room() {
        return isHere() ? ownDisk.roomForRows() : reported;
    }

    /** Whether the directory may take contents, thumbnails and texts. This node's disk may hold a standby of it. */
    public boolean mayGrow() {
        return ownDisk.mayGrow() && (isHere() || reported > ROOM_ONLY_FOR_ROWS);
    }

    private void report(long room) {
        long rounded = room == Long.MAX_VALUE ? room : room - room % Math.max(1, Long.highestOneBit(room) / STEPS);
        if (rounded != reported) {
            directory.update(SAVE, rounded, self);
        }
    }

    private boolean isHere() {
        return host.get().equals(Optional.of(self));
    }
}
