package apidrive.directory.log;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.Entry;
import apidrive.directory.FileLookup;
import apidrive.directory.FilePath;
import apidrive.directory.FileVersion;
import apidrive.directory.PathLookup;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.right.Caller;

/** Finds the files that changed last in a caller's own space, its groups and its received shares. Thread-safe. */
public final class RecentFiles {
    private static final PageLimit FILES = PageLimit.ofAnswer(50);
    /** More than the answer has, because some have gone to the trash with their folders, or have left a share. */
    private static final PageLimit CANDIDATES = PageLimit.ofAnswer(500);
    /** After this, no further space is read. Other people decide how many shares a caller receives. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);
    private static final String SPACES = """
            SELECT space, name FROM directory.space
             WHERE 'account ' || account = ANY (?)
                OR space IN (SELECT space FROM directory.share WHERE subject = ANY (?))
             ORDER BY 'account ' || account = ANY (?) DESC NULLS LAST, name""";
    /** The last row of each file that says where it is or what it contains, unless that row is a deletion. */
    private static final String LAST_CHANGES = """
            AND position > (SELECT max(position) - %d FROM directory.change WHERE space = ?)
            AND sees_path AND NOT is_folder AND entry IS NOT NULL AND action IN ('write', 'copy', 'move', 'restore')
            AND NOT EXISTS (SELECT FROM directory.change AS later
                             WHERE later.entry = change.entry AND later.position > change.position
                               AND later.position > 0 AND later.space = change.space
                               AND later.action IN ('write', 'copy', 'move', 'restore', 'trash') OFFSET 0)
            ORDER BY position DESC LIMIT %d""".formatted(Slice.MAX_EXAMINED, CANDIDATES.items());

    /** A file at its present path, and when it was last written, copied, moved or restored. */
    public record Recent(FilePath path, Entry entry, Instant changedAt) {
    }

    private record Space(int number, String name) {
    }

    private record Candidate(FilePath path, Instant changedAt) {
    }

    private final Database database;

    public RecentFiles(Database database) {
        this.database = database;
    }

    /** Returns at most 50 files, the newest first. */
    public List<Recent> of(Caller caller) {
        long start = System.nanoTime();
        List<Candidate> newest = List.of();
        for (Space space : database.inTransaction(connection -> spaces(connection, caller))) {
            if (System.nanoTime() - start > MAX_TIME.toNanos()) {
                break;
            }
            Fold.catchUp(database, space.name());
            List<Candidate> more = database.inSnapshot(connection -> candidates(connection, space.name(), caller));
            newest = Stream.concat(newest.stream(), more.stream())
                    .sorted(Comparator.comparing(Candidate::changedAt).reversed()).limit(CANDIDATES.items()).toList();
        }
        List<Candidate> all = newest;
        return database.inSnapshot(connection -> visible(connection, all, caller));
    }

    private static List<Space> spaces(Connection connection, Caller caller) throws SQLException {
        Object subjects = connection.createArrayOf("text", caller.accountAndGroups(connection).toArray());
        return Sql.rows(connection, SPACES, row -> new Space(row.getInt(1), row.getString(2)), subjects, subjects,
                subjects);
    }

    private static List<Candidate> candidates(Connection connection, String space, Caller caller) throws SQLException {
        Optional<VisibleLog> log = VisibleLog.of(connection, space, caller.withoutAdministration());
        if (log.isEmpty()) {
            return List.of();
        }
        List<LoggedChange> changes = log.get().page(connection, CANDIDATES, LAST_CHANGES, log.get().space()).items();
        Found top = PathLookup.find(connection, new FilePath(space, List.of()), caller);
        Map<Long, EntryPath> paths =
                EntryPath.find(connection, top, changes.stream().flatMap(change -> change.entry().stream()).toList());
        return changes.stream().flatMap(change -> change.entry().map(paths::get)
                .map(present -> new Candidate(present.path(), change.at())).stream()).toList();
    }

    private static List<Recent> visible(Connection connection, List<Candidate> candidates, Caller caller)
            throws SQLException {
        PageBuilder<Recent> page =
                new PageBuilder<>(FILES, file -> file.path().pageBytes() + file.entry().textBytes());
        for (Candidate candidate : candidates) {
            Found file = PathLookup.find(connection, candidate.path(), caller.withoutAdministration());
            if (!file.isVisible()) {
                continue;
            }
            FileVersion version = FileLookup.current(connection, file);
            Entry entry = new Entry(file.last(), file.path().name(), version.storedAt(), Optional.of(version));
            if (!page.add(new Recent(file.path(), entry, candidate.changedAt()))) {
                break;
            }
        }
        return page.page().items();
    }
}
