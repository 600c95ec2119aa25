package apidrive.directory.features.owner;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.owner.Strangers;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;

/**
 * Deletes what strangers have stored in the directory, in batches: versions, files, folders, objects and uploads. Each
 * version and each object has its own owner, so the same bytes stay if another client has stored or copied them too.
 * A file or folder that still contains another's data passes to the operator. Thread-safe.
 */
public final class StrangersRemoval {
    private static final int BATCH = 1_000;  // rows per transaction
    private static final List<String> SPACES = List.of("public", "sos", "dtfc");

    private static final String DELETE_VERSIONS = """
            DELETE FROM directory.version WHERE (space, entry, version) IN (
                SELECT space, entry, version FROM directory.version WHERE space = ? AND owner BETWEEN ? AND ? LIMIT ?)
            RETURNING entry, content""";
    private static final String EMPTY_FOLDERS = """
            SELECT entry FROM directory.entry AS folder
             WHERE space = ? AND owner BETWEEN ? AND ? AND version IS NULL
               AND NOT EXISTS (SELECT FROM directory.entry WHERE space = folder.space AND parent = folder.entry)
             LIMIT ?""";
    private static final String PASS_ON = """
            UPDATE directory.entry SET owner = 'operator' WHERE (space, entry) IN (
                SELECT space, entry FROM directory.entry WHERE space = ? AND owner BETWEEN ? AND ? LIMIT ?)""";
    private static final String PASS_ON_TRASH = PASS_ON.replace("directory.entry", "directory.trash");
    private static final String DELETE_OWNED = """
            DELETE FROM directory.%1$s
             WHERE ctid = ANY (ARRAY(SELECT ctid FROM directory.%1$s WHERE owner BETWEEN ? AND ? LIMIT ?))
            RETURNING %2$s, NULL, 0""";
    /** The name of a dtfc file passes to another client that has stored these bytes under it. */
    private static final String PASS_ON_NAMES = """
            UPDATE directory.dtfc_name SET owner = version.owner
              FROM directory.space JOIN directory.entry AS top USING (space)
              JOIN directory.entry AS file ON (file.space, file.parent) = (top.space, top.entry)
              JOIN directory.version ON (version.space, version.entry) = (file.space, file.entry)
             WHERE dtfc_name.owner BETWEEN ? AND ? AND space.name = 'dtfc' AND top.parent IS NULL
               AND file.key = encode(sha512, 'hex') AND metadata ->> 'file-name' = dtfc_name.name""";

    private final Directory directory;
    private final Database database;

    public StrangersRemoval(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns when all is deleted. The bytes of files stay for the restore window. */
    public void remove(Strangers strangers, Caller administrator) {
        deleteAll("upload", "pin", strangers);
        deleteAll("object_pin", "pin", strangers);
        for (String space : SPACES) {
            FilePath top = FilePath.parse(space, "");
            boolean hasMore = true;
            while (hasMore) {
                hasMore = directory.change(Action.PURGE, top, administrator, change -> removeBatch(change,
                        PathLookup.find(change.connection(), top, administrator), strangers));
            }
        }
        database.inTransactionByIndex(connection ->
                Sql.run(connection, PASS_ON_NAMES, strangers.first(), strangers.last()));
        deleteAll("dead_properties", "NULL::uuid", strangers);
        deleteAll("dtfc_name", "NULL::uuid", strangers);
        deleteAll("dtfc_tombstone", "NULL::uuid", strangers);
    }

    /** Returns false if nothing was left. */
    private static boolean removeBatch(Change change, Found top, Strangers strangers) throws SQLException {
        int space = top.space();
        Connection connection = change.connection();
        Object[] owned = {space, strangers.first(), strangers.last(), BATCH};
        Set<Long> files = new TreeSet<>();
        List<UUID> contents = new ArrayList<>();
        Sql.each(connection, DELETE_VERSIONS, row -> {
            files.add(row.getLong(1));
            contents.add(row.getObject(2, UUID.class));
        }, owned);
        if (files.isEmpty()) {
            List<Long> folders = Sql.rows(connection, EMPTY_FOLDERS, row -> row.getLong(1), owned);
            change.log(EntryPath.find(connection, top, folders).values().stream()
                    .map(folder -> Event.of(Action.DELETE, folder)).toList());
            EntryRows.delete(connection, space, folders, change.now());
            return !folders.isEmpty() || Sql.run(connection, PASS_ON, owned) > 0
                    || Sql.run(connection, PASS_ON_TRASH, owned) > 0;
        }
        FileRows.release(connection, space, contents, change.releaseAt());
        Map<Long, EntryPath> paths = EntryPath.find(connection, top, files);
        EntryRows.repairAfterDeletion(connection, space, files, change.now());
        Set<Long> kept = EntryPath.find(connection, top, files).keySet();
        change.log(paths.entrySet().stream().map(file ->
                Event.of(kept.contains(file.getKey()) ? Action.WRITE : Action.DELETE, file.getValue())).toList());
        return true;
    }

    /** Deletes the rows of a table, and releases the pins that the expression {@code pin} gives. */
    private void deleteAll(String table, String pin, Strangers strangers) {
        boolean hasMore = true;
        while (hasMore) {
            hasMore = database.inTransactionByIndex(connection -> {
                List<Deleted> pins = Sql.rows(connection, DELETE_OWNED.formatted(table, pin), Deleted::of,
                        strangers.first(), strangers.last(), BATCH);
                PendingReleases.add(connection, pins, directory.now());
                return !pins.isEmpty();
            });
        }
    }
}
