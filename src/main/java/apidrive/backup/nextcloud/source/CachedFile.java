package apidrive.backup.nextcloud.source;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.google.common.collect.Lists;

/**
 * A row of Nextcloud's table of files. The path begins at its storage, and the etag changes with all below it. Times
 * are in seconds since 1970.
 */
public record CachedFile(long id, long storage, long parent, String path, boolean isFolder, long size, String etag,
        long modified, long created, boolean isEncrypted) {
    private static final int BATCH = 1_000;  // values in a statement
    private static final String FOLDER = "httpd/unix-directory";
    private static final String SELECT = """
            SELECT fileid, storage, parent, path, known.mimetype, size, etag, mtime, creation_time, encrypted
              FROM oc_filecache AS cached LEFT JOIN oc_filecache_extended USING (fileid)
                   LEFT JOIN oc_mimetypes AS known ON known.id = cached.mimetype
             WHERE %s""";

    /** Returns the files that meet a condition in SQL. */
    public static List<CachedFile> where(Nextcloud nextcloud, String condition, Object... values) {
        return nextcloud.rows(SELECT.formatted(condition), row -> new CachedFile(row.getLong(1), row.getLong(2),
                row.getLong(3), Objects.toString(row.getString(4), ""), FOLDER.equals(row.getString(5)),
                Math.max(0, row.getLong(6)), Objects.toString(row.getString(7), ""), row.getLong(8), row.getLong(9),
                row.getInt(10) > 0), values);
    }

    /** Returns those of these files that exist, by id. */
    public static Map<Long, CachedFile> byId(Nextcloud nextcloud, Stream<Long> ids) {
        return find(nextcloud, "fileid", ids.distinct().toList()).stream()
                .collect(Collectors.toMap(CachedFile::id, file -> file));
    }

    /** Returns the files of one storage that have one of these paths. */
    public static List<CachedFile> byPath(Nextcloud nextcloud, long storage, List<String> paths) {
        return find(nextcloud, "storage = " + storage + " AND path", paths);
    }

    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Whether {@code other} is this folder, or somewhere inside it. */
    public boolean contains(CachedFile other) {
        return storage == other.storage && (other.path + "/").startsWith(path + "/");
    }

    /** Returns the path from a folder that {@link #contains} this. */
    public String below(String folder) {
        return path.substring(Math.min(path.length(), folder.length() + 1));
    }

    private static List<CachedFile> find(Nextcloud nextcloud, String column, List<?> values) {
        return Lists.partition(values, BATCH).stream().flatMap(batch -> where(nextcloud,
                column + " IN (" + String.join(", ", Collections.nCopies(batch.size(), "?")) + ")", batch.toArray())
                .stream()).toList();
    }
}
