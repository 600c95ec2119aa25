package apidrive.directory.files.listing;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.files.history.Places;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.files.rows.FileRows;

/** Reads one page of a listing, descending into subfolders if the listing is recursive. For one call. */
public final class FolderWalk {
    private static final String CHILDREN = """
            SELECT page.entry, page.key, page.stored_at, current.*, total.*
              FROM (SELECT * FROM directory.entry
                     WHERE space = ? AND parent = ? AND key > ? AND key >= ? AND key < ? ORDER BY key LIMIT ?) AS page
              %s
              %s
             ORDER BY page.key""".formatted(FileRows.joinCurrent(FileRows.LISTED_COLUMNS), FolderTotal.JOIN);
    /** Leaves out the files whose version of that moment has been removed since. */
    private static final String EARLIER_CHILDREN = """
            SELECT page.entry, page.key, page.since, current.*
              FROM (SELECT * FROM directory.placement
                     WHERE space = ? AND parent = ? AND key > ? AND key >= ? AND key < ? AND since <= ? AND until > ?
                     ORDER BY key OFFSET 0) AS page
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version_at(page.space, page.entry, ?) AS version
                     JOIN directory.content USING (space, content)
                    WHERE retired_at IS NULL OR retired_at > ? LIMIT 1) AS current ON true
             WHERE right(page.key, 1) = '/' OR file_version IS NOT NULL
             ORDER BY page.key LIMIT ?""".formatted(FileRows.LISTED_COLUMNS);

    /** A recursive listing keeps the entries that it has read ahead in memory for each level. */
    private static final int READ_AHEAD_BYTES = 64 << 10;

    private record Child(String key, Entry listed) {
    }

    private final Connection connection;
    private final String subfolder;
    private final String keyPrefix;
    private final boolean isRecursive;
    private final Optional<Instant> moment;
    private final PageBuilder<Entry> entries;

    /**
     * Throws MALFORMED.
     *
     * @param prefix lists only entries whose path, relative to the listed folder, begins with this
     * @param moment lists the folder as it was then, without the totals of folders; empty for the present
     */
    public FolderWalk(Connection connection, String prefix, PageLimit limit, boolean isRecursive,
            Optional<Instant> moment) {
        FileName.requireCharacters(prefix);
        this.connection = connection;
        this.subfolder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        this.keyPrefix = prefix.substring(subfolder.length());
        this.isRecursive = isRecursive;
        this.moment = moment;
        this.entries = new PageBuilder<>(limit, Entry::textBytes);
    }

    /** Reads the children whose keys begin with {@code prefix} and follow {@code after}. Checks no rights. */
    public static Page<Entry> children(Connection connection, int space, long folder, String prefix, String after,
            PageLimit limit) throws SQLException {
        FolderWalk walk = new FolderWalk(connection, "", limit, false, Optional.empty());
        walk.read(space, folder, "", prefix, List.of(after));
        return walk.entries.page();
    }

    /** Returns the folder in which the walk begins: the listed one, or the one in it that the prefix names. */
    public FilePath start(FilePath listed) {
        return FilePath.parse(listed.space(), listed + subfolder);
    }

    /**
     * Reads the page.
     *
     * @param start number of the folder {@link #start}
     * @param after path of the last entry on the previous page, relative to the listed folder; empty for the first
     */
    public Page<Entry> page(int space, long start, String after) throws SQLException {
        read(space, start, subfolder, keyPrefix,
                after.startsWith(subfolder) ? FilePath.parse("", after.substring(subfolder.length())).keys()
                        : List.of());
        return entries.page();
    }

    /**
     * Reads a folder to its end, or until one entry beyond the limit shows that there is another page.
     *
     * @param above  path of the folder, relative to the folder that is listed
     * @param prefix reads only keys in this folder that begin with it
     * @param after  path of the last entry on the previous page, relative to this folder; empty to read from the start
     */
    private void read(int space, long folder, String above, String prefix, List<String> after) throws SQLException {
        String key = after.isEmpty() ? "" : after.get(0);
        if (isRecursive && key.endsWith("/") && key.startsWith(prefix)) {
            Optional<Long> unfinished = moment.isEmpty() ? EntryRows.find(connection, space, folder, key)
                    : Places.find(connection, space, folder, key, moment.get());
            if (unfinished.isPresent()) {
                read(space, unfinished.get(), above + key, "", after.subList(1, after.size()));
            }
        }
        Optional<String> next = Optional.of(key);
        while (next.isPresent() && !entries.isComplete()) {
            Page<Child> children = children(space, folder, above, prefix, next.get());
            for (Child child : children.items()) {
                if (!entries.add(child.listed())) {
                    return;
                }
                if (isRecursive && child.listed().isFolder()) {
                    read(space, child.listed().id(), above + child.key(), "", List.of());
                }
            }
            next = children.continuesAfter().map(Child::key);
        }
    }

    private Page<Child> children(int space, long folder, String above, String prefix, String after)
            throws SQLException {
        int bytes = isRecursive ? Math.min(READ_AHEAD_BYTES, entries.bytesLeft()) : entries.bytesLeft();
        PageBuilder<Child> children = new PageBuilder<>(new PageLimit(entries.wanted(), bytes),
                child -> child.listed().textBytes());
        String end = prefix + FileName.AFTER_ALL;
        if (moment.isEmpty()) {
            return children.read(connection, CHILDREN, row -> child(row, above), space, folder, after, prefix, end,
                    children.wanted());
        }
        Instant at = moment.get();
        return children.read(connection, EARLIER_CHILDREN, row -> child(row, above), space, folder, after, prefix, end,
                at, at, at, at, children.wanted());
    }

    private Child child(ResultSet row, String above) throws SQLException {
        String key = row.getString(2);
        boolean isFolder = key.endsWith("/");
        String name = isFolder ? key.substring(0, key.length() - 1) : key;
        return new Child(key, new Entry(row.getLong(1), above + name, Instants.instant(row, 3),
                isFolder ? Optional.empty() : Optional.of(FileRows.version(row, name)),
                isFolder && moment.isEmpty() ? Optional.of(FolderTotal.of(row)) : Optional.empty()));
    }
}
