package apidrive.directory.protocols.legacy;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.List;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * The other instances of the Hifadhi shard. They are persisted because original Hifadhi servers do not register again
 * when their gossip instance restarts. Thread-safe.
 */
public final class HifadhiInstances {
    private static final int MAX_INSTANCES = 1_000;  // each is checked regularly

    private static final String ALL = """
            SELECT name, address, figures, healthy_at = checked_at, checked_at
              FROM directory.hifadhi_instance ORDER BY name""";
    private static final String SAVE = """
            INSERT INTO directory.hifadhi_instance (name, address, figures)
            SELECT ?, ?, ?::json WHERE (SELECT count(*) FROM directory.hifadhi_instance WHERE name <> ?) < ?
                ON CONFLICT (name) DO UPDATE SET address = excluded.address, figures = excluded.figures""";
    private static final String SET_HEALTH = """
            UPDATE directory.hifadhi_instance
               SET checked_at = now(), healthy_at = CASE WHEN ? THEN now() ELSE healthy_at END WHERE name = ?""";
    private static final String DELETE_DEAD = """
            DELETE FROM directory.hifadhi_instance WHERE checked_at - healthy_at > interval '30 days'""";

    /**
     * An instance that has its own storage.
     *
     * @param address host, and optionally scheme, port and path
     * @param figures the statistics that the instance sent when it registered
     */
    public record Instance(String name, String address, Document figures, boolean isHealthy, Instant checkedAt) {
    }

    private final Database database;

    public HifadhiInstances(Database database) {
        this.database = database;
    }

    /** Returns all instances, sorted by name. */
    public List<Instance> all() {
        return database.rows(ALL, row -> new Instance(row.getString(1), row.getString(2), Format.JSON.readDocument(
                row.getString(3).getBytes(UTF_8)), row.getBoolean(4), Instants.instant(row, 5)));
    }

    /** Adds or updates an instance. A new one is healthy until a check fails. False if the shard is full. */
    public boolean save(String name, String address, Document figures) {
        String json = new String(Format.JSON.writeReadable(figures), UTF_8);
        return database.update(SAVE, name, address, json, name, MAX_INSTANCES) > 0;
    }

    public void setHealth(String name, boolean isHealthy) {
        database.update(SET_HEALTH, isHealthy, name);
    }

    /** Deletes the instances that have not been healthy for 30 days. */
    public void deleteDead() {
        database.update(DELETE_DEAD);
    }
}
