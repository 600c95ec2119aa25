package apidrive.directory.dump;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.tree.Label;
import apidrive.directory.Listing;
import apidrive.directory.account.Accounts;
import apidrive.directory.secret.MasterKey;
import apidrive.object.ObjectPins;
import apidrive.object.write.ObjectWriter;
import apidrive.object.write.UploadPreconditions;

/**
 * Stores a dump of the directory in the network once an hour, encrypted with the network's key. If this node is lost,
 * another one can continue from the newest dump.
 */
public final class DumpJob implements Job {
    private static final Duration INTERVAL = Duration.ofHours(1);
    // Dumps expire, because a node that restarts no longer knows which ones it has to delete.
    private static final Duration LIFETIME = Duration.ofDays(7);
    private static final Duration RETRY_WHEN_ALONE = Duration.ofSeconds(5);  // a node that has just started joins soon
    private static final int MAX_DUMPS = 3;
    // The job pauses for at least this multiple of a dump's duration, so huge directories are dumped less often.
    private static final int PAUSE_FACTOR = 20;

    private final Database database;
    private final Listing listing;
    private final ObjectWriter writer;
    private final ObjectPins pins;
    private final WriteConcern writeConcern;
    private final byte[] networkKey;
    private final DumpList list;
    private final URI url;
    private final Deque<UUID> stored = new ArrayDeque<>();

    /** {@code url} is the URL of this node. */
    public DumpJob(Database database, ObjectWriter writer, ObjectPins pins, WriteConcern writeConcern,
            byte[] networkKey, DumpList list, URI url) {
        this.database = database;
        this.listing = new Listing(database);
        this.writer = writer;
        this.pins = pins;
        this.writeConcern = writeConcern;
        this.networkKey = networkKey;
        this.list = list;
        this.url = url;
    }

    @Override
    public String name() {
        return "directory-dump";
    }

    @Override
    public String description() {
        return "Stores a dump of all folders and files in the network, from which another server can continue";
    }

    @Override
    public Duration step(Instant now) {
        if (listing.isEmpty() && new Accounts(database).all().isEmpty()) {
            return INTERVAL;
        }
        if (list.isAlone()) {
            return RETRY_WHEN_ALONE;
        }
        long startNanos = System.nanoTime();
        try {
            Path file = Files.createTempFile("apidrive-directory-", ".dump");
            try {
                database.inTransaction(connection -> write(connection, file));
                Label label = new Label("application/octet-stream", Optional.empty());
                try (InputStream in = Files.newInputStream(file)) {
                    ObjectPins.Stored dump = writer.write(in, UploadPreconditions.NONE, label, writeConcern, () -> { },
                            pins.internalCommitter(LIFETIME));
                    list.add(dump.object().id(), url, now);
                    stored.add(dump.pin());
                }
                if (stored.size() > MAX_DUMPS) {
                    pins.delete(stored.remove());
                }
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Duration pause = Duration.ofNanos(System.nanoTime() - startNanos).multipliedBy(PAUSE_FACTOR);
        return pause.compareTo(INTERVAL) > 0 ? pause : INTERVAL;
    }

    /** Writes the file from scratch, so the transaction is safe to retry. */
    private Void write(Connection connection, Path file) throws SQLException {
        Dump.beginSnapshot(connection);
        new Dump(file, new MasterKey(networkKey)).write(connection);
        return null;
    }
}
