package apidrive.directory.legacy;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static apidrive.common.problem.Problem.TOO_LARGE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Format;
import apidrive.directory.EntryId;
import apidrive.directory.FilePath;
import apidrive.directory.FileRows;
import apidrive.directory.PathLookup;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/**
 * Finds files and folders by id, path or tag, and reads all their metadata. Unlike {@link apidrive.directory.Listing}
 * it does not paginate: a result with more than {@link #MAX_ROWS} folders and versions fails with TOO_LARGE. Methods
 * throw FILE_NOT_FOUND for entries that are in the trash or that the caller may not see. Thread-safe.
 */
public final class Catalog {
    /** Limits the memory that one result needs. */
    public static final int MAX_ROWS = 20_000;

    /** Adds the path of each {@code entry}, and leaves out the entries in the trash. */
    private static final String WITH_PATH = """
            JOIN LATERAL (
                WITH RECURSIVE up (parent, key, path) AS (
                    SELECT entry.parent, entry.key, '' COLLATE "C"
                     UNION ALL
                    SELECT above.parent, above.key, up.key || up.path
                      FROM up JOIN directory.entry AS above ON above.space = entry.space AND above.entry = up.parent)
                SELECT path FROM up WHERE parent IS NULL AND key = '/') AS place ON true""";
    private static final String PATH = """
            SELECT name, path FROM directory.space JOIN directory.entry USING (space) %s
             WHERE space = ? AND entry = ?""".formatted(WITH_PATH);
    /** One row for each folder and version. The first placeholder is a query for entries and their relative paths. */
    private static final String DETAILS = """
            SELECT chosen.entry, path, created_at, COALESCE(attributes::text, '{}') AS attributes,
                   ARRAY(SELECT tag FROM directory.entry_tag
                          WHERE space = chosen.space AND entry = chosen.entry ORDER BY tag) AS tags,
                   ARRAY(SELECT name
                           FROM directory.share JOIN directory.right USING (space, entry, subject)
                           JOIN directory.account ON account = substring(subject FROM '^account (.*)')::uuid
                          WHERE ? AND space = chosen.space AND entry = chosen.entry
                            AND (ends_at IS NULL OR ends_at > now())
                          ORDER BY name) AS shared_with,
                   (SELECT COALESCE(jsonb_object_agg(name, count), '{}')::text FROM (
                        SELECT CASE WHEN kind = 'server' THEN '' ELSE store.name END AS name, count(*)
                          FROM directory.version JOIN directory.piece_set USING (space, content)
                          JOIN directory.piece USING (space, piece_set) JOIN directory.store USING (store)
                         WHERE ? AND version.space = chosen.space AND version.entry = chosen.entry
                           AND version.version = chosen.version AND state = 'active'
                         GROUP BY 1) AS counts) AS pieces,
                   kept.*
              FROM (%s) AS chosen
              LEFT JOIN LATERAL (
                  SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                   WHERE space = chosen.space AND entry = chosen.entry ORDER BY version) AS kept ON true
             ORDER BY path, kept.file_version LIMIT ?""";
    private static final String ONE = DETAILS.formatted("""
            SELECT *, '' AS path FROM directory.entry WHERE space = ? AND entry = ?""", FileRows.COLUMNS);
    private static final String CHILDREN = DETAILS.formatted("""
            SELECT *, key AS path FROM directory.entry WHERE space = ? AND parent = ? AND key <> ''""",
            FileRows.COLUMNS);
    private static final String TAGGED = DETAILS.formatted("""
            SELECT entry.*, path FROM directory.entry_tag JOIN directory.entry USING (space, entry) %s
             WHERE space = ? AND tag = ?""".formatted(WITH_PATH), FileRows.COLUMNS);
    private static final String IS_OWNER = """
            SELECT 'account ' || account = ANY (?) FROM directory.space WHERE space = ?""";

    private final Database database;

    public Catalog(Database database) {
        this.database = database;
    }

    /** Returns the path that an entry has now. */
    public FilePath path(EntryId id, Caller caller) {
        return database.inSnapshot(connection -> {
            Optional<FilePath> path = Sql.first(connection, PATH,
                    row -> FilePath.parse(row.getString(1), row.getString(2)), id.space(), id.entry());
            if (path.isEmpty() || !PathLookup.find(connection, path.get(), caller).isVisible()) {
                throw FILE_NOT_FOUND.because("there is no file or folder with this id");
            }
            return path.get();
        });
    }

    /** Returns a file or folder; empty if it does not exist or the caller may not see it. */
    public Optional<EntryDetails> find(FilePath path, Caller caller) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.find(connection, path, caller);
            return found.isVisible() ? read(connection, ONE, found, found.last(), caller).stream().findFirst()
                    : Optional.empty();
        });
    }

    public EntryDetails get(FilePath path, Caller caller) {
        return find(path, caller).orElseThrow(() -> PathLookup.notFound(path));
    }

    /** Returns the files and folders that are directly in a folder, sorted by path. */
    public List<EntryDetails> children(FilePath folder, Caller caller) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, folder, caller);
            found.inherited().require(folder, Right.SEE);
            return read(connection, CHILDREN, found, found.last(), caller);
        });
    }

    /** Returns the files and folders with a tag, sorted by path. The caller needs the right to see the whole space. */
    public List<EntryDetails> tagged(String space, String tag, Caller caller) {
        FilePath.requireCharacters(tag);
        return database.inSnapshot(connection -> read(connection, TAGGED,
                PathLookup.require(connection, FilePath.parse(space, ""), caller), tag, caller));
    }

    /** The error for a result with more than {@link #MAX_ROWS} rows. */
    public static ProblemException tooLarge() {
        return TOO_LARGE.because("the list has more than " + MAX_ROWS + " items; the routes below /api/drive "
                + "list any number, page by page");
    }

    private static List<EntryDetails> read(Connection connection, String query, Found base, Object key,
            Caller caller) throws SQLException {
        boolean isOwner = Sql.first(connection, IS_OWNER, row -> row.getBoolean(1), caller.subjects(connection),
                base.space()).orElse(false);
        List<EntryDetails> entries = new ArrayList<>();
        Sql.each(connection, query, row -> {
            if (row.getRow() > MAX_ROWS) {
                throw tooLarge();
            }
            if (entries.isEmpty() || entries.get(entries.size() - 1).id().entry() != row.getLong(1)) {
                entries.add(withoutVersions(row, base));
            }
            EntryDetails entry = entries.get(entries.size() - 1);
            if (!entry.path().isFolder()) {
                entry.versions().add(FileRows.version(row, entry.path().name()));
            }
        }, isOwner, isOwner, base.space(), key, MAX_ROWS + 1);
        return entries;
    }

    private static EntryDetails withoutVersions(ResultSet row, Found base) throws SQLException {
        Map<String, Long> pieces = new HashMap<>();
        Format.JSON.readDocument(row.getString("pieces").getBytes(UTF_8)).members()
                .forEach((store, count) -> pieces.put(store, ((Number) count).longValue()));
        return new EntryDetails(new EntryId(base.space(), row.getLong("entry")),
                base.path().resolve(row.getString("path")), Instants.instant(row, "created_at"),
                List.of((String[]) row.getArray("tags").getArray()),
                Format.JSON.readDocument(row.getString("attributes").getBytes(UTF_8)),
                List.of((String[]) row.getArray("shared_with").getArray()), pieces, new ArrayList<>());
    }
}
