package apidrive.directory.protocols.s3;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.s3.LifecycleRule.Expiry;

/**
 * The lifecycle rules of buckets, which {@link LifecycleJob} applies. Only the owner of the space reads and sets them,
 * and not with a limited key; otherwise methods throw FORBIDDEN. Also throws BUCKET_NOT_FOUND. Thread-safe.
 */
public final class Lifecycles {
    private final Directory directory;
    private final Database database;

    public Lifecycles(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /** Returns the rules in the order in which they were set. */
    public List<LifecycleRule> get(String space, String name, Caller caller) {
        return database.inSnapshot(connection -> ownRules(connection, space, name, caller).all());
    }

    /** Replaces all rules; an empty list deletes them. Once this has returned, the earlier rules delete nothing. */
    public void set(String space, String name, Caller caller, List<LifecycleRule> rules) {
        FilePath path = Bucket.path(space, name);
        directory.run(Action.CONFIGURE, path, caller, change -> {
            LifecycleRows rows = ownRules(change.connection(), space, name, caller);
            boolean isUnchanged = rules.isEmpty() ? !rows.delete() : rules.equals(rows.all());
            if (isUnchanged) {
                return;
            }
            if (!rules.isEmpty()) {
                rows.delete();
                Origins.record(change.connection(), new Origins.Target(OriginKind.LIFECYCLE,
                        rows.insert(change, rules), Optional.of(rows.space())), caller.actor());
            }
            change.log(Action.CONFIGURE, EntryPath.of(change.folder(path)));
        });
    }

    /** Returns when a version that the caller has read or written expires; empty unless it is the current one. */
    public Optional<Expiry> expiryOf(String key, KeyVersion version) {
        if (!version.bucket().hasLifecycle() || !version.isLatest() || version.isDeleteMarker()) {
            return Optional.empty();
        }
        return database.autocommit(connection -> LifecycleRule.earliest(
                LifecycleRows.of(connection, version.bucket()).ofKey(key), rule -> rule.expiryOfCurrent(version)));
    }

    /** Returns when a rule ends an upload that the caller has read or started. */
    public Optional<Expiry> expiryOf(Multipart upload, Caller caller) {
        ObjectKey key = upload.key();
        return database.inSnapshot(connection -> {
            PathLookup.Found found = PathLookup.find(connection, Bucket.path(key.space(), key.bucket()), caller);
            return !found.exists() ? Optional.empty() : LifecycleRule.earliest(
                    new LifecycleRows(connection, found.space(), found.last()).ofKey(key.key()),
                    rule -> rule.expiryOfUpload(upload.startedAt()));
        });
    }

    private static LifecycleRows ownRules(Connection connection, String space, String name, Caller caller)
            throws SQLException {
        caller.limit().requireNone();
        Roles.require(connection, space, caller, GroupRole.MANAGER, "see or change lifecycle rules");
        return LifecycleRows.of(connection, Bucket.require(connection, space, name, caller, Right.DELETE));
    }
}
