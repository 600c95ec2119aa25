package apidrive.directory.features.imported;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.ImportedRows;
import apidrive.directory.files.rows.ImportedRows.Source;
import apidrive.directory.files.trash.Trash;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.VersionDraft;
import apidrive.directory.files.version.WrittenVersion;

/**
 * Makes the ordinary changes of files as {@link Caller#IMPORT}, and records the source of each in the same
 * transaction. Methods throw like those of {@link Directory}. Thread-safe.
 */
public final class ImportedFiles {
    private static final String PAGE = """
            SELECT entry.entry, parent, key, source.*, entry.version <> written_version AS is_changed,
                   (SELECT sha256 FROM directory.version JOIN directory.content USING (space, content)
                     WHERE (entry, space, version) = (entry.entry, entry.space, entry.version)) AS sha256
              FROM directory.entry LEFT JOIN LATERAL (
                   SELECT file_id, place, state, version AS written_version, mtime FROM directory.imported_entry
                    WHERE entry = entry.entry AND space = entry.space AND instance = ? LIMIT 1) AS source ON true
             WHERE space = ? AND parent IS NOT NULL AND (parent, key) > (?, ?)
             ORDER BY parent, key LIMIT ?""";
    /** The end stays as it is. Items with one time and one person were deleted together. */
    private static final String DATE_DELETION = """
            UPDATE directory.trash
               SET path = given.path, deleted_at = LEAST(deleted_at, given.at), deleted_by = given.name || ' import',
                   group_id = md5(concat(space, given.name, given.at))::uuid
              FROM (SELECT ?::text, ?::timestamptz, ?::text) AS given (path, at, name)
             WHERE space = ? AND entry = ?""";

    /**
     * A file or folder of a space or of its trash.
     *
     * @param sha256 of the current version; empty for a folder
     * @param origin empty unless an import from this Nextcloud has brought it
     */
    public record Listed(long entry, long parent, String key, Optional<Digest> sha256, Optional<Origin> origin) {
    }

    /**
     * What the last run has recorded.
     *
     * @param state     null for a folder
     * @param mtime     the date of the last imported version, in seconds since 1970
     * @param isChanged whether the file has got another version on the drive since
     */
    public record Origin(long fileId, String place, String state, long mtime, boolean isChanged) {
    }

    /** A page of the entries of a space, and the entry that is its top folder. */
    public record Page(long top, List<Listed> entries) {
    }

    /** Where an item of Nextcloud's trash was, and when and by which account it was deleted. */
    public record Deletion(FilePath formerPath, Instant at, Optional<String> by) {
    }

    private final Directory directory;
    private final Database database;

    public ImportedFiles(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns the entries that follow the one with this parent and key, in that order, as far as they fit. */
    public Page list(String space, String instance, long afterParent, String afterKey, PageLimit limit) {
        return database.inTransactionByIndex(connection -> {
            Found top = PathLookup.require(connection, FilePath.parse(space, ""), Caller.IMPORT);
            PageBuilder<Listed> page = new PageBuilder<>(limit, entry -> PageLimit.bytes(entry.key())
                    + entry.origin().map(origin -> PageLimit.bytes(origin.place() + origin.state())).orElse(0));
            return new Page(top.last(), page.read(connection, PAGE, ImportedFiles::listed, instance, top.space(),
                    afterParent, afterKey, page.wanted()).items());
        });
    }

    /** Writes the next version of a file. See {@link ImportedRows.Written} for the last two parameters. */
    public void put(FilePath path, VersionDraft draft, Source source, String state, Optional<String> author) {
        if (path.isFolder() || path.isPublic()) {
            throw MALFORMED.because("an import writes only files of people and groups");
        }
        directory.changeFiles(Action.WRITE, List.of(path), Caller.IMPORT, change -> {
            WrittenVersion written = Directory.put(change, path, Precondition.NONE, draft);
            change.recordImport(written.file().space(), new ImportedRows.Row(written.file().entry().orElseThrow(),
                    source, Optional.of(new ImportedRows.Written(written.version(), state, author))));
            return null;
        });
    }

    /** Records the source of a file or folder. Creates the folder if it is missing. */
    public void place(FilePath path, Source source) {
        directory.run(Action.CREATE, path, Caller.IMPORT, change -> {
            if (path.isFolder()) {
                Directory.createFolder(change, path);
            }
            record(change, path, source);
        });
    }

    /** Moves a file or folder to the trash, for the full time of its space. */
    public void trash(FilePath path, Source source, Optional<Deletion> deletion) {
        directory.run(Action.TRASH, path, Caller.IMPORT, change -> {
            Found item = record(change, path, source);
            Trash.add(change, path, Precondition.NONE);
            ImportedRows.makeRoomForHistory(change.connection(), item.space());
            if (deletion.isPresent()) {
                Sql.run(change.connection(), DATE_DELETION, deletion.get().formerPath().toString(),
                        deletion.get().at(), deletion.get().by().orElse(Caller.IMPORT.name()), item.space(),
                        item.last());
            }
        });
    }

    private static Found record(Change change, FilePath path, Source source) throws SQLException {
        Found found = PathLookup.require(change.connection(), path, Caller.IMPORT);
        change.recordImport(found.space(), new ImportedRows.Row(found.last(), source, Optional.empty()));
        return found;
    }

    private static Listed listed(ResultSet row) throws SQLException {
        Optional<Origin> origin = row.getString("place") == null ? Optional.empty()
                : Optional.of(new Origin(row.getLong("file_id"), row.getString("place"), row.getString("state"),
                        row.getLong("mtime"), row.getBoolean("is_changed")));
        return new Listed(row.getLong("entry"), row.getLong("parent"), row.getString("key"),
                Optional.ofNullable(row.getBytes("sha256")).map(Digest::ofBytes), origin);
    }
}
