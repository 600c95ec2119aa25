package apidrive.directory.files.rows;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Renames;
import apidrive.directory.files.history.Places;
import apidrive.directory.files.history.TrashGroups;

/** Moves files and folders to the trash. The calling method owns the transaction. */
public final class TrashRows {
    private static final String INSERT = """
            INSERT INTO directory.trash (space, entry, path, deleted_at, ends_at, owner, is_moved, deleted_by,
                                         group_id, deleted_with)
            SELECT space, entry, path, now,
                   CASE WHEN ends_at <= now THEN directory.guarded(ends_at)
                        ELSE COALESCE(ends_at, now + make_interval(days => history_days)) END,
                   owner, is_moved, deleted_by, group_id, deleted_with
              FROM unnest(?::bigint[], ?::text[], ?::timestamptz[], ?::text[], ?::boolean[], ?::text[], ?::uuid[],
                          ?::uuid[])
                   AS item (entry, path, ends_at, owner, is_moved, deleted_by, group_id, deleted_with),
                   (SELECT ?::timestamptz) AS given (now), directory.space
             WHERE space = ?""";
    private static final String MOVE = """
            WITH leaving AS (SELECT * FROM directory.entry WHERE space = ? AND entry = ANY (?)), saved AS (%s)
            UPDATE directory.entry AS moved
               SET parent = (SELECT entry FROM directory.entry
                              WHERE space = moved.space AND parent IS NULL AND key = 'trash/'),
                   key = entry || CASE WHEN version IS NULL THEN '/' ELSE '' END, moved_at = now(),
                   placed_at = GREATEST(?::timestamptz, placed_at, created_at)
             WHERE space = ? AND entry = ANY (?)""".formatted(Places.SAVE);

    /**
     * A locked file or folder.
     *
     * @param endsAt  when it is deleted for good; empty for the end of the history of its space
     * @param isMoved whether its bytes have moved onto another file or to another space
     */
    public record NewItem(long entry, FilePath path, Caller caller, Optional<Instant> endsAt, boolean isMoved) {
        private String client() {
            return TrashGroups.client(caller, isMoved);
        }

        /** Only an ordinary deletion can be a part of a {@linkplain Renames save}. */
        private UUID deletedWith() {
            return isMoved || endsAt.isPresent() ? null : Renames.credential(caller);
        }
    }

    private TrashRows() {
    }

    public static void add(Connection connection, int space, List<NewItem> items, Instant now) throws SQLException {
        if (items.isEmpty()) {
            return;
        }
        Map<String, UUID> groups = new HashMap<>();
        for (String client : items.stream().map(NewItem::client).distinct().sorted().toList()) {
            groups.put(client, TrashGroups.find(connection, space, client, now));
        }
        Array entries = Sql.array(connection, "bigint", items, NewItem::entry);
        Sql.run(connection, INSERT, entries, Sql.array(connection, "text", items, item -> item.path().toString()),
                Sql.array(connection, "timestamptz", items, item -> item.endsAt().map(Instants::utc).orElse(null)),
                Sql.array(connection, "text", items, item -> item.caller().ownerId(item.path())),
                Sql.array(connection, "boolean", items, NewItem::isMoved),
                Sql.array(connection, "text", items, NewItem::client),
                Sql.array(connection, "uuid", items, item -> groups.get(item.client())),
                Sql.array(connection, "uuid", items, NewItem::deletedWith), now, space);
        // Second, because only the item's end tells the trigger that a locked file goes behind a delete marker.
        Sql.run(connection, MOVE, space, entries, now, now, space, entries);
    }
}
