package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.BUCKET_STATE;
import static apidrive.common.problem.Problem.FOLDER_NOT_EMPTY;

import java.sql.SQLException;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.common.name.FileName;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Roles;
import apidrive.directory.files.change.Action;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.lookup.Bucket;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.rows.EntryRows;
import apidrive.directory.protocols.multipart.MultipartRows;

/** Creates, lists and deletes S3 buckets. Methods throw BUCKET_NOT_FOUND and FORBIDDEN. Thread-safe. */
public final class Buckets {
    private static final String PAGE = """
            SELECT entry, left(key, -1), created_at FROM directory.entry
             WHERE space = ? AND parent = ? AND right(key, 1) = '/' AND entry = COALESCE(?::bigint, entry)
               AND key > ? AND starts_with(key, ?)
             ORDER BY key LIMIT ?""";
    private static final String SET_FROM_S3 =
            "UPDATE directory.entry SET is_from_s3 = true WHERE space = ? AND entry = ?";
    private static final String SET_VERSIONING =
            "UPDATE directory.entry SET versioning = ? WHERE space = ? AND entry = ?";

    private final Directory directory;
    private final Database database;

    public Buckets(Directory directory, Database database) {
        this.directory = directory;
        this.database = database;
    }

    /**
     * Returns the folders at the top of a space, page by page; for a caller that is limited to a folder, the one on
     * its path. Their {@linkplain Entry#path paths} begin with {@code prefix}, and sort behind {@code after}.
     */
    public Stream<Entry> list(String space, Caller caller, String prefix, String after) {
        FileName.requireCharacters(prefix + after);
        return Page.stream(last -> database.inSnapshot(connection -> {
            PathLookup.Found start = PathLookup.require(connection,
                    caller.limit().path().orElse(FilePath.parse(space, "")), caller);
            Long only = start.path().isTop() ? null : start.entries().get(1);
            PageBuilder<Entry> page = new PageBuilder<>(PageLimit.STREAMED, Entry::textBytes);
            return page.read(connection, PAGE, row -> new Entry(row.getLong(1), row.getString(2),
                    Instants.instant(row, 3), Optional.empty()), start.space(), start.entries().get(0), only,
                    last.map(Entry::path).orElse(after), prefix, page.wanted());
        }));
    }

    public Bucket get(String space, String name, Caller caller) {
        return database.inSnapshot(connection -> Bucket.requireVisible(connection, space, name, caller));
    }

    /** Creates a bucket, unless it exists; returns whether it is new. */
    public boolean create(String space, String name, Caller caller) {
        if (!Bucket.keyPrefix(space, name, caller).isEmpty()) {
            get(space, name, caller);  // many clients create the bucket before each upload
            return false;
        }
        FilePath path = Bucket.path(space, name);
        return directory.change(Action.CREATE, path, caller, change -> create(change, path));
    }

    /**
     * Creates a bucket with versioning and object lock; returns whether it is new. Only for the owner, and not for
     * limited keys. Throws BUCKET_STATE if the bucket exists without object lock.
     */
    public boolean createWithObjectLock(String space, String name, Caller caller) {
        FilePath path = Bucket.path(space, name);
        return directory.change(Action.CONFIGURE, path, caller, change -> {
            LockRights.requireUnlimitedOwner(change.connection(), space, caller);
            boolean isNew = create(change, path);
            Bucket bucket = Bucket.require(change.connection(), space, name, caller, Right.CHANGE);
            if (isNew) {
                BucketLocks.set(change, path, bucket, Optional.empty());
            } else if (BucketLocks.find(change.connection(), bucket).isEmpty()) {
                throw BUCKET_STATE.because("the bucket exists without object lock; enable versioning, and then turn "
                        + "object lock on");
            }
            return isNew;
        });
    }

    /** Returns false if the bucket exists. */
    private static boolean create(Change change, FilePath path) throws SQLException {
        if (!Directory.createFolder(change, path)) {
            return false;
        }
        PathLookup.Found created = change.folder(path);
        Sql.run(change.connection(), SET_FROM_S3, created.space(), created.last());
        return true;
    }

    /**
     * Enables or suspends versioning, after all running changes of the space have ended. Not for limited keys. Throws
     * BUCKET_STATE for a suspension in a bucket with object lock.
     */
    public void setVersioning(String space, String name, Caller caller, boolean isEnabled) {
        caller.limit().requireNone();
        FilePath path = Bucket.path(space, name);
        Bucket.Versioning versioning = isEnabled ? Bucket.Versioning.ENABLED : Bucket.Versioning.SUSPENDED;
        directory.run(Action.CONFIGURE, path, caller, change -> {
            Bucket bucket = Bucket.require(change.connection(), space, name, caller, Right.CHANGE);
            Roles.require(change.connection(), space, caller, GroupRole.MANAGER, "set the versioning of a bucket");
            if (!isEnabled && BucketLocks.find(change.connection(), bucket).isPresent()) {
                throw BUCKET_STATE.because("versioning cannot be suspended in a bucket with object lock");
            }
            if (bucket.versioning() != versioning) {
                Sql.run(change.connection(), SET_VERSIONING, versioning.name(), bucket.space(), bucket.entry());
                change.log(Action.CONFIGURE, EntryPath.of(change.folder(path)));
            }
        });
    }

    /** Deletes a bucket. Throws FOLDER_NOT_EMPTY if it has an object, a version or a delete marker. */
    public void delete(String space, String name, Caller caller) {
        FilePath path = Bucket.path(space, name);
        directory.run(Action.DELETE, path, caller, change -> {
            Bucket bucket = Bucket.require(change.connection(), space, name, caller, Right.DELETE);
            PathLookup.Found folder = PathLookup.find(change.connection(), path, caller);
            folder.require(Right.DELETE);
            if (!new KeyWalk(change.connection(), bucket, new KeyQuery("", "", "", 1)).withDeleted().items()
                    .isEmpty()) {
                throw FOLDER_NOT_EMPTY.because("the bucket still has objects, versions or delete markers");
            }
            if (EntryRows.hasNamelessBytes(change.connection(), bucket.space(), bucket.entry())) {
                throw FOLDER_NOT_EMPTY.because("the bucket was once a key that ends in a slash, and has its bytes");
            }
            change.moveToTrash(change.target(path), change.now());  // TrashCleanupJob also deletes empty subfolders
            MultipartRows.expire(change, bucket.space(), name);
            change.log(Action.DELETE, EntryPath.of(folder));
        });
    }
}
