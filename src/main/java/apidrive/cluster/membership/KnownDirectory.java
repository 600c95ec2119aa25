package apidrive.cluster.membership;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;

/**
 * What this node remembers of the directory of its drive, in its own database. As a job, it saves the last heartbeat,
 * so that a slow disk of this node never delays a heartbeat. Thread-safe.
 */
public final class KnownDirectory implements Job {
    private static final Duration SAVE_INTERVAL = Duration.ofSeconds(1);
    private static final String READ = "SELECT id, epoch, heartbeat FROM apidrive.known_directory";
    /** Several WARs may use one database, so the row only moves forward. */
    private static final String SAVE = """
            INSERT INTO apidrive.known_directory AS old (id, epoch, heartbeat) VALUES (?, ?, ?)
                ON CONFLICT (only_one) DO UPDATE SET epoch = excluded.epoch, heartbeat = excluded.heartbeat
             WHERE old.id = excluded.id AND (old.epoch, old.heartbeat) < (excluded.epoch, excluded.heartbeat)""";

    /**
     * A point in the history of a directory.
     *
     * @param heartbeat the number of this node's last confirmed heartbeat in the epoch; 0 before the first
     */
    public record Position(UUID directory, long epoch, long heartbeat) {
        /** Whether this point is earlier than {@code other}, which is of the same directory. */
        public boolean isBefore(Position other) {
            return epoch < other.epoch || epoch == other.epoch && heartbeat < other.heartbeat;
        }
    }

    private final Database database;
    private volatile Optional<Position> last;
    private volatile Optional<Position> saved;

    public KnownDirectory(Database database) {
        this.database = database;
        this.saved = database.first(READ,
                row -> new Position(row.getObject(1, UUID.class), row.getLong(2), row.getLong(3)));
        this.last = saved;
    }

    /** Returns the latest point that this node has seen; empty if it has never belonged to a drive. */
    public Optional<Position> position() {
        return last;
    }

    /** Returns the id of the directory; empty if this node has never belonged to a drive. */
    public Optional<NodeId> id() {
        return last.map(position -> new NodeId(position.directory()));
    }

    /**
     * Remembers a later point of the known directory, or the first point of any. A new directory or epoch is durable
     * when this returns.
     */
    public synchronized void advance(Position position) {
        if (last.isPresent() && !(last.get().directory().equals(position.directory())
                && last.get().isBefore(position))) {
            return;
        }
        if (last.isEmpty() || last.get().epoch() < position.epoch()) {
            save(position);
        }
        last = Optional.of(position);
    }

    @Override
    public String name() {
        return "directory-position";
    }

    @Override
    public String description() {
        return "Remembers this server's last heartbeat in the directory, to notice a directory that was restored";
    }

    @Override
    public Duration step(Instant now) {
        last.filter(position -> !saved.equals(Optional.of(position))).ifPresent(this::save);
        return SAVE_INTERVAL;
    }

    private void save(Position position) {
        database.update(SAVE, position.directory(), position.epoch(), position.heartbeat());
        saved = Optional.of(position);
    }
}
