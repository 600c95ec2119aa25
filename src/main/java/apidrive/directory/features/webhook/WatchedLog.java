package apidrive.directory.features.webhook;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.features.webhook.EventFilter.Kind;
import apidrive.directory.features.webhook.Message.FileEvent;

/** Turns the rows of the log that follow a webhook's cursor into messages. The connection must have a snapshot. */
record WatchedLog(Connection connection, Webhook webhook) {
    private static final PageLimit PAGE = new PageLimit(200, 128 << 10);  // each webhook may keep one in memory
    private static final String EPOCH = "SELECT epoch FROM directory.identity";
    private static final String ROWS = """
            SELECT position, is_folder AND objects IS NOT NULL FROM directory.change
             WHERE space = ? AND position >= ? ORDER BY position LIMIT %d""".formatted(PAGE.items());
    /** Each file has two numbers: for its removal from the old path of a move, and for the event at its path. */
    private static final String EVENTS = """
            SELECT position, event, at, actor, CASE WHEN is_source THEN old_path ELSE path END AS path,
                   item ->> 0 AS name, item ->> 1 AS version_id, (item ->> 2)::bigint AS size, item ->> 3 AS tag,
                   (item ->> 4)::boolean AS is_marker, is_source, action
              FROM directory.change, jsonb_array_elements(objects::jsonb) WITH ORDINALITY AS file (item, step),
                   LATERAL (VALUES (2 * step - 2, true), (2 * step - 1, false)) AS side (event, is_source)
             WHERE space = ? AND position BETWEEN ? AND ? AND (position > ? OR event >= ?)
               AND (action = 'move' OR NOT is_source)
             ORDER BY position, event LIMIT %d""".formatted(PAGE.items() + 1);

    /** Some messages in their order, and the cursor that follows them. There may be none although more follow. */
    record Batch(List<Message> messages, Cursor end) {
        static Batch of(Message message) {
            return new Batch(List.of(message), message.after());
        }
    }

    private record Row(long position, boolean listsFolder) {
    }

    /** {@code isListed} is false if the event stands for all files of a folder. */
    private record Item(Cursor place, Kind kind, boolean isListed, FileEvent event) {
    }

    Batch next(Instant now) throws SQLException {
        Cursor from = webhook.cursor();
        long epoch = Sql.first(connection, EPOCH, row -> row.getLong(1)).orElse(from.epoch());
        if (epoch != from.epoch()) {
            return missed("directory-restored", now, new Cursor(epoch, from.position(), from.event()));
        }
        List<Row> rows = Sql.rows(connection, ROWS, row -> new Row(row.getLong(1), row.getBoolean(2)),
                webhook.space(), from.position());
        if (rows.isEmpty()) {
            return new Batch(List.of(), from);
        }
        if (rows.get(0).position() > from.position()) {
            return missed("log-expired", now, from.atRow(rows.get(0).position()));
        }
        long last = lastToRead(rows);
        Page<Item> page = new PageBuilder<Item>(PAGE, item -> PageLimit.bytes(item.event().path())).read(connection,
                EVENTS, this::item, webhook.space(), from.position(), last, from.position(), from.event());
        return new Batch(page.items().stream().map(this::message).flatMap(Optional::stream).toList(),
                page.continuesAfter().map(item -> item.place().next()).orElse(from.atRow(last + 1)));
    }

    /** Stops before a gap, and after the first folder, because its list can be long. */
    private static long lastToRead(List<Row> rows) {
        int at = 0;
        while (!rows.get(at).listsFolder() && at + 1 < rows.size()
                && rows.get(at + 1).position() == rows.get(at).position() + 1) {
            at++;
        }
        return rows.get(at).position();
    }

    private Batch missed(String reason, Instant now, Cursor after) {
        return webhook.filters().isEmpty() ? new Batch(List.of(), after)
                : Batch.of(Message.missed(webhook, reason, webhook.folder().toString(), now, after));
    }

    private Item item(ResultSet row) throws SQLException {
        Cursor place = new Cursor(webhook.cursor().epoch(), row.getLong("position"), row.getInt("event"));
        Optional<String> name = Optional.ofNullable(row.getString("name"));
        Optional<Long> size = Optional.ofNullable(row.getObject("size", Long.class));
        String action = row.getString("action");
        boolean isSource = row.getBoolean("is_source");
        boolean isCreated = !isSource && (name.isPresent() ? size.isPresent() : !action.matches("trash|delete"));
        String created = action.matches("copy|move") ? "ObjectCreated:Copy" : "ObjectCreated:Put";
        String removed = row.getBoolean("is_marker") ? "ObjectRemoved:DeleteMarkerCreated" : "ObjectRemoved:Delete";
        return new Item(place, isCreated ? Kind.CREATED : Kind.REMOVED, name.isPresent(), new FileEvent(
                isCreated ? created : removed, Instants.instant(row, "at"), row.getString("actor"),
                row.getString("path") + name.orElse(""),
                Optional.ofNullable(row.getString("version_id")).filter(_ -> !isSource),
                size.filter(_ -> isCreated), Optional.ofNullable(row.getString("tag")).filter(_ -> isCreated)));
    }

    private Optional<Message> message(Item item) {
        String folder = webhook.folder().toString();
        String path = item.event().path();
        if (!item.isListed()) {
            boolean isWanted = webhook.filters().stream().anyMatch(filter -> filter.kinds().contains(item.kind())
                    && (path.startsWith(folder + filter.prefix()) || (folder + filter.prefix()).startsWith(path)));
            return Optional.of(Message.missed(webhook, "folder-too-large", path.startsWith(folder) ? path : folder,
                    item.event().at(), item.place().next())).filter(_ -> isWanted);
        }
        return webhook.filters().stream().filter(_ -> path.startsWith(folder))
                .filter(filter -> filter.matches(item.kind(), path.substring(folder.length())))
                .findFirst().map(filter -> Message.of(webhook, filter, item.event(), item.place()));
    }
}
