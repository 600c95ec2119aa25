package apidrive.directory.files.rewind;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.Sql;
import apidrive.common.text.Formats;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.history.Places;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.listing.FolderWalk;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;

/** A private space at one moment. Paths are those of that moment. The calling method owns the transaction. */
record Past(Connection connection, Found top, Instant moment) {
    private static final Duration MAX_CLOCK_LEAD = Duration.ofMinutes(1);  // of a client

    /** When the history of a row of {@code space} begins, given a column {@code now}. */
    static final String HISTORY_START = "GREATEST(history_since, now - make_interval(days => history_days))";

    private static final String START = """
            SELECT %s FROM (SELECT ?::timestamptz) AS given (now), directory.space WHERE space = ?"""
            .formatted(HISTORY_START);
    private static final String IS_MANAGED =
            "SELECT FROM directory.space WHERE space = ? AND (? OR 'manager ' || account = ANY (?))";
    private static final String IS_ENCRYPTED = "SELECT FROM directory.space WHERE space = ? AND key_id IS NOT NULL";
    /** The limit ends a circle of folders, which the wrong clock of a node could cause. */
    private static final String PATH = """
            WITH RECURSIVE up (parent, keys) AS (
                SELECT ?::bigint, ARRAY[]::text[] COLLATE "C"
                 UNION ALL
                SELECT above.parent, above.key || keys
                  FROM up, LATERAL (SELECT parent, key FROM directory.placement
                                     WHERE space = ? AND entry = up.parent AND since <= ? AND until > ?
                                     LIMIT 1) AS above
                 WHERE cardinality(keys) < %d)
            SELECT keys FROM up WHERE parent = ?""".formatted(FilePath.MAX_NAMES);
    private static final String VERSION = """
            SELECT %s FROM directory.version_at(?, ?, ?) AS version JOIN directory.content USING (space, content)
             WHERE retired_at IS NULL OR retired_at > ?""".formatted(FileRows.COLUMNS);

    /**
     * Checks that the caller may look back, and that the history includes the moment. Throws FORBIDDEN and MALFORMED.
     */
    static Past at(Connection connection, String space, Caller caller, Instant moment, Instant now)
            throws SQLException {
        Past past = atOrAfter(connection, managedTop(connection, space, caller), moment, now);
        if (moment.isBefore(past.moment())) {
            throw MALFORMED.because("the history of this space begins at " + Formats.utc(past.moment())
                    + "; choose a later time").withReason("before-history").withMember("Time", past.moment());
        }
        return past;
    }

    /** Returns the earliest moment of a space's history. Throws the errors of {@link #managedTop}. */
    static Past oldest(Connection connection, String space, Caller caller, Instant now) throws SQLException {
        return atOrAfter(connection, managedTop(connection, space, caller), Instant.MIN, now);
    }

    /** Returns the moment, or the start of the history if that is later. Checks no rights. Throws MALFORMED. */
    static Past atOrAfter(Connection connection, Found top, Instant moment, Instant now) throws SQLException {
        if (moment.isAfter(now.plus(MAX_CLOCK_LEAD))) {
            throw MALFORMED.because("this time is in the future; it is now " + now).withReason("in-the-future");
        }
        Instant start = Sql.first(connection, START, row -> Instants.instant(row, 1), now, top.space()).orElseThrow();
        return new Past(connection, top, moment.isBefore(start) ? start : moment);
    }

    /** Returns the top folder of a space. Checks no rights. Throws MALFORMED for a public space. */
    static Found top(Connection connection, String space, Caller caller) throws SQLException {
        if (FilePath.isPublic(space)) {
            throw MALFORMED.because("public files have no history; use their versions and the trash");
        }
        return PathLookup.find(connection, new FilePath(space, List.of()), caller);
    }

    /** Returns the {@link #top} folder. Throws FORBIDDEN unless the caller {@link #mayLookBack}. */
    static Found managedTop(Connection connection, String space, Caller caller) throws SQLException {
        Found top = top(connection, space, caller);
        if (!mayLookBack(connection, top, caller)) {
            throw Roles.refusal(GroupRole.MANAGER, "look back and rewind");
        }
        return top;
    }

    /** Whether the caller is the owner, a manager or an administrator, with a credential that is not limited. */
    static boolean mayLookBack(Connection connection, Found top, Caller caller) throws SQLException {
        List<String> subjects = caller.subjectList(connection);
        return Sql.exists(connection, IS_MANAGED, top.space(), caller.isStillAdministrator(subjects),
                connection.createArrayOf("text", subjects.toArray()));
    }

    boolean isEncrypted() throws SQLException {
        return Sql.exists(connection, IS_ENCRYPTED, space());
    }

    int space() {
        return top.space();
    }

    /** Returns the number of the entry that had this path. */
    Optional<Long> find(FilePath path) throws SQLException {
        Optional<Long> entry = Optional.of(top.last());
        for (int depth = 0; depth < path.keys().size() && entry.isPresent(); depth++) {
            entry = Places.find(connection, space(), entry.get(), path.keys().get(depth), moment);
        }
        return entry;
    }

    /** Returns the path of an entry; empty if it did not exist, or was in the trash. */
    Optional<FilePath> pathOf(long entry) throws SQLException {
        return Sql.first(connection, PATH,
                row -> new FilePath(top.path().space(), List.of((String[]) row.getArray(1).getArray())),
                entry, space(), moment, moment, top.last());
    }

    /** Returns the version that a file had. Throws FILE_NOT_FOUND, also if that version has been removed. */
    FileVersion version(FilePath file) throws SQLException {
        return Sql.first(connection, VERSION, row -> FileRows.version(row, file.name()), space(), require(file),
                moment, moment).orElseThrow(() -> FILE_NOT_FOUND.because(
                        "the version that '" + file + "' had at " + Formats.utc(moment)
                        + " is no longer in the history"));
    }

    /** Returns a page of a folder, without the files whose version has been removed. Throws FILE_NOT_FOUND. */
    Page<Entry> list(FilePath folder, Listing.Query query) throws SQLException {
        require(folder);
        FolderWalk walk =
                new FolderWalk(connection, query.prefix(), query.limit(), query.isRecursive(), Optional.of(moment));
        Optional<Long> start = find(walk.start(folder));
        return start.isEmpty() ? Page.empty() : walk.page(space(), start.get(), query.after());
    }

    long require(FilePath path) throws SQLException {
        return find(path).orElseThrow(() -> FILE_NOT_FOUND.because("there was no "
                + (path.isFolder() ? "folder" : "file") + " '" + path + "' at " + Formats.utc(moment)));
    }
}
