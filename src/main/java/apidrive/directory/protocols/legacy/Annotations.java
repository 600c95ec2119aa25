package apidrive.directory.protocols.legacy;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.log.Event;
import apidrive.directory.files.lookup.PathLookup;

/**
 * Changes the tags and attributes of files and folders, which {@link Catalog} reads. Each space has its own list of
 * tags; the rights to its top folder apply to that list. Each method is one transaction, and throws FILE_NOT_FOUND,
 * FORBIDDEN and MALFORMED. Thread-safe.
 */
public final class Annotations {
    // A listing includes the tags and attributes of all its entries, so both must stay small.
    private static final int MAX_ATTRIBUTE_BYTES = 2_048;
    private static final int MAX_TAGS_OF_ENTRY = 32;
    private static final int MAX_TAGS_OF_SPACE = 10_000;
    private static final Pattern TAG = Pattern.compile("(?!\\.\\.?$)[^/\\p{Cc}\\p{Cs}]{1,32}");

    private static final String LOCK = """
            SELECT COALESCE(attributes::text, '{}') FROM directory.entry
             WHERE space = ? AND entry = ? FOR NO KEY UPDATE""";
    private static final String SET_ATTRIBUTES = """
            UPDATE directory.entry SET attributes = ?::json WHERE space = ? AND entry = ?""";
    private static final String ATTACHED =
            "SELECT tag FROM directory.entry_tag WHERE space = ? AND entry = ? FOR UPDATE";
    private static final String DETACH =
            "DELETE FROM directory.entry_tag WHERE space = ? AND entry = ? AND tag <> ALL (?)";
    private static final String ATTACH = """
            INSERT INTO directory.entry_tag (space, entry, tag) SELECT ?, ?, unnest(?::text[])
                ON CONFLICT DO NOTHING""";
    private static final String TAGS =
            "SELECT tag FROM directory.tag WHERE space = ? AND tag > ? ORDER BY tag LIMIT ?";
    private static final String FIND = "SELECT tag FROM directory.tag WHERE space = ? AND tag = ?";
    private static final String COUNT = "SELECT count(*) FROM directory.tag WHERE space = ?";
    private static final String CREATE = """
            INSERT INTO directory.tag (space, tag) SELECT ?, unnest(?::text[]) ON CONFLICT DO NOTHING""";
    private static final String RENAME = "UPDATE directory.tag SET tag = ? WHERE space = ? AND tag = ?";
    private static final String DELETE = "DELETE FROM directory.tag WHERE space = ? AND tag = ?";

    /** Changes the tags and attributes of an entry in place. Runs again if the transaction is retried. */
    @FunctionalInterface
    public interface Edit {
        void apply(Set<String> tags, Map<String, Object> attributes);
    }

    private final Directory directory;
    private final Database database;

    public Annotations(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /**
     * Changes a file or folder, and adds new tags to the list of its space. Concurrent edits run one at a time. Throws
     * FORBIDDEN in a public space, where no owner's limit would count these rows.
     */
    public void edit(FilePath path, Caller caller, Edit edit) {
        directory.run(Action.ANNOTATE, path, caller, change -> {
            Connection connection = change.connection();
            PathLookup.Found found = PathLookup.require(connection, path, caller);
            found.require(Right.CHANGE);
            byte[] saved = Sql.first(connection, LOCK, row -> row.getString(1), found.space(), found.last())
                    .orElseThrow(() -> PathLookup.notFound(path)).getBytes(UTF_8);
            Map<String, Object> attributes = new LinkedHashMap<>(Format.JSON.readDocument(saved).members());
            // Tags are created in sorted order, which avoids deadlocks.
            Set<String> tags = new TreeSet<>(
                    Sql.rows(connection, ATTACHED, row -> row.getString(1), found.space(), found.last()));
            Set<String> oldTags = Set.copyOf(tags);
            String oldJson = json(attributes);
            edit.apply(tags, attributes);
            if (tags.size() > MAX_TAGS_OF_ENTRY) {
                throw MALFORMED.because("a file or folder has at most " + MAX_TAGS_OF_ENTRY + " tags");
            }
            create(connection, found.space(), tags);
            Array wanted = connection.createArrayOf("text", tags.toArray());
            Sql.run(connection, DETACH, found.space(), found.last(), wanted);
            Sql.run(connection, ATTACH, found.space(), found.last(), wanted);
            String json = json(attributes);
            if (!tags.equals(oldTags) || !Objects.equals(json, oldJson)) {
                if (path.isPublic()) {
                    throw FORBIDDEN.because("public files have no tags or attributes; copy the file to your space");
                }
                Sql.run(connection, SET_ATTRIBUTES, json, found.space(), found.last());
                change.log(Action.ANNOTATE, EntryPath.of(found));
            }
        });
    }

    /** Returns the tags of a space, sorted. Reads them page by page. */
    public Stream<String> tags(String space, Caller caller) {
        return Page.stream(last -> database.inSnapshot(connection -> {
            int id = PathLookup.require(connection, FilePath.parse(space, ""), caller).space();
            PageBuilder<String> page = new PageBuilder<>(PageLimit.STREAMED, tag -> PageLimit.bytes(tag));
            return page.read(connection, TAGS, row -> row.getString(1), id, last.orElse(""), page.wanted());
        }));
    }

    /** Adds a tag to a space's list, unless it is already there. */
    public void createTag(String space, String tag, Caller caller) {
        directory.run(Action.TAG, FilePath.parse(space, ""), caller, change -> {
            EntryPath top = requireChange(change, space, caller);
            if (create(change.connection(), top.space(), Set.of(tag))) {
                change.log(Event.of(Action.TAG, top).withDetail("→ " + tag));
            }
        });
    }

    /** Renames a tag in the space's list and on all entries that have it. */
    public void renameTag(String space, String from, String to, Caller caller) {
        requireName(to);
        directory.run(Action.RETAG, FilePath.parse(space, ""), caller, change -> {
            EntryPath top = requireChange(change, space, caller);
            if (!from.equals(to) && Sql.exists(change.connection(), FIND, top.space(), to)) {
                throw MALFORMED.because("the tag '" + to + "' exists already");
            }
            if (!from.equals(to) && Sql.run(change.connection(), RENAME, to, top.space(), from) > 0) {
                change.log(Event.of(Action.TAG, top).withDetail(from + " → " + to));
            }
        });
    }

    /** Removes a tag from the space's list and from all entries that have it. */
    public void deleteTag(String space, String tag, Caller caller) {
        directory.run(Action.RETAG, FilePath.parse(space, ""), caller, change -> {
            EntryPath top = requireChange(change, space, caller);
            if (Sql.run(change.connection(), DELETE, top.space(), tag) > 0) {
                change.log(Event.of(Action.TAG, top).withDetail(tag + " →"));
            }
        });
    }

    /** Whether a tag can have this name. */
    public static boolean isTag(String name) {
        return TAG.matcher(name).matches();
    }

    /** Checks that the caller may change everything in a space; returns its top folder. */
    private static EntryPath requireChange(Change change, String space, Caller caller) throws SQLException {
        PathLookup.Found top = PathLookup.require(change.connection(), FilePath.parse(space, ""), caller);
        top.require(Right.CHANGE);
        return EntryPath.of(top);
    }

    /** Returns whether any of the tags is new. */
    private static boolean create(Connection connection, int space, Set<String> tags) throws SQLException {
        tags.forEach(Annotations::requireName);
        int added = Sql.run(connection, CREATE, space, connection.createArrayOf("text", tags.toArray()));
        if (added > 0
                && Sql.first(connection, COUNT, row -> row.getLong(1), space).orElseThrow() > MAX_TAGS_OF_SPACE) {
            throw MALFORMED.because("a space has at most " + MAX_TAGS_OF_SPACE + " tags");
        }
        return added > 0;
    }

    private static void requireName(String tag) {
        if (!isTag(tag)) {
            throw MALFORMED.because("a tag has 1 to 32 characters, no slash or control character, and is not . or ..");
        }
    }

    private static String json(Map<String, Object> attributes) {
        Document document = new Document();
        attributes.forEach(document::with);
        byte[] json = Format.JSON.writeReadable(document);
        if (json.length > MAX_ATTRIBUTE_BYTES) {
            throw MALFORMED.because("the attributes have at most " + MAX_ATTRIBUTE_BYTES + " bytes as JSON");
        }
        return attributes.isEmpty() ? null : new String(json, UTF_8);
    }
}
