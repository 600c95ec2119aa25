package apidrive.directory.dumps.catalog;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.files.content.PartSizes;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.FileVersion;
import apidrive.object.read.InlineBytes;
import apidrive.object.read.MovedObjects;

/** The folders of one space, and the current versions of its files, without the trash. */
public final class SpaceTree {
    private static final String DIRECTORY = "SELECT id FROM directory.identity";
    private static final String NAMES = "SELECT name FROM directory.space ORDER BY name LIMIT 50";
    private static final String FIND = """
            SELECT space, entry, EXISTS (SELECT FROM directory.space_key WHERE space_key.space = space.space)
              FROM directory.space JOIN directory.entry USING (space)
             WHERE name = ? AND parent IS NULL AND key = '/'""";
    private static final String CHILDREN = """
            SELECT page.entry, page.key, page.stored_at, current.*
              FROM (SELECT * FROM directory.entry
                     WHERE space = ? AND parent = ? AND key %s ? ORDER BY key LIMIT ?) AS page
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                    WHERE (version.space, version.entry, version.version) = (page.space, page.entry, page.version)
                    LIMIT 1) AS current ON true
             ORDER BY page.key""";
    private static final String FIRST_PAGE = CHILDREN.formatted(">=", FileRows.LISTED_COLUMNS);
    private static final String NEXT_PAGE = CHILDREN.formatted(">", FileRows.LISTED_COLUMNS);
    private static final String INLINE =
            "SELECT inline FROM directory.content WHERE space = ? AND content = ? AND inline IS NOT NULL";
    private static final String PIN_OF_PART =
            "SELECT pin FROM directory.part WHERE space = ? AND content = ? AND root = ? LIMIT 1";

    /**
     * A file or folder.
     *
     * @param key  its name; that of a folder ends in a slash
     * @param file empty for a folder
     */
    public record Child(long entry, String key, Instant storedAt, Optional<FileVersion> file) {
        public String name() {
            return file.isPresent() ? key : key.substring(0, key.length() - 1);
        }
    }

    private final Database database;
    private final int space;
    private final long top;
    private final boolean isEncrypted;

    private SpaceTree(Database database, int space, long top, boolean isEncrypted) {
        this.database = database;
        this.space = space;
        this.top = top;
        this.isEncrypted = isEncrypted;
    }

    public static Optional<SpaceTree> find(Database database, String name) {
        return database.first(FIND, row -> new SpaceTree(database, row.getInt(1), row.getLong(2), row.getBoolean(3)),
                name);
    }

    /** Returns the names of the first fifty spaces. */
    public static List<String> names(Database database) {
        return database.rows(NAMES, row -> row.getString(1));
    }

    /** Returns the bytes of a file that is stored in its row; empty for any other file. */
    public Optional<MovedObjects> inline(FileVersion file) {
        return file.object().size() > InlineBytes.MAX_BYTES ? Optional.empty()
                : database.first(INLINE, row -> new InlineBytes(row.getBytes(1)), space, file.content());
    }

    /** Returns the id of the directory. */
    public UUID directory() {
        return database.first(DIRECTORY, Sql::uuid).orElseThrow();
    }

    /** The number of the top folder. */
    public long top() {
        return top;
    }

    /** Whether clients encrypt the files and their names, with keys that no node has. */
    public boolean isEncrypted() {
        return isEncrypted;
    }

    /** Returns the entries of a folder in the order of their keys. Reads them a page at a time. */
    public Iterable<Child> children(long folder) {
        return () -> Page.<Child>stream(last ->
                page(last.isEmpty() ? FIRST_PAGE : NEXT_PAGE, folder, last.map(Child::key).orElse(""))).iterator();
    }

    /** Returns the {@link PartSizes} of a version. */
    public List<Long> partSizes(FileVersion version) {
        return PartSizes.of(database, version);
    }

    /** Returns the pin of the object with this root, which is the content itself or one of its parts. */
    public UUID pin(UUID content, Digest root) {
        return database.first(PIN_OF_PART, Sql::uuid, space, content, root.bytes()).orElse(content);
    }

    private Page<Child> page(String sql, long folder, String from) {
        return database.inTransaction(connection -> {
            PageBuilder<Child> page = new PageBuilder<>(PageLimit.STREAMED, child -> PageLimit.bytes(child.key()));
            return page.read(connection, sql, SpaceTree::child, space, folder, from, page.wanted());
        });
    }

    private static Child child(ResultSet row) throws SQLException {
        String key = row.getString(2);
        return new Child(row.getLong(1), key, Instants.instant(row, 3),
                key.endsWith("/") ? Optional.empty() : Optional.of(FileRows.version(row, key)));
    }
}
