package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.VisibleHistory;
import apidrive.directory.files.version.FileVersion;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;

/** Logs the reads of private files that only the role of an administrator allows. Thread-safe. */
public final class AdministratorReads {
    /** A player reads one film in hundreds of ranges. Within this time, a node logs them as one read. */
    private static final Duration SAME_READ = Duration.ofMinutes(10);
    private static final int MAX_REMEMBERED = 1_000;  // a read that is forgotten early is logged again
    private static final String HAS_VERSION = """
            SELECT FROM directory.version WHERE space = ? AND entry = ? AND version = ? AND content = ? AND %s"""
            .formatted(VisibleHistory.HAS_VERSION);

    private record Read(String actor, String client, List<Long> entries, int version, UUID content) {
    }

    private final Database database;
    private final InstantSource clock;
    private final Cache<Read, Instant> logged =
            Caffeine.newBuilder().maximumSize(MAX_REMEMBERED).executor(Runnable::run).build();

    public AdministratorReads(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /**
     * Logs a read, unless the caller could make it without being an administrator. Call this before the bytes are
     * sent: it throws if the row cannot be committed. Runs no statement for other callers, or for public files.
     */
    public void log(FilePath path, FileVersion version, Caller caller) {
        if (!caller.isAdministrator() || path.isPublic()) {
            return;
        }
        Caller person = caller.withoutAdministration();
        Found found = database.inSnapshot(connection -> PathLookup.find(connection, path, person));
        Read read = new Read(caller.name(), caller.client(), found.entries(), version.number(), version.content());
        Instant now = clock.instant();
        Instant last = logged.getIfPresent(read);
        if (last != null && now.isBefore(last.plus(SAME_READ))
                || database.inSnapshot(connection -> mayRead(connection, found, version, person))) {
            return;
        }
        Event event = Event.of(Action.READ, EntryPath.of(found)).withDetail("version " + version.number());
        database.run(connection -> ChangeTable.add(connection, caller, now, event));
        logged.put(read, now);
    }

    /** A share does not give the versions that were replaced before it began. */
    private static boolean mayRead(Connection connection, Found file, FileVersion version, Caller person)
            throws SQLException {
        if (!file.rights().has(Right.READ)) {
            return false;
        }
        Instant start = VisibleHistory.start(connection, file, person, Right.READ);
        return start.equals(VisibleHistory.ALL) || Sql.exists(connection, HAS_VERSION, file.space(),
                file.last(), version.number(), version.content(), start);
    }
}
