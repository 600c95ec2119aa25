package apidrive.directory.dumps.catalog;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

import apidrive.common.name.FileName;
import apidrive.common.wire.Digest;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.dumps.catalog.IndexedEntry.Field;
import com.google.common.collect.Lists;

/**
 * The spaces, folders and current files of a restore point, sorted by folder and name. It is a ZIP file of blocks,
 * each encrypted with the master key, and a table of their first rows. So a reader needs no database, and has only
 * the table and one block in memory. For one thread.
 */
public final class FileIndex {
    /** The table of 100 million files has about 20 MB. */
    public static final int MAX_ENTRY_BYTES = 64 << 20;
    static final String TABLE = "table";
    static final String END = "\0";  // of a field; no text in PostgreSQL has this character
    static final int FIELDS = Field.values().length;

    private static final IndexedEntry ABOVE_SPACES = new IndexedEntry(List.of("", "/", "0".repeat(24)));
    /** The order of PostgreSQL's collation "C". */
    private static final Comparator<String> ORDER =
            Comparator.comparing(text -> text.getBytes(UTF_8), Arrays::compareUnsigned);

    /** Reads an entry of the ZIP file. */
    @FunctionalInterface
    public interface Archive {
        byte[] read(String entry) throws IOException;
    }

    private final Archive archive;
    private final MasterKey masterKey;
    private final NavigableMap<String, String> blocks = new TreeMap<>(ORDER);
    private String loadedName = "";
    private List<IndexedEntry> loaded;

    /** This and all methods throw IOException if the index is damaged, or needs another master key. */
    public FileIndex(Archive archive, MasterKey masterKey) throws IOException {
        this.archive = archive;
        this.masterKey = masterKey;
        rows(archive.read(TABLE), 2).forEach(row -> blocks.put(row.get(0), row.get(1)));
    }

    /** Finds {@code ada/a.txt} or {@code ada/photos/}; the empty path has the spaces. Throws FILE_NOT_FOUND. */
    public IndexedEntry find(String path) throws IOException {
        IndexedEntry entry = ABOVE_SPACES;
        for (String key : path.isEmpty() ? new String[0] : path.split("(?<=/)")) {
            entry = children(entry, key, 1).stream().filter(child -> child.key().equals(key)).findAny().orElseThrow(
                    () -> FILE_NOT_FOUND.because("the restore point has no '" + path + "'; a folder ends in a slash"));
        }
        return entry;
    }

    /** Returns at most {@code limit} entries of a folder, in the order of their keys, from the key {@code from} on. */
    public List<IndexedEntry> children(IndexedEntry folder, String from, int limit) throws IOException {
        String id = folder.get(Field.ID);
        List<IndexedEntry> children = new ArrayList<>();
        for (String name : blocks.subMap(Objects.toString(blocks.floorKey(id + from), ""), true,
                id + FileName.AFTER_ALL, false).values()) {
            block(name).stream().filter(row -> row.get(Field.PARENT).equals(id) && ORDER.compare(row.key(), from) >= 0)
                    .limit(limit - children.size()).forEach(children::add);
            if (children.size() == limit) {
                break;
            }
        }
        return children;
    }

    private List<IndexedEntry> block(String name) throws IOException {
        if (!name.equals(loadedName)) {
            byte[] sealed = archive.read(name);
            if (!Digest.of(sealed).toString().equals(name)) {
                throw new IOException("The list of this restore point's files is damaged. Use 'apidrive export'.");
            }
            loaded = rows(sealed, FIELDS).stream().map(List::copyOf).map(IndexedEntry::new).toList();
            loadedName = name;
        }
        return loaded;
    }

    private List<List<String>> rows(byte[] sealed, int width) throws IOException {
        String[] fields = masterKey.decrypt(new String(sealed, UTF_8)).orElseThrow(() -> new IOException(
                "This restore point is damaged, or needs an earlier master key. Use 'apidrive export' with that key."))
                .split(END, -1);
        return Lists.partition(Arrays.asList(fields).subList(0, fields.length - 1), width);
    }
}
