package apidrive.directory.protocols.s3;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.Bucket;

/** Lists the objects of S3 buckets, and their versions. Methods throw BUCKET_NOT_FOUND. Thread-safe. */
public final class KeyListing {
    /** A key with its object or version; a common prefix if {@code value} is empty. */
    public record Line<T>(String name, Optional<T> value) {
    }

    /** Reads a page. */
    private interface Lines<T> {
        Page<Line<T>> read(Connection connection, Bucket bucket, KeyQuery query) throws SQLException;
    }

    private final Database database;

    public KeyListing(Database database) {
        this.database = database;
    }

    /** Returns a page of the current objects. */
    public Page<Line<ListedKey>> objects(String space, String name, Caller caller, KeyQuery wanted) {
        return page(space, name, caller, wanted, (connection, bucket, query) -> {
            Page<ListedKey> rows = new KeyWalk(connection, bucket, query).current();
            return new Page<>(rows.items().stream().map(row -> new Line<>(row.name(),
                    Optional.of(row).filter(_ -> row.entry() != KeyHistory.NO_ENTRY))).toList(),
                    rows.hasMore());
        });
    }

    /**
     * Returns a page of versions and delete markers; those of one key from the newest to the oldest.
     *
     * @param afterId continues within the key {@code wanted.after()}: after this version, or, if it has been deleted,
     *                at the newest one
     */
    public Page<Line<KeyVersion>> versions(String space, String name, Caller caller, KeyQuery wanted,
            Optional<String> afterId) {
        return page(space, name, caller, wanted, (connection, bucket, query) -> {
            PageBuilder<Line<KeyVersion>> lines = builder(query);
            String after = query.after();
            if (afterId.isPresent() && after.startsWith(query.prefix()) && query.commonPrefix(after).isEmpty()) {
                add(lines, KeyHistory.of(connection, new ObjectKey(space, name, after), caller, Right.SEE),
                        afterId.get());
            }
            Page<Map.Entry<String, Long>> keys = new KeyWalk(connection, bucket, query).withDeleted();
            for (Map.Entry<String, Long> key : keys.items()) {
                if (query.commonPrefix(key.getKey()).isPresent()) {
                    lines.add(new Line<>(key.getKey(), Optional.empty()));
                } else if (!lines.isComplete()) {
                    add(lines, new KeyHistory(connection, bucket, key.getKey(), key.getValue()), "");
                }
            }
            return new Page<>(lines.page().items(), lines.isComplete() || keys.hasMore());
        });
    }

    /** A caller that is limited to a folder in the bucket gets its keys, or the common prefix on the way to it. */
    private <T> Page<Line<T>> page(String space, String name, Caller caller, KeyQuery wanted, Lines<T> lines) {
        return database.inSnapshot(snapshot -> TimeLimit.run(snapshot, TimeLimit.OF_REQUEST, connection -> {
            Bucket bucket = Bucket.requireListable(connection, space, name, caller, wanted.prefix());
            String allowed = Bucket.keyPrefix(space, name, caller);
            if (wanted.prefix().startsWith(allowed)) {
                return lines.read(connection, bucket, wanted);
            }
            if (!allowed.startsWith(wanted.prefix())) {
                throw caller.limit().refusal();
            }
            Optional<String> way = wanted.commonPrefix(allowed);
            if (way.isEmpty()) {
                return lines.read(connection, bucket,
                        new KeyQuery(allowed, wanted.delimiter(), wanted.after(), wanted.limit()));
            }
            PageBuilder<Line<T>> page = builder(wanted);
            way.filter(common -> KeyQuery.ORDER.compare(common, wanted.after()) > 0)
                    .ifPresent(common -> page.add(new Line<>(common, Optional.empty())));
            return page.page();
        }));
    }

    private static <T> PageBuilder<Line<T>> builder(KeyQuery query) {
        return new PageBuilder<>(PageLimit.ofAnswer(query.limit()), line -> PageLimit.bytes(line.name()));
    }

    private static void add(PageBuilder<Line<KeyVersion>> lines, KeyHistory history, String afterId)
            throws SQLException {
        history.after(afterId, lines.wanted())
                .forEach(item -> lines.add(new Line<>(history.key(), Optional.of(item.version()))));
    }
}
