package apidrive.directory.files.rewind;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.history.History;
import apidrive.directory.files.history.Places;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.quota.Ledger;
import apidrive.directory.files.rows.LockRows;

/**
 * Reads and changes the rows of a {@link Batch}, and counts and logs what it does. It has the effects of the methods
 * of {@link Change}, but runs each statement once for all entries, which is ten times as fast. It ends the locks on
 * what it changes, so that their programs notice.
 */
final class BatchRows {
    /** The placeholder finds one row of {@code entry} for each step. */
    private static final String READ = """
            SELECT step.entry, found.entry, found.parent, found.key,
                   EXISTS (SELECT FROM directory.trash
                            WHERE space = found.space AND entry = found.entry AND ends_at = '%s' OFFSET 0)
              FROM unnest(?::bigint[], ?::bigint[], ?::text[]) AS step (entry, parent, key),
                   LATERAL (SELECT * FROM directory.entry WHERE space = ? AND %%s LIMIT 1) AS found"""
            .formatted(History.NO_END);
    private static final String BY_NUMBER = READ.formatted("entry = step.entry");
    private static final String BY_PLACE =
            READ.formatted("parent = step.parent AND key = step.key COLLATE \"C\" AND entry <> step.entry");
    /** The entries that object lock keeps from these places. A file behind a delete marker may return to its key. */
    private static final String LOCKED = """
            SELECT step.entry
              FROM (SELECT ?::integer) AS given (space),
                   unnest(?::bigint[], ?::bigint[], ?::text[]) AS step (entry, parent, key),
                   LATERAL (SELECT * FROM directory.lockable_key(space, step.entry) OFFSET 0) AS present
             WHERE directory.uses_object_lock(space)
               AND CASE WHEN NOT EXISTS (SELECT FROM directory.lockable_key(space, step.parent) AS folder
                                          WHERE folder.bucket = present.bucket
                                            AND folder.key || step.key = present.key)
                        THEN directory.lock_refusal(space, step.entry) IS NOT NULL END""";
    /** A null parent is the trash. */
    private static final String MOVE = """
            WITH leaving AS (
                SELECT found.*, step.*
                  FROM unnest(?::bigint[], ?::bigint[], ?::text[]) AS step (id, to_parent, to_key),
                       LATERAL (SELECT ctid AS address, * FROM directory.entry
                                 WHERE space = ? AND entry = id LIMIT 1) AS found),
            saved AS (%s),
            bin AS (SELECT entry FROM directory.entry WHERE space = ? AND parent IS NULL AND key = 'trash/')
            UPDATE directory.entry AS moved
               SET parent = COALESCE(to_parent, (SELECT entry FROM bin)), key = to_key,
                   moved_at = CASE WHEN moved.parent = to_parent THEN moved.moved_at ELSE now() END,
                   placed_at = GREATEST(?::timestamptz, moved.placed_at, moved.created_at)
              FROM leaving WHERE moved.ctid = leaving.address""".formatted(Places.SAVE);
    private static final String ADD_TO_TRASH = """
            INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at, deleted_by, group_id)
            SELECT space, entry, item.path, now, now + make_interval(days => history_days), 'rewind', id
              FROM unnest(?::bigint[], ?::text[]) AS item (entry, path), (SELECT ?::timestamptz) AS given (now),
                   directory.space JOIN directory.rewind USING (space)
             WHERE space = ?""";
    private static final String REMOVE_FROM_TRASH = """
            DELETE FROM directory.trash WHERE ctid = ANY (ARRAY(
                SELECT (SELECT ctid FROM directory.trash WHERE space = ? AND entry = id)
                  FROM unnest(?::bigint[]) AS id))""";
    /**
     * A folder that was deleted for good gets its number again, so that the places in it stay valid. It is marked as a
     * copy, because the original may have moved to another space.
     */
    private static final String CREATE_FOLDERS = """
            INSERT INTO directory.entry (entry, parent, key, space, copy_mark, stored_at, created_at)
            SELECT step.*, given.space, nextval('directory.entry_entry_seq'), now,
                   GREATEST(now, (SELECT max(until) FROM directory.place
                                   WHERE space = given.space AND entry = step.entry))
              FROM unnest(?::bigint[], ?::bigint[], ?::text[]) AS step (entry, parent, key),
                   (SELECT ?::integer, ?::timestamptz) AS given (space, now)""";
    /** In a bucket with versioning, the replaced version does not retire. Returns what each file adds to the quota. */
    private static final String REVERT = """
            WITH given AS (SELECT ?::integer AS space, ?::timestamptz AS now, ?::uuid AS author),
            chosen AS (
                SELECT file.*, earlier.*, current.*,
                       (SELECT versioning IS NULL FROM directory.entry
                         WHERE space = given.space AND entry = step.bucket) AS retires
                  FROM given, unnest(?::bigint[], ?::integer[], ?::bigint[]) AS step (entry, version, bucket),
                       LATERAL (SELECT ctid AS file_row, version + 1 AS next FROM directory.entry
                                 WHERE space = given.space AND entry = step.entry LIMIT 1) AS file,
                       LATERAL (SELECT * FROM directory.version
                                 WHERE space = given.space AND entry = step.entry AND version = step.version
                                 LIMIT 1) AS earlier,
                       LATERAL (SELECT ctid AS current_row, content AS current_content FROM directory.version
                                 WHERE space = given.space AND entry = step.entry AND version = next - 1
                                 LIMIT 1) AS current),
            added AS (
                INSERT INTO directory.version (space, entry, version, content, media_type, headers, metadata,
                                               stored_at, mtime, executable, modified_by, s3_tags, s3_checksum, btime)
                SELECT given.space, entry, next, content, media_type, headers, metadata, now,
                       COALESCE(mtime, extract(epoch FROM stored_at)::numeric), executable, author,
                       s3_tags, s3_checksum, btime
                  FROM chosen, given),
            replaced AS (
                UPDATE directory.version SET replaced_at = now(), retired_at = CASE WHEN retires THEN given.now END
                  FROM chosen, given WHERE version.ctid = current_row),
            switched AS (
                UPDATE directory.entry SET version = next, stored_at = now
                  FROM chosen, given WHERE entry.ctid = file_row)
            SELECT entry,
                   (SELECT size FROM directory.content WHERE space = chosen.space AND content = chosen.content)
                   - (SELECT size * retires::integer FROM directory.content
                       WHERE space = chosen.space AND content = current_content)
              FROM chosen""";

    /**
     * A file or folder as it is now.
     *
     * @param path      if its path is too long, its key in the top folder
     * @param usesQuota whether it is outside the trash, or an S3 delete marker hides it
     */
    record Row(long entry, long parent, String key, Location folder, EntryPath path, boolean usesQuota) {
    }

    private record Stored(long step, long entry, long parent, String key, boolean isBehindMarker) {
    }

    private final Change change;
    private final Connection connection;
    private final Found top;
    private final Event.OfRewind rewind;

    BatchRows(Change change, Found top, UUID rewind) throws SQLException {
        this.change = change;
        this.connection = change.connection();
        this.top = top;
        this.rewind = new Event.OfRewind(rewind, Optional.empty());
    }

    /** Returns the entries of the steps by their numbers, as far as they exist. */
    Map<Long, Row> read(List<Step> steps) throws SQLException {
        return read(BY_NUMBER, steps);
    }

    /** Returns the other entries that have the places to which the steps move, by the steps' entry numbers. */
    Map<Long, Row> holders(List<Step> steps) throws SQLException {
        return read(BY_PLACE, steps);
    }

    /** Returns the numbers of the entries that object lock keeps from the places of their steps. */
    Set<Long> lockedAgainst(List<Step> steps) throws SQLException {
        return locked(array("bigint", steps, Step::entry), array("bigint", steps, Step::parent),
                array("text", steps, Step::key));
    }

    /** Returns the numbers of the entries that object lock keeps out of the trash. */
    Set<Long> locked(Collection<Row> rows) throws SQLException {
        return locked(array("bigint", rows, Row::entry), null, null);
    }

    private Set<Long> locked(Array entries, Array parents, Array keys) throws SQLException {
        return Set.copyOf(Sql.rows(connection, LOCKED, row -> row.getLong(1), top.space(), entries, parents, keys));
    }

    Map<Long, Location> locate(List<Long> folders) throws SQLException {
        return Location.find(connection, top, folders);
    }

    /** Makes each entry an item of the trash, also if it is in a deleted folder. */
    void moveToTrash(List<Row> rows) throws SQLException {
        if (rows.isEmpty()) {
            return;
        }
        List<Row> live = rows.stream().filter(Row::usesQuota).toList();
        change.addUsed(-Ledger.usedBy(connection, top.space(), live.stream().map(Row::entry).toList()));
        Array entries = array("bigint", rows, Row::entry);
        move(entries, array("bigint", rows, _ -> null),
                array("text", rows, row -> row.entry() + (row.key().endsWith("/") ? "/" : "")));
        Sql.run(connection, ADD_TO_TRASH, entries, array("text", rows, row -> row.path().path().toString()),
                change.now(), top.space());
        log(live.stream().map(row -> Event.of(Action.TRASH, row.path())).toList());
    }

    /** Moves entries to free places in {@code targets}, and creates the folders that {@code found} lacks. */
    void move(List<Step> steps, Map<Long, Row> found, Map<Long, Location> targets) throws SQLException {
        List<Step> moved = steps.stream().filter(step -> found.containsKey(step.entry())).toList();
        List<Step> created = steps.stream().filter(step -> !found.containsKey(step.entry())).toList();
        change.addUsed(Ledger.usedBy(connection, top.space(),
                moved.stream().map(Step::entry).filter(entry -> !found.get(entry).usesQuota()).toList()));
        Array entries = array("bigint", moved, Step::entry);
        Sql.run(connection, REMOVE_FROM_TRASH, top.space(), entries);
        move(entries, array("bigint", moved, Step::parent), array("text", moved, Step::key));
        Sql.run(connection, CREATE_FOLDERS, array("bigint", created, Step::entry),
                array("bigint", created, Step::parent), array("text", created, Step::key), top.space(), change.now());
        List<Event> events = new ArrayList<>();
        for (Step step : steps) {
            EntryPath to = targets.get(step.parent()).child(step.key(), step.entry()).orElseThrow();
            Row from = found.get(step.entry());
            events.add(from == null ? Event.of(Action.CREATE, to)
                    : from.folder().isLive() ? Event.of(Action.MOVE, to).from(from.path())
                    : Event.of(Action.RESTORE, to));
        }
        log(events);
    }

    /** Gives live files a copy of an earlier version; returns how many of them still had that version. */
    int revert(List<Step> steps, Map<Long, Row> found) throws SQLException {
        LockRows.deleteOn(connection, top.space(), array("bigint", steps, Step::entry));
        List<Event> events = Sql.rows(connection, REVERT, row -> {
            change.addUsed(row.getLong(2));
            return Event.of(Action.WRITE, found.get(row.getLong(1)).path());
        }, top.space(), change.now(), change.caller().account().orElse(null), array("bigint", steps, Step::entry),
                array("integer", steps, Step::version),
                array("bigint", steps, step -> found.get(step.entry()).path().entries().get(1)));
        log(events);
        return events.size();
    }

    private void log(List<Event> events) throws SQLException {
        change.log(events.stream().map(event -> event.within(rewind)).toList());
    }

    private void move(Array entries, Array parents, Array keys) throws SQLException {
        LockRows.deleteOn(connection, top.space(), entries);
        Sql.run(connection, MOVE, entries, parents, keys, top.space(), change.now(), top.space(), change.now());
    }

    private Map<Long, Row> read(String sql, List<Step> steps) throws SQLException {
        List<Stored> stored = Sql.rows(connection, sql, row -> new Stored(row.getLong(1), row.getLong(2),
                row.getLong(3), row.getString(4), row.getBoolean(5)), array("bigint", steps, Step::entry),
                array("bigint", steps, Step::parent), array("text", steps, Step::key), top.space());
        Map<Long, Location> folders = locate(stored.stream().map(Stored::parent).toList());
        Map<Long, Row> rows = new HashMap<>();
        for (Stored one : stored) {
            Location folder = folders.get(one.parent());
            EntryPath path = folder.child(one.key(), one.entry()).orElseGet(() -> new EntryPath(top.space(),
                    new FilePath(top.path().space(), List.of(one.key())), List.of(top.last(), one.entry())));
            rows.put(one.step(), new Row(one.entry(), one.parent(), one.key(), folder, path,
                    folder.isLive() || one.isBehindMarker()));
        }
        return rows;
    }

    private <T> Array array(String type, Collection<T> items, Function<T, ?> value) throws SQLException {
        return Sql.array(connection, type, items, value);
    }
}
