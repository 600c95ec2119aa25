package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.BUCKET_STATE;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.version.ObjectLock;

/** The object lock of buckets. Methods throw BUCKET_NOT_FOUND and FORBIDDEN. Thread-safe. */
public final class BucketLocks {
    private static final String FIND = """
            SELECT default_lock_mode, default_lock_days, is_lock_in_years FROM directory.entry
             WHERE space = ? AND entry = ? AND has_object_lock""";
    private static final String SET = """
            UPDATE directory.entry
               SET has_object_lock = true, versioning = 'ENABLED', default_lock_mode = ?,
                   default_lock_days = ?::integer, is_lock_in_years = ?
             WHERE space = ? AND entry = ?""";

    /** The settings of a bucket that has object lock. */
    public record Configuration(Optional<DefaultRetention> defaultRetention) {
    }

    private final Directory directory;
    private final Database database;

    public BucketLocks(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns the settings of a bucket; empty if it has no object lock. */
    public Optional<Configuration> get(String space, String name, Caller caller) {
        return database.inSnapshot(connection ->
                find(connection, Bucket.requireVisible(connection, space, name, caller)));
    }

    /**
     * Turns object lock on for good, and sets or removes the default retention. Existing versions do not change. Only
     * for the owner and administrators, and not for limited keys. Throws INVALID_RETENTION, and BUCKET_STATE without
     * versioning.
     */
    public void set(String space, String name, Caller caller, Configuration configuration) {
        FilePath path = Bucket.path(space, name);
        directory.run(Action.CONFIGURE, path, caller, change -> {
            Bucket bucket = Bucket.require(change.connection(), space, name, caller, Right.CHANGE);
            caller.limit().requireNone();
            Roles.require(change.connection(), space, caller, GroupRole.MANAGER, "change object locks in it");
            if (bucket.versioning() != Bucket.Versioning.ENABLED) {
                throw BUCKET_STATE.because("object lock needs versioning; enable that first");
            }
            if (!find(change.connection(), bucket).equals(Optional.of(configuration))) {
                set(change, path, bucket, configuration.defaultRetention());
                Origins.replace(change.connection(),
                        Origins.Target.ofEntry(OriginKind.OBJECT_LOCK, bucket.space(), bucket.entry()),
                        configuration.defaultRetention().isPresent(), caller.actor());
            }
        });
    }

    /** Turns on versioning and object lock, as a part of a change that the owner may make. */
    static void set(Change change, FilePath path, Bucket bucket, Optional<DefaultRetention> rule) throws SQLException {
        if (rule.isPresent()) {
            LockRights.requireAllowedPeriod(change.connection(), Duration.ofDays(rule.get().days()));
        }
        Sql.run(change.connection(), SET, rule.map(found -> found.mode().name()).orElse(null),
                rule.map(DefaultRetention::days).orElse(null), rule.filter(DefaultRetention::isInYears).isPresent(),
                bucket.space(), bucket.entry());
        change.log(Action.CONFIGURE, EntryPath.of(change.folder(path)));
        Audit.recordSuccess(change.connection(), change.caller().actor(), "set-object-lock", path.space() + "/" + path
                + " default=" + rule.map(found -> found.mode() + " days=" + found.days()).orElse("none"));
    }

    static Optional<Configuration> find(Connection connection, Bucket bucket) throws SQLException {
        return Sql.first(connection, FIND, BucketLocks::read, bucket.space(), bucket.entry());
    }

    private static Configuration read(ResultSet row) throws SQLException {
        String mode = row.getString(1);
        return new Configuration(mode == null ? Optional.empty()
                : Optional.of(new DefaultRetention(ObjectLock.Mode.valueOf(mode), row.getInt(2), row.getBoolean(3))));
    }
}
