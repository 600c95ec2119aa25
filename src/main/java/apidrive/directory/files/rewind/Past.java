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

    private static final String START = """
            SELECT GREATEST(history_since, ?::timestamptz - make_interval(days => history_days)) FROM directory.space
             WHERE space = ? AND (? OR 'manager ' || account = ANY (?))""";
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
        Past oldest = oldest(connection, space, caller, now);
        if (moment.isBefore(oldest.moment())) {
            throw MALFORMED.because("the history of this space begins at " + Formats.utc(oldest.moment())
                    + "; choose a later time");
        }
        if (moment.isAfter(now.plus(MAX_CLOCK_LEAD))) {
            throw MALFORMED.because("this time is in the future; it is now " + now);
        }
        return new Past(connection, oldest.top(), moment);
    }

    /**
     * Returns the earliest moment of a space's history. Throws MALFORMED for a public space, and FORBIDDEN unless the
     * caller is the owner, a manager or an administrator, with a credential that is not limited.
     */
    static Past oldest(Connection connection, String space, Caller caller, Instant now) throws SQLException {
        if (FilePath.isPublic(space)) {
            throw MALFORMED.because("public files have no history; use their versions and the trash");
        }
        Found top = PathLookup.find(connection, new FilePath(space, List.of()), caller);
        List<String> subjects = caller.subjectList(connection);
        Instant start = Sql.first(connection, START, row -> Instants.instant(row, 1), now, top.space(),
                caller.isStillAdministrator(subjects), connection.createArrayOf("text", subjects.toArray()))
                .orElseThrow(() -> Roles.refusal(GroupRole.MANAGER, "look back and rewind"));
        return new Past(connection, top, start);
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
