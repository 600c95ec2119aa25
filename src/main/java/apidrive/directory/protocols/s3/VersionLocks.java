package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.INVALID_RETENTION;
import static apidrive.common.problem.Problem.NO_OBJECT_LOCK;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.ObjectLock;

/**
 * Sets the retention and the legal hold of versions. Methods throw NO_OBJECT_LOCK if the bucket has none,
 * FILE_NOT_FOUND, and the errors of {@link Keys}. Thread-safe.
 */
public final class VersionLocks {
    private static final String SET = """
            UPDATE directory.version
               SET lock_mode = ?, retain_until = ?::timestamptz, legal_hold = ?::boolean,
                   s3_id = COALESCE(s3_id, gen_random_uuid())
             WHERE space = ? AND entry = ? AND version = ?""";
    /** Until the transaction ends, the trigger allows any change of a retention in governance mode. */
    private static final String BYPASS = "SELECT set_config('apidrive.bypass_governance', 'on', true)";

    /** A version whose file no other transaction can change or move. */
    private record Target(Bucket bucket, long file, int number, ObjectLock lock, String description) {
    }

    private final Directory directory;
    private final Database database;

    public VersionLocks(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns the lock of a version that {@link Keys#find} has returned. */
    public ObjectLock of(KeyVersion version) {
        database.run(connection -> requireObjectLock(connection, version.bucket()));
        return version.file().map(FileVersion::lock).orElse(ObjectLock.NONE);
    }

    /**
     * Sets or removes a retention. Throws INVALID_RETENTION if it ends in the past or too late, and OBJECT_LOCKED if
     * it shortens the present one or has another mode.
     *
     * @param bypassesGovernance allows any change of a retention in governance mode; not for limited keys
     */
    public void setRetention(ObjectKey key, String versionId, Caller caller,
            Optional<ObjectLock.Retention> retention, boolean bypassesGovernance) {
        directory.run(Action.ANNOTATE, key.path(), caller, change -> {
            Target target = lock(change, key, versionId);
            if (retention.equals(target.lock().retention())) {
                return;
            }
            requireValid(change.connection(), retention, change.now());
            if (bypassesGovernance && isGoverned(target.lock(), change)
                    && retention.filter(target.lock().retention().orElseThrow()::isExtendedBy).isEmpty()) {
                bypass(change, key, target.description());
            }
            update(change, key, target, new ObjectLock(retention, target.lock().legalHold()));
        });
    }

    /** Places or removes a legal hold. A limited key cannot remove one. */
    public void setLegalHold(ObjectKey key, String versionId, Caller caller, boolean isOn) {
        directory.run(Action.ANNOTATE, key.path(), caller, change -> {
            Target target = lock(change, key, versionId);
            if (target.lock().hasLegalHold() && !isOn) {
                caller.limit().requireNone();
                Audit.recordSuccess(change.connection(), caller.actor(), "remove-legal-hold", target.description());
            }
            update(change, key, target, new ObjectLock(target.lock().retention(), Optional.of(isOn)));
        });
    }

    /** Checks the lock that a client asks for when it writes an object. Throws like {@link #setRetention}. */
    public static void requireAllowed(Connection connection, Bucket bucket, ObjectKey key, Caller caller,
            ObjectLock lock, Instant now) throws SQLException {
        if (!lock.equals(ObjectLock.NONE)) {
            requireObjectLock(connection, bucket);
            LockRights.requireOwner(connection, key.space(), caller);
            requireValid(connection, lock.retention(), now);
        }
    }

    /** Stores the lock of a version that this transaction has written. */
    static void lockNew(Change change, Bucket bucket, ObjectKey key, long file, FileVersion version)
            throws SQLException {
        requireAllowed(change.connection(), bucket, key, change.caller(), version.lock(), change.now());
        set(change.connection(), bucket.space(), file, version.number(), version.lock());
    }

    /** Removes a retention in governance mode from a version that is about to be deleted. Not for limited keys. */
    static void removeGovernance(Change change, ObjectKey key, KeyHistory.Item item) throws SQLException {
        Target target = target(key, item);
        if (isGoverned(target.lock(), change)) {
            bypass(change, key, target.description());
            set(change.connection(), target.bucket().space(), target.file(), target.number(),
                    new ObjectLock(Optional.empty(), target.lock().legalHold()));
        }
    }

    private static void set(Connection connection, int space, long file, int number, ObjectLock lock)
            throws SQLException {
        Sql.run(connection, SET, lock.modeName(), lock.retainUntil().orElse(null), lock.legalHold().orElse(null),
                space, file, number);
    }

    private static boolean isGoverned(ObjectLock lock, Change change) throws SQLException {
        Instant now = GuardedClock.read(change.connection(), change.now());
        return lock.retention().filter(found -> found.mode() == ObjectLock.Mode.GOVERNANCE)
                .filter(found -> found.until().isAfter(now)).isPresent();
    }

    private static void bypass(Change change, ObjectKey key, String version) throws SQLException {
        LockRights.requireUnlimitedOwner(change.connection(), key.space(), change.caller());
        Sql.rows(change.connection(), BYPASS, row -> row);
        Audit.recordSuccess(change.connection(), change.caller().actor(), "bypass-governance", version);
    }

    /** Allows one day more than the longest retention: the client's year may be a leap year, or its clock ahead. */
    private static void requireValid(Connection connection, Optional<ObjectLock.Retention> retention, Instant now)
            throws SQLException {
        if (retention.isEmpty()) {
            return;
        }
        if (!retention.get().until().isAfter(now)) {
            throw INVALID_RETENTION.because("a retention must end in the future");
        }
        LockRights.requireAllowedPeriod(connection, Duration.between(now, retention.get().until()).minusDays(1));
    }

    private static void update(Change change, ObjectKey key, Target target, ObjectLock lock) throws SQLException {
        if (!lock.equals(target.lock())) {
            set(change.connection(), target.bucket().space(), target.file(), target.number(), lock);
            change.log(Action.ANNOTATE,
                    EntryPath.of(PathLookup.find(change.connection(), key.path(), change.caller())));
        }
    }

    private static Target lock(Change change, ObjectKey key, String versionId) throws SQLException {
        KeyHistory history = KeyHistory.lock(change, key, Right.CHANGE);
        LockRights.requireOwner(change.connection(), key.space(), change.caller());
        return target(key, require(history, key, versionId));
    }

    private static Target target(ObjectKey key, KeyHistory.Item item) {
        return new Target(item.version().bucket(), item.entry(), item.stored().orElseThrow().number(),
                item.stored().orElseThrow().lock(), item.version().id() + " of " + key.space() + "/" + key.path());
    }

    private static KeyHistory.Item require(KeyHistory history, ObjectKey key, String versionId)
            throws SQLException {
        requireObjectLock(history.connection(), history.bucket());
        return history.find(Optional.of(versionId)).filter(item -> item.stored().isPresent())
                .orElseThrow(() -> PathLookup.notFound(key.path()));
    }

    private static void requireObjectLock(Connection connection, Bucket bucket) throws SQLException {
        if (BucketLocks.find(connection, bucket).isEmpty()) {
            throw NO_OBJECT_LOCK.because("turn on object lock for the bucket first");
        }
    }
}
