package apidrive.directory.protocols.legacy;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.VisibleHistory;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;

/**
 * Finds files and folders by id, path or tag, and reads all their details. Lists are streams that read page by page.
 * Methods throw FILE_NOT_FOUND for entries that are in the trash or that the caller may not see. Thread-safe.
 */
public final class Catalog {
    /** Each answer about a file lists its versions, so these pages are small. */
    private static final PageLimit VERSIONS_PAGE = new PageLimit(100, PageLimit.STREAMED.bytes());
    private static final int PARSED_JSON_FACTOR = 24;  // "{}," becomes objects of 72 bytes
    private static final String PATH = """
            SELECT name, path FROM directory.space JOIN directory.entry USING (space) %s
             WHERE space = ? AND entry = ?""".formatted(PathLookup.WITH_PATH);
    /** One row for each entry. The placeholders are a query for entries with their relative paths, and an order. */
    private static final String DETAILS = """
            SELECT chosen.entry, path, created_at, COALESCE(attributes::text, '{}') AS attributes,
                   ARRAY(SELECT tag FROM directory.entry_tag
                          WHERE space = chosen.space AND entry = chosen.entry ORDER BY tag) AS tags,
                   ARRAY(SELECT name
                           FROM directory.share JOIN directory.right_in_force USING (space, entry, subject)
                           JOIN directory.account ON account = substring(subject FROM '^account (.*)')::uuid
                          WHERE ? AND space = chosen.space AND entry = chosen.entry
                          ORDER BY name) AS shared_with,
                   (SELECT COALESCE(jsonb_object_agg(name, count), '{}')::text FROM (
                        SELECT CASE WHEN kind = 'server' THEN '' ELSE store.name END AS name, count(*)
                          FROM directory.version JOIN directory.piece_set USING (space, content)
                          JOIN directory.piece USING (space, piece_set) JOIN directory.store USING (store)
                         WHERE ? AND version.space = chosen.space AND version.entry = chosen.entry
                           AND version.version = chosen.version AND state = 'active'
                           AND COALESCE(store.space, chosen.space) = chosen.space
                         GROUP BY 1) AS counts) AS pieces,
                   EXISTS (SELECT FROM directory.version
                            WHERE space = chosen.space AND entry = chosen.entry AND version < chosen.version
                           OFFSET 0) AS has_older,
                   kept.*
              FROM (%s) AS chosen
              LEFT JOIN LATERAL (
                  SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                   WHERE (space, entry, version) = (chosen.space, chosen.entry, chosen.version)
                   LIMIT 1) AS kept ON true
             ORDER BY %s""";
    private static final String ONE = DETAILS.formatted("""
            SELECT *, '' AS path FROM directory.entry WHERE space = ? AND entry = ?""", FileRows.COLUMNS, "path");
    private static final String CHILDREN = """
            SELECT *, key AS path FROM directory.entry
             WHERE space = ? AND parent = ? AND right(key, 1) %s '/' AND key > ? ORDER BY key LIMIT ?""";
    private static final String FOLDERS = DETAILS.formatted(CHILDREN.formatted("="), FileRows.LISTED_COLUMNS, "path");
    private static final String FILES = DETAILS.formatted(CHILDREN.formatted("<>"), FileRows.LISTED_COLUMNS, "path");
    private static final String TAGGED = DETAILS.formatted("""
            SELECT entry.*, path FROM directory.entry_tag JOIN directory.entry USING (space, entry) %s
             WHERE space = ? AND tag = ? AND (version IS NULL) = ? AND entry > ?
             ORDER BY entry LIMIT ?""".formatted(PathLookup.WITH_PATH), FileRows.LISTED_COLUMNS, "chosen.entry");
    private static final String OLDER_VERSIONS = """
            SELECT %s FROM directory.version JOIN directory.content USING (space, content)
             WHERE space = ? AND entry = ? AND version > ? AND version < ? AND %s
             ORDER BY version LIMIT ?""".formatted(FileRows.LISTED_COLUMNS, VisibleHistory.HAS_VERSION);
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
            if (!found.isVisible()) {
                return Optional.empty();
            }
            boolean isOwner = isOwner(connection, found, caller);
            return Sql.first(connection, ONE, row -> details(row, found, caller, isOwner), isOwner, isOwner,
                    found.space(), found.last());
        });
    }

    public EntryDetails get(FilePath path, Caller caller) {
        return find(path, caller).orElseThrow(() -> PathLookup.notFound(path));
    }

    /** Returns either the folders or the files that are directly in a folder, sorted by path. */
    public Stream<EntryDetails> children(FilePath folder, Caller caller, boolean areFolders, PageLimit limit) {
        return Page.stream(last -> database.inSnapshot(connection -> {
            Found found = PathLookup.require(connection, folder, caller);
            found.inherited().require(folder, Right.SEE);
            boolean isOwner = isOwner(connection, found, caller);
            PageBuilder<EntryDetails> page = new PageBuilder<>(limit, Catalog::bytes);
            return page.read(connection, areFolders ? FOLDERS : FILES, row -> details(row, found, caller, isOwner),
                    isOwner, isOwner, found.space(), found.last(), last.map(entry -> entry.path().key()).orElse(""),
                    page.wanted());
        }));
    }

    /** Returns either the folders or the files with a tag, the oldest first. The caller must see the whole space. */
    public Stream<EntryDetails> tagged(String space, String tag, Caller caller, boolean areFolders) {
        FileName.requireCharacters(tag);
        return Page.stream(last -> database.inSnapshot(connection -> {
            Found top = PathLookup.require(connection, FilePath.parse(space, ""), caller);
            boolean isOwner = isOwner(connection, top, caller);
            PageBuilder<EntryDetails> page = new PageBuilder<>(PageLimit.STREAMED, Catalog::bytes);
            return page.read(connection, TAGGED, row -> details(row, top, caller, isOwner), isOwner, isOwner,
                    top.space(), tag, areFolders, last.map(entry -> entry.id().entry()).orElse(0L), page.wanted());
        }));
    }

    /** The file may have been moved since it was listed. */
    private Instant historyStart(EntryId file, FilePath path, Caller caller) {
        return database.inSnapshot(connection -> {
            Found found = PathLookup.find(connection, path, caller);
            return found.last() == file.entry() ? VisibleHistory.start(connection, found, caller, Right.SEE)
                    : VisibleHistory.NONE;
        });
    }

    private Page<FileVersion> olderVersions(EntryId file, FileVersion current, int after, Instant start) {
        String name = current.object().label().fileName().orElseThrow();
        return database.inSnapshot(connection -> {
            PageBuilder<FileVersion> page = new PageBuilder<>(VERSIONS_PAGE, _ -> 0);  // all share one name
            return page.read(connection, OLDER_VERSIONS, row -> FileRows.version(row, name), file.space(),
                    file.entry(), after, current.number(), start, page.wanted());
        });
    }

    private static boolean isOwner(Connection connection, Found found, Caller caller) throws SQLException {
        return Sql.first(connection, IS_OWNER, row -> row.getBoolean(1), caller.subjects(connection), found.space())
                .orElse(false);
    }

    private static int bytes(EntryDetails entry) {
        return entry.path().pageBytes() + PageLimit.bytes(entry.tags().toString() + entry.sharedWith())
                + (entry.tags().size() + entry.sharedWith().size()) * PageLimit.STRING_BYTES
                + PARSED_JSON_FACTOR * Format.JSON.write(entry.attributes()).length;
    }

    private EntryDetails details(ResultSet row, Found base, Caller caller, boolean isOwner) throws SQLException {
        EntryId id = new EntryId(base.space(), row.getLong("entry"));
        FilePath path = base.path().resolve(row.getString("path"));
        Optional<FileVersion> file = row.getObject("file_version") == null ? Optional.empty()
                : Optional.of(FileRows.version(row, path.name()));
        Supplier<Stream<FileVersion>> older = !row.getBoolean("has_older") ? Stream::empty : () -> {
            Instant start = isOwner ? VisibleHistory.ALL : historyStart(id, path, caller);
            return Page.stream(last ->
                    olderVersions(id, file.orElseThrow(), last.map(FileVersion::number).orElse(0), start));
        };
        Map<String, Long> pieces = new HashMap<>();
        Format.parseJson(row.getString("pieces")).members()
                .forEach((store, count) -> pieces.put(store, ((Number) count).longValue()));
        return new EntryDetails(id, path, Instants.instant(row, "created_at"),
                List.of((String[]) row.getArray("tags").getArray()),
                Format.parseJson(row.getString("attributes")),
                List.of((String[]) row.getArray("shared_with").getArray()), pieces, file, older);
    }
}
