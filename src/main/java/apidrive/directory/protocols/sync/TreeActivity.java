package apidrive.directory.protocols.sync;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.log.Fold;
import apidrive.directory.files.log.LoggedChange;
import apidrive.directory.files.log.VisibleLog;
import com.google.common.collect.Iterables;

/**
 * Tells who did what in a {@link PersonalTree}, as far as the {@link VisibleLog} of each space has it. The number of a
 * change orders those of all spaces. For one request; not thread-safe.
 */
public record TreeActivity(Database database, PersonalTree tree) {
    /** No index leads to the changes in a folder, so only this many of a space's newest rows are examined. */
    private static final int MAX_EXAMINED = 20_000;
    /** Rows are read by position, which a slow transaction gets after those with higher numbers. */
    private static final int MAX_OVERTAKING = 50;
    /** After this, no further space is read. Other people decide how many shares a person receives. */
    private static final Duration MAX_TIME = Duration.ofSeconds(5);

    private static final String NEWEST = """
            AND action IN ('write', 'create', 'copy', 'move', 'trash', 'restore', 'delete', 'share', 'unshare')
            AND number < ? ORDER BY position DESC LIMIT ?""";
    private static final String OF_FILE = "AND entry = ? " + NEWEST;
    private static final String BELOW = """
            AND (folders || entry || CASE WHEN action = 'move' THEN old_folders END) && ?
            AND position > (SELECT max(position) - %d FROM directory.change WHERE space = ?)
            %s""".formatted(MAX_EXAMINED, NEWEST);

    /**
     * A change with the paths that it had, below the present names of the mounts. It has at least one path.
     *
     * @param actorName the display name of the account that has made it; empty for other actors
     * @param path      empty if the entry has left the tree
     * @param oldPath   where a moved entry was; empty if that was outside the tree
     */
    public record Item(long number, LoggedChange change, Optional<String> actorName, Optional<String> path,
            Optional<String> oldPath) {
    }

    private record Row(long number, LoggedChange change, String space, List<Long> entries, List<Long> oldEntries) {
    }

    /** Returns up to {@code limit} changes of an entry or below it with numbers under {@code before}, newest first. */
    public List<Item> of(TreeEntry entry, long before, int limit) {
        Map<String, List<Long>> tops = new HashMap<>();
        tree.tops(entry.path())
                .forEach(top -> tops.computeIfAbsent(top.space(), _ -> new ArrayList<>()).add(top.entry()));
        List<String> own = tree.spaces().stream().filter(tops::containsKey).toList();
        List<String> shared = tops.keySet().stream().filter(space -> !own.contains(space)).toList();
        own.forEach(space -> Fold.catchUp(database, space));
        Fold.catchUpBriefly(database, shared);
        long deadline = System.nanoTime() + MAX_TIME.toNanos();
        List<Row> newest = List.of();
        for (String space : Iterables.concat(own, shared)) {
            List<Row> more = database.inSnapshot(connection ->
                    read(connection, space, tops.get(space), entry.isFolder(), before, limit + MAX_OVERTAKING));
            newest = Stream.concat(newest.stream(), more.stream())
                    .sorted(Comparator.comparingLong(Row::number).reversed()).limit(limit).toList();
            if (System.nanoTime() - deadline > 0) {
                break;
            }
        }
        Map<String, String> names = new HashMap<>();
        return newest.stream().map(row -> item(row, names))
                .filter(item -> item.path().isPresent() || item.oldPath().isPresent()).toList();
    }

    private List<Row> read(Connection connection, String space, List<Long> tops, boolean isFolder, long before,
            int count) throws SQLException {
        Optional<VisibleLog> log = VisibleLog.of(connection, space, tree.caller());
        if (log.isEmpty()) {
            return List.of();
        }
        Sql.Reader<Row> reader = row -> new Row(row.getLong("number"), LoggedChange.of(row), space,
                Sql.list(row, "entries", Long.class), Sql.list(row, "old_entries", Long.class));
        PageBuilder<Row> page = new PageBuilder<>(PageLimit.ofAnswer(count), row -> row.change().pageBytes());
        return (isFolder
                ? log.get().read(connection, page, reader, BELOW, Sql.array(connection, "bigint", tops, top -> top),
                        log.get().space(), before, count)
                : log.get().read(connection, page, reader, OF_FILE, tops.get(0), before, count)).items();
    }

    private Item item(Row row, Map<String, String> names) {
        LoggedChange change = row.change();
        Optional<String> actorName = change.actor().filter(_ -> change.ids().account().isPresent())
                .map(actor -> names.computeIfAbsent(actor,
                        name -> database.autocommit(connection -> Recipients.displayName(connection, name))));
        return new Item(row.number(), change, actorName,
                change.path().flatMap(path -> tree.pathOf(FilePath.parse(row.space(), path), row.entries())),
                change.oldPath().filter(_ -> change.action() == Action.MOVE)
                        .flatMap(path -> tree.pathOf(FilePath.parse(row.space(), path), row.oldEntries())));
    }
}
