package apidrive.directory.files.log;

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
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.lookup.FileLookup;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.version.FileVersion;

/** Finds the files that changed last in a caller's own space, its groups and its received shares. Thread-safe. */
public final class RecentFiles {
    /** An answer merges two such lists. */
    private static final PageLimit FILES = new PageLimit(50, PageLimit.ANSWER_BYTES / 2);
    /** More than the answer has, because some have gone to the trash with their folders, or have left a share. */
    private static final PageLimit CANDIDATES = PageLimit.ofAnswer(500);
    /** After this, no further space is read. Other people decide how many shares a caller receives. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);
    private static final String SPACES = """
            SELECT name, ('account ' || account = ANY (?)) IS TRUE AS is_own FROM directory.space
             WHERE 'account ' || account = ANY (?)
                OR space IN (SELECT space FROM directory.share WHERE subject = ANY (?))
             ORDER BY is_own DESC, name""";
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

    /** {@code isOwn} also for the space of a group. */
    private record Space(String name, boolean isOwn) {
    }

    private record Candidate(FilePath path, Instant changedAt) {
    }

    private final Database database;

    public RecentFiles(Database database) {
        this.database = database;
    }

    /**
     * Returns at most 50 files, the newest first. A caller cannot decline a share, so the files of shares push out
     * only half of those in its own space and its groups.
     */
    public List<Recent> of(Caller caller) {
        long deadline = System.nanoTime() + MAX_TIME.toNanos();
        List<Space> spaces = database.inTransaction(connection -> spaces(connection, caller));
        List<Recent> own = newest(spaces.stream().filter(Space::isOwn).toList(), caller, deadline);
        List<Space> foreign = spaces.stream().filter(space -> !space.isOwn()).toList();
        Fold.catchUpBriefly(database, foreign.stream().map(Space::name).toList());
        List<Recent> shared = newest(foreign, caller, deadline);
        int maxShared = FILES.items() - Math.min(own.size(), FILES.items() / 2);
        return Stream.concat(own.stream(), shared.stream().limit(maxShared))
                .sorted(Comparator.comparing(Recent::changedAt).reversed()).limit(FILES.items()).toList();
    }

    /** Reads no further space after {@code deadline}, a {@link System#nanoTime}. */
    private List<Recent> newest(List<Space> spaces, Caller caller, long deadline) {
        List<Candidate> newest = List.of();
        for (Space space : spaces) {
            if (System.nanoTime() - deadline > 0) {
                break;
            }
            if (space.isOwn()) {
                Fold.catchUp(database, space.name());
            }
            List<Candidate> more = database.inSnapshot(connection -> candidates(connection, space.name(), caller));
            newest = Stream.concat(newest.stream(), more.stream())
                    .sorted(Comparator.comparing(Candidate::changedAt).reversed()).limit(CANDIDATES.items()).toList();
        }
        List<Candidate> all = newest;
        return database.inSnapshot(connection -> visible(connection, all, caller));
    }

    private static List<Space> spaces(Connection connection, Caller caller) throws SQLException {
        Object subjects = connection.createArrayOf("text", caller.accountAndGroups(connection).toArray());
        return Sql.rows(connection, SPACES, row -> new Space(row.getString(1), row.getBoolean(2)), subjects, subjects,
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
