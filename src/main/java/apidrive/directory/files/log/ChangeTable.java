package apidrive.directory.files.log;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.log.Event.OfRewind;
import apidrive.directory.files.log.Event.Removal;

/** Adds rows to the log of changes, and deletes old ones. The calling method owns the transaction. */
public final class ChangeTable {
    private static final Duration RETENTION = Duration.ofDays(365);  // the longest time of a history
    private static final int MAX_LISTED = 10_000;  // files of a folder: 600 KB, and a third of a second
    private static final int MAX_LISTED_IN_ALL = 200_000;  // a batch of a rewind can move a thousand folders

    /** Lists the files only if a webhook needs them. A later reader could not: they may be gone by then. */
    private static final String INSERT = """
            INSERT INTO directory.change (at, logged_at, actor, client, space, action, entry, is_folder, path, folders,
                                          old_path, old_folders, detail, account, credential, rewind, undone, objects)
            SELECT ?, clock_timestamp(), actor, client::cidr, space, action, entry, is_folder, path, folders::bigint[],
                   old_path, old_folders::bigint[], detail, account, credential, rewind, undone,
                   CASE WHEN NOT directory.is_watched(space, path, old_path) THEN NULL
                        WHEN removed IS NOT NULL
                        THEN concat('[', json_build_array('', removed, NULL, NULL, is_marker), ']')
                        WHEN action IN ('trash', 'delete') AND NOT is_folder THEN '[[""]]'
                        WHEN action IN ('write', 'copy', 'move', 'restore', 'trash', 'delete')
                        THEN directory.list_objects(space, entry, (folders::bigint[] || entry)[2], action, ?) END
              FROM unnest(?::text[], ?::text[], ?::integer[], ?::text[], ?::bigint[], ?::boolean[], ?::text[],
                          ?::text[], ?::text[], ?::text[], ?::text[], ?::text[], ?::boolean[], ?::uuid[], ?::uuid[],
                          ?::uuid[], ?::uuid[])
                   AS event (actor, client, space, action, entry, is_folder, path, folders, old_path, old_folders,
                             detail, removed, is_marker, account, credential, rewind, undone)""";
    /** Readers have not seen a row that waits. The last row of a space stays, because the next position follows it. */
    private static final String MAY_DELETE = """
            position > 0 AND (position < (SELECT max(position) FROM directory.change WHERE space = old.space)
                              OR NOT EXISTS (SELECT FROM directory.space WHERE space = old.space))""";
    private static final String DELETE_OLD = """
            DELETE FROM directory.change WHERE ctid = ANY (ARRAY(
                SELECT ctid FROM directory.change AS old WHERE %s AND at < ? ORDER BY at, number LIMIT ?))"""
            .formatted(MAY_DELETE);

    /** A new row. The name of a sender is its detail, unless the event has another. */
    public record Row(Caller caller, Event event) {
    }

    private ChangeTable() {
    }

    /** Adds one row. */
    public static void add(Connection connection, Caller caller, Instant now, Event event) throws SQLException {
        add(connection, List.of(new Row(caller, event)), now);
    }

    /** Adds rows in this order, with one statement, after the changes and in their transaction. */
    public static void add(Connection connection, List<Row> rows, Instant now) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        List<Event> events = rows.stream().map(Row::event).toList();
        long folders = events.stream().filter(event -> event.target().path().isFolder()).count();
        Sql.run(connection, INSERT, now,
                (int) Math.min(MAX_LISTED, MAX_LISTED_IN_ALL / Math.max(1, folders)),
                Sql.array(connection, "text", rows, row -> row.caller().name()),
                Sql.array(connection, "text", rows, row -> row.caller().client()),
                Sql.array(connection, "integer", events, event -> event.target().space()),
                Sql.array(connection, "text", events, event -> event.action().text()),
                Sql.array(connection, "bigint", events, event -> event.target().entry().orElse(null)),
                Sql.array(connection, "boolean", events, event -> event.target().path().isFolder()),
                Sql.array(connection, "text", events, event -> event.target().path().toString()),
                Sql.array(connection, "text", events, event -> folders(event.target())),
                Sql.array(connection, "text", events,
                        event -> event.source().map(source -> source.path().toString()).orElse(null)),
                Sql.array(connection, "text", events, event -> event.source().map(ChangeTable::folders).orElse(null)),
                Sql.array(connection, "text", rows, row -> row.event().detail().or(row.caller()::sender).orElse(null)),
                Sql.array(connection, "text", events, event -> event.removal().map(Removal::versionId).orElse(null)),
                Sql.array(connection, "boolean", events,
                        event -> event.removal().filter(Removal::isNewMarker).isPresent()),
                Sql.array(connection, "uuid", rows, row -> row.caller().account().orElse(null)),
                Sql.array(connection, "uuid", rows, row -> row.caller().loggedSignIn().orElse(null)),
                Sql.array(connection, "uuid", events, event -> event.rewind().map(OfRewind::id).orElse(null)),
                Sql.array(connection, "uuid", events, event -> event.rewind().flatMap(OfRewind::undone).orElse(null)));
    }

    /** Deletes up to {@code limit} rows that are older than a year, the oldest first. Returns their number. */
    public static int deleteOld(Connection connection, Instant now, int limit) throws SQLException {
        return Sql.run(connection, DELETE_OLD, now.minus(RETENTION), limit);
    }

    /** An array of arrays must be rectangular, so each is sent as a text. */
    private static String folders(EntryPath path) {
        return path.folders().stream().map(Object::toString).collect(Collectors.joining(",", "{", "}"));
    }
}
