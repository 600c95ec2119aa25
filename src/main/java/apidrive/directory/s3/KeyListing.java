package apidrive.directory.s3;

import java.sql.Connection;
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

    /** Reads the lines of a page, and one more if another page follows. */
    private interface Lines<T> {
        List<Line<T>> read(Connection connection, Bucket bucket, KeyQuery query) throws SQLException;
    }

    private final Database database;

    public KeyListing(Database database) {
        this.database = database;
    }

    /** Returns a page of the current objects. */
    public Page<Entry> objects(String space, String name, Caller caller, KeyQuery wanted) {
        return page(space, name, caller, wanted, (connection, bucket, query) ->
                new KeyWalk(connection, bucket, query).current().stream().map(row -> new Line<>(row.listed().name(),
                        Optional.of(row.listed()).filter(any -> row.entry() != KeyHistory.NO_ENTRY))).toList());
    }

    /**
     * Returns a page of versions and delete markers; those of one key from the newest to the oldest.
     *
     * @param afterId continues within the key {@code wanted.after()}: after this version, or, if it has been deleted,
     *                at the newest one
     */
    public Page<KeyVersion> versions(String space, String name, Caller caller, KeyQuery wanted,
            Optional<String> afterId) {
        return page(space, name, caller, wanted, (connection, bucket, query) -> {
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
            return lines;
        });
    }

    /** A caller that is limited to a folder in the bucket gets its keys, or the common prefix on the way to it. */
    private <T> Page<T> page(String space, String name, Caller caller, KeyQuery wanted, Lines<T> lines) {
        return Page.of(database.inSnapshot(connection -> {
            Bucket bucket = Bucket.requireVisible(connection, space, name, caller);
            String allowed = Bucket.keyPrefix(space, name, caller);
            if (wanted.prefix().startsWith(allowed)) {
                return lines.read(connection, bucket, wanted);
            }
            if (!allowed.startsWith(wanted.prefix())) {
                throw caller.limit().refusal();
            }
            Optional<String> way = wanted.commonPrefix(allowed);
            return way.isPresent()
                    ? way.filter(common -> KeyQuery.ORDER.compare(common, wanted.after()) > 0).stream()
                            .map(common -> new Line<T>(common, Optional.empty())).toList()
                    : lines.read(connection, bucket,
                            new KeyQuery(allowed, wanted.delimiter(), wanted.after(), wanted.limit()));
        }), wanted.limit());
    }

    private static void add(List<Line<KeyVersion>> lines, KeyHistory history, String afterId, int limit)
            throws SQLException {
        history.after(afterId, limit + 1 - lines.size())
                .forEach(item -> lines.add(new Line<>(history.key(), Optional.of(item.version()))));
    }
}
