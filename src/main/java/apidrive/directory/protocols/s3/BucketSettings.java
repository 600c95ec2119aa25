package apidrive.directory.protocols.s3;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;

/**
 * The settings of buckets that only S3 reads. Each is a text, whose size the caller has limited. Methods throw
 * BUCKET_NOT_FOUND and FORBIDDEN. Thread-safe.
 */
public final class BucketSettings {
    private static final String GET =
            "SELECT value FROM directory.bucket_setting WHERE space = ? AND entry = ? AND name = ?";
    private static final String PUT = """
            INSERT INTO directory.bucket_setting (space, entry, name, value) VALUES (?, ?, ?, ?)
                ON CONFLICT (space, entry, name) DO UPDATE SET value = excluded.value""";
    private static final String DELETE =
            "DELETE FROM directory.bucket_setting WHERE space = ? AND entry = ? AND name = ?";
    private static final String CORS = """
            SELECT value FROM directory.space
              JOIN directory.entry AS top ON top.space = space.space AND top.parent IS NULL AND top.key = '/'
              JOIN directory.entry AS folder ON folder.space = space.space AND folder.parent = top.entry
              JOIN directory.bucket_setting AS cors ON cors.space = space.space AND cors.entry = folder.entry
             WHERE space.name = ? AND folder.key = ? || '/' AND cors.name = 'CORS'""";

    public enum Name { LOCATION, TAGS, CORS }

    private final Directory directory;
    private final Database database;

    public BucketSettings(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns a setting; empty if it is not set. */
    public Optional<String> get(String space, String bucket, Caller caller, Name name) {
        return database.inSnapshot(connection ->
                get(connection, Bucket.requireVisible(connection, space, bucket, caller), name));
    }

    /** Returns the CORS rules of a bucket. Checks no rights, because a browser asks without a signature. */
    public Optional<String> corsRules(String space, String bucket) {
        return database.first(CORS, row -> row.getString(1), space, bucket);
    }

    /** Sets a setting, or deletes it if {@code value} is empty. Not for limited keys. */
    public void set(String space, String bucketName, Caller caller, Name name, Optional<String> value) {
        caller.limit().requireNone();
        FilePath path = Bucket.path(space, bucketName);
        directory.run(Action.ANNOTATE, path, caller, change -> {
            Bucket bucket = Bucket.require(change.connection(), space, bucketName, caller, Right.CHANGE);
            if (get(change.connection(), bucket, name).equals(value)) {
                return;
            }
            if (value.isPresent()) {
                Sql.run(change.connection(), PUT, bucket.space(), bucket.entry(), name.name(), value.get());
            } else {
                Sql.run(change.connection(), DELETE, bucket.space(), bucket.entry(), name.name());
            }
            change.log(Action.CONFIGURE, EntryPath.of(change.folder(path)));
        });
    }

    private static Optional<String> get(Connection connection, Bucket bucket, Name name) throws SQLException {
        return Sql.first(connection, GET, row -> row.getString(1), bucket.space(), bucket.entry(), name.name());
    }
}
