package apidrive.directory.files.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.CredentialLimit;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.VisibleHistory;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;

/**
 * The part of a space's log that a caller may see. It is valid in the transaction that has made it.
 *
 * <p>Owners, members and administrators see all of it. A recipient sees what has happened in a shared file or folder
 * since it was shared, and a credential that is limited to a folder sees only what has happened there. Of a move
 * across such a border they see one path. They see no other shares. An administrator's reads are not changes.
 */
public final class VisibleLog {
    private static final int PATHS_AT_A_TIME = 50;  // the longest takes 20 KB
    /** For each entry that is shared with the caller: since when. Shares without a limit are left out. */
    private static final String STARTS = """
            SELECT jsonb_object_agg(entry, created_at ORDER BY created_at DESC)
              FROM directory.share JOIN directory.right_in_force USING (space, entry, subject)
             WHERE subject = ANY (?) AND space = ? AND may_see
               AND %s""".formatted(Subjects.HAS_SHARE_LIMIT);
    /** As text: PostgreSQL 13 returns a double, which the driver prints differently once a statement is prepared. */
    private static final String EACH_START =
            "SELECT key::bigint, extract(epoch FROM value::timestamptz)::text FROM jsonb_each_text(?::jsonb)";
    private static final String LAST_MOVE = """
            SELECT concat(' ', extract(epoch FROM max(placed_at))) FROM directory.entry
             WHERE space = ? AND entry = ANY (?)""";
    /** Whether the caller may see the path {@code %1$s}, along which the entries {@code %2$s} were. */
    private static final String SEES = """
            (limit_entry IS NULL OR limit_entry = ANY (%2$s) AND starts_with(%1$s, limit_path))
            AND (starts IS NULL OR EXISTS (SELECT FROM unnest(%2$s) AS above
                                            WHERE (starts ->> above::text)::timestamptz <= logged_at))""";
    /** The source of a file's move may have been another file, so a share of the file itself does not reveal it. */
    private static final String SELECT = """
            WITH viewer (starts, limit_entry, limit_path, sees_shares, sees_actors) AS MATERIALIZED (
                SELECT ?::jsonb, ?::bigint, ?::text, ?::boolean, ?::boolean)
            SELECT position, at, CASE WHEN sees_actors THEN directory.present_name(account, actor, at) END AS actor,
                   action, entry, is_folder, files,
                   CASE WHEN sees_path THEN path END AS path, CASE WHEN sees_old_path THEN old_path END AS old_path,
                   CASE WHEN sees_actors OR NOT starts_with(actor, 'link ') THEN %s END AS detail,
                   account, rewind, undone, %s AS source,
                   number, folders || entry AS entries, old_folders || entry AS old_entries
              FROM directory.change, LATERAL (
                   SELECT sees_shares, sees_actors, %s AS sees_path, old_path IS NOT NULL AND %s AS sees_old_path
                     FROM viewer OFFSET 0) AS seen
             WHERE space = ? AND position > 0 AND (sees_path OR sees_old_path AND action = 'move')
               AND (action <> 'read' OR ?) AND (sees_shares OR action NOT IN ('share', 'unshare', 'read'))
            """.formatted(LoggedChange.DETAIL, LoggedChange.SOURCE, SEES.formatted("path", "folders || entry"),
            SEES.formatted("old_path", "old_folders || CASE WHEN is_folder AND action = 'move' THEN entry END"));

    private final Found top;
    private final Caller caller;
    private final Optional<String> starts;  // empty: the caller's right is not a share
    private final boolean hasReads;

    private VisibleLog(Found top, Caller caller, Optional<String> starts, boolean hasReads) {
        this.top = top;
        this.caller = caller;
        this.starts = starts;
        this.hasReads = hasReads;
    }

    /** Returns empty if there is no such space, or if the caller may see nothing in it. A link sees no log. */
    public static Optional<VisibleLog> of(Connection connection, String space, Caller caller) throws SQLException {
        if (caller.isLink() || !isWithinLimit(connection, space, caller)) {
            return Optional.empty();
        }
        Caller account = caller.withoutLimit();
        Found top = PathLookup.find(connection, new FilePath(space, List.of()), account);
        if (top.isVisible() && VisibleHistory.start(connection, top, account, Right.SEE).equals(VisibleHistory.ALL)) {
            return Optional.of(new VisibleLog(top, caller, Optional.empty(), false));
        }
        return Sql.first(connection, STARTS, row -> Optional.ofNullable(row.getString(1)),
                account.subjects(connection), top.space()).orElseThrow()
                .map(starts -> new VisibleLog(top, caller, Optional.of(starts), false));
    }

    /** Whether the caller may know who has changed what it sees at this path. */
    public static boolean seesActors(Caller caller, FilePath path) {
        return caller.isAdministrator() || caller.account().isPresent() && !path.isPublic();
    }

    /** Returns a log that also has the reads of administrators, if the caller sees the whole space. */
    VisibleLog withReads() {
        return new VisibleLog(top, caller, starts, true);
    }

    /** The number of the space. */
    public int space() {
        return top.space();
    }

    /**
     * Returns a hash that differs when the caller sees other files or paths than before, for a reason that its part of
     * the log may not show: a share has begun or ended, a folder above it was moved or deleted, or the folder of a
     * limited credential was elsewhere for a while.
     */
    Digest scope(Connection connection) throws SQLException {
        Hasher scope = Hashing.sha256().newHasher().putString(Integer.toString(space()), UTF_8);
        if (caller.limit().path().isPresent()) {
            List<Long> entries = PathLookup.find(connection, caller.limit().path().get(), caller).entries();
            scope.putString(entries + Sql.first(connection, LAST_MOVE, row -> row.getString(1), space(),
                    connection.createArrayOf("bigint", entries.toArray())).orElseThrow(), UTF_8);
        }
        if (starts.isPresent()) {
            Map<Long, String> since = new TreeMap<>();
            Sql.each(connection, EACH_START, row -> since.put(row.getLong(1), row.getString(2)), starts.get());
            for (List<Long> batch : Iterables.partition(since.keySet(), PATHS_AT_A_TIME)) {
                new TreeMap<>(EntryPath.find(connection, top, batch)).forEach((entry, shared) ->
                        scope.putString("\0" + entry + " " + since.get(entry) + " " + shared.path(), UTF_8));
            }
        }
        return Digest.ofBytes(scope.hash().asBytes());
    }

    /**
     * Returns the visible rows that have their position.
     *
     * @param rest continues the statement's WHERE, such as {@code AND position > ? ORDER BY position}. It can use the
     *             columns of {@code change}, and the conditions {@code sees_path} and {@code sees_old_path}
     */
    public Page<LoggedChange> page(Connection connection, PageLimit limit, String rest, Object... values)
            throws SQLException {
        return read(connection, new PageBuilder<>(limit, LoggedChange::pageBytes), LoggedChange::of, rest, values);
    }

    /**
     * Fills a page like {@link #page}. The reader also gets the {@code number} of each row, and the {@code entries}
     * and {@code old_entries} along its paths, which the caller may not know.
     */
    public <T> Page<T> read(Connection connection, PageBuilder<T> page, Sql.Reader<T> reader, String rest,
            Object... values) throws SQLException {
        Optional<CredentialLimit.Folder> folder = caller.limit().folder().filter(own -> !own.path().isTop());
        Object[] viewer = {starts.orElse(null), folder.map(CredentialLimit.Folder::entry).orElse(null),
            folder.map(own -> own.path().toString()).orElse(null), starts.isEmpty() && !caller.limit().isLimited(),
            seesActors(caller, top.path()), space(), hasReads};
        return page.read(connection, SELECT + rest, reader,
                Stream.concat(Arrays.stream(viewer), Arrays.stream(values)).toArray());
    }

    private static boolean isWithinLimit(Connection connection, String space, Caller caller) throws SQLException {
        Optional<FilePath> folder = caller.limit().path();
        return folder.isEmpty()
                || folder.get().space().equals(space) && PathLookup.find(connection, folder.get(), caller).isVisible();
    }
}
