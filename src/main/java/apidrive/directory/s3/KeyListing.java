package apidrive.directory.s3;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.Bucket;
import apidrive.directory.Entry;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/** Lists the objects of S3 buckets, and their versions. Methods throw BUCKET_NOT_FOUND. Thread-safe. */
public final class KeyListing {

    /** A key with its object or version; a common prefix if {@code value} is empty. */
    public record Line<T>(String name, Optional<T> value) {
    }

    /** The lines of a page in order, and its last line if another page follows. */
    public record Page<T>(List<Line<T>> lines, Optional<Line<T>> continuesAfter) {

        private static <T> Page<T> of(List<Line<T>> found, int limit) {
            boolean isTruncated = limit > 0 && found.size() > limit;
            return new Page<>(found.subList(0, Math.min(limit, found.size())),
                    isTruncated ? Optional.of(found.get(limit - 1)) : Optional.empty());
        }
    }

    private final Database database;

    public KeyListing(Database database) {
        this.database = database;
    }

    /** Returns a page of the current objects. */
    public Page<Entry> objects(String space, String bucket, Caller caller, KeyQuery query) {
        List<KeyWalk.Row> rows = database.inSnapshot(connection -> new KeyWalk(connection,
                Bucket.require(connection, space, bucket, caller, Right.SEE), query).current());
        return Page.of(rows.stream().map(row -> new Line<Entry>(row.listed().name(),
                row.entry() == KeyHistory.NO_ENTRY ? Optional.empty() : Optional.of(row.listed()))).toList(),
                query.limit());
    }

    /**
     * Returns a page of versions and delete markers; those of one key from the newest to the oldest.
     *
     * @param afterId continues within the key {@code query.after()}: after this version, or, if it has been deleted,
     *                at the newest one
     */
    public Page<KeyVersion> versions(String space, String name, Caller caller, KeyQuery query,
            Optional<String> afterId) {
        return database.inSnapshot(connection -> {
            Bucket bucket = Bucket.require(connection, space, name, caller, Right.SEE);
            List<Line<KeyVersion>> lines = new ArrayList<>();
            String after = query.after();
            if (afterId.isPresent() && after.startsWith(query.prefix()) && query.commonPrefix(after).isEmpty()) {
                add(lines, KeyHistory.of(connection, new ObjectKey(space, name, after), caller, Right.SEE),
                        afterId.get(), query.limit());
            }
            for (Map.Entry<String, Long> key : new KeyWalk(connection, bucket, query).withDeleted().entrySet()) {
                if (query.commonPrefix(key.getKey()).isPresent()) {
                    lines.add(new Line<>(key.getKey(), Optional.empty()));
                } else if (lines.size() <= query.limit()) {
                    add(lines, new KeyHistory(connection, bucket, key.getKey(), key.getValue()), "", query.limit());
                }
            }
            return Page.of(lines, query.limit());
        });
    }

    private static void add(List<Line<KeyVersion>> lines, KeyHistory history, String afterId, int limit)
            throws SQLException {
        history.after(afterId, limit + 1 - lines.size())
                .forEach(item -> lines.add(new Line<>(history.key(), Optional.of(item.version()))));
    }
}
