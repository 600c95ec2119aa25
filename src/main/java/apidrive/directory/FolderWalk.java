package apidrive.directory;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.name.FileName;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.directory.log.FolderTotal;

/** Reads one page of a listing, descending into subfolders if the listing is recursive. */
final class FolderWalk {
    /** LATERAL with its own LIMIT makes PostgreSQL look up each version by index, even with stale statistics. */
    private static final String CHILDREN = """
            SELECT page.entry, page.key, page.stored_at, current.*, total.*
              FROM (SELECT * FROM directory.entry
                     WHERE space = ? AND parent = ? AND key > ? AND key >= ? AND key < ? ORDER BY key LIMIT ?) AS page
              LEFT JOIN LATERAL (
                   SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                    WHERE version.space = page.space AND version.entry = page.entry AND version.version = page.version
                    LIMIT 1) AS current ON true
              %s
             ORDER BY page.key""".formatted(FileRows.LISTED_COLUMNS, FolderTotal.JOIN);

    /** A recursive listing keeps the entries that it has read ahead in memory for each level. */
    private static final int READ_AHEAD_BYTES = 64 << 10;

    private record Child(String key, Entry listed) {
    }

    private final Connection connection;
    private final int space;
    private final boolean isRecursive;
    private final PageBuilder<Entry> entries;

    FolderWalk(Connection connection, int space, PageLimit limit, boolean isRecursive) {
        this.connection = connection;
        this.space = space;
        this.isRecursive = isRecursive;
        this.entries = new PageBuilder<>(limit, Entry::textBytes);
    }

    Page<Entry> page() {
        return entries.page();
    }

    /**
     * Reads a folder to its end, or until one entry beyond the limit shows that there is another page.
     *
     * @param above  path of the folder, relative to the folder that is listed
     * @param prefix reads only keys in this folder that begin with it
     * @param after  path of the last entry on the previous page, relative to this folder; empty to read from the start
     */
    void read(long folder, String above, String prefix, List<String> after) throws SQLException {
        String key = after.isEmpty() ? "" : after.get(0);
        if (isRecursive && key.endsWith("/") && key.startsWith(prefix)) {
            Optional<Long> subfolder = EntryRows.find(connection, space, folder, key);
            if (subfolder.isPresent()) {
                read(subfolder.get(), above + key, "", after.subList(1, after.size()));
            }
        }
        Optional<String> next = Optional.of(key);
        while (next.isPresent() && !entries.isComplete()) {
            Page<Child> children = children(folder, above, prefix, next.get());
            for (Child child : children.items()) {
                if (!entries.add(child.listed())) {
                    return;
                }
                if (isRecursive && child.listed().isFolder()) {
                    read(child.listed().id(), above + child.key(), "", List.of());
                }
            }
            next = children.continuesAfter().map(Child::key);
        }
    }

    private Page<Child> children(long folder, String above, String prefix, String after) throws SQLException {
        int bytes = isRecursive ? Math.min(READ_AHEAD_BYTES, entries.bytesLeft()) : entries.bytesLeft();
        PageBuilder<Child> children = new PageBuilder<>(new PageLimit(entries.wanted(), bytes),
                child -> child.listed().textBytes());
        return children.read(connection, CHILDREN, row -> {
            String key = row.getString(2);
            boolean isFolder = key.endsWith("/");
            String name = isFolder ? key.substring(0, key.length() - 1) : key;
            return new Child(key, new Entry(row.getLong(1), above + name, Instants.instant(row, 3),
                    isFolder ? Optional.empty() : Optional.of(FileRows.version(row, name)),
                    isFolder ? Optional.of(FolderTotal.of(row)) : Optional.empty()));
        }, space, folder, after, prefix, prefix + FileName.AFTER_ALL, children.wanted());
    }
}
