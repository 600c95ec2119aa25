package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.lookup.BucketGrants;
import apidrive.directory.files.lookup.PathLookup;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.lookup.PathLookup.Request;
import apidrive.directory.files.lookup.PathState;
import apidrive.directory.files.version.FileVersion;

/**
 * All that a write or deletion needs to know about a path. If the path is that of an existing file, the file is locked
 * until the transaction ends, which must have locked the space.
 *
 * @param newEntries       unused numbers, one for each key of the path that does not exist
 * @param isManager        whether the caller owns the space, or is a manager of its group
 * @param leavesNoHistory  whether the path is in a bucket where S3 deletes the versions that it wrote for good, and
 *                         has not been moved there; never for the editors of a group
 * @param hasOlderVersions whether the file has more than its current version
 * @param hasAcl           whether the current version has an S3 ACL
 * @param wasRenamed       whether a file of this name has just got a temporary one, so that a write may be a save
 */
public record LockedPath(PathState state, List<Long> newEntries, EncryptionRule encryption,
        boolean isManager, boolean leavesNoHistory, boolean hasOlderVersions, boolean hasAcl, boolean wasRenamed,
        MountRule mounts) {
    private static final String LOCK = """
            SELECT %s, owner.*,
                   ARRAY(SELECT nextval('directory.entry_entry_seq') FROM unnest(missing_keys)) AS new_entries,
                   is_from_s3 AND versioning IS NULL AND NOT s3_history AND NOT was_moved
                       AND (is_manager OR is_member IS NOT TRUE) AS leaves_no_history,
                   (SELECT true FROM directory.entry WHERE entry = last AND space = found.space
                       AND file_version IS NOT NULL FOR UPDATE),
                   (SELECT true FROM directory.version WHERE entry = last AND space = found.space
                       AND version < file_version LIMIT 1) AS has_older_versions,
                   (SELECT true FROM directory.object_acl WHERE space = found.space AND bucket = entries[2]
                       AND entry = last AND version = file_version) AS has_acl,
                   (SELECT true FROM directory.place WHERE parent = last AND space = found.space
                       AND key = missing_keys[1] AND is_backup AND until > ? LIMIT 1) AS was_renamed,
                   %s
              FROM %s
             CROSS JOIN LATERAL (SELECT entries[cardinality(entries)]) AS deepest (last)
              LEFT JOIN LATERAL (SELECT key_id, s3_history,
                                        'account ' || account = ANY (own_subjects) AS is_member,
                                        'manager ' || account = ANY (own_subjects) AS is_manager
                                   FROM directory.space WHERE space = found.space LIMIT 1) AS owner ON true"""
            .formatted(PathState.COLUMNS, MountRule.COLUMNS, PathState.FROM);

    /** Looks up paths and locks their files, with one statement if there is no file, and otherwise with two. */
    static Map<Request, LockedPath> lock(Connection connection, Collection<Request> requests, Instant now)
            throws SQLException {
        List<Request> sorted =  // one order avoids deadlocks
                requests.stream().sorted(Comparator.comparing(request -> request.path().toString())).toList();
        String json = PathLookup.json(sorted);
        Set<Long> locked = new HashSet<>();
        Map<Request, LockedPath> paths = new HashMap<>();
        do {  // a statement does not see what was committed while it waited for a lock
            Sql.each(connection, LOCK, row -> {
                Request request = sorted.get(row.getInt("number") - 1);
                paths.put(request, read(PathState.read(connection, row, sorted), row, request.caller()));
            }, now.minus(Renames.MAX_PAUSE), json);
        } while (locked.addAll(paths.values().stream().filter(LockedPath::isChangeableFile)
                .map(path -> path.found().last()).toList()));
        return paths;
    }

    private static LockedPath read(PathState state, ResultSet row, Caller caller) throws SQLException {
        return new LockedPath(state, Sql.list(row, "new_entries", Long.class),
                EncryptionRule.of(row.getBytes("key_id")),
                row.getBoolean("is_manager") && !caller.limit().isLimited(), row.getBoolean("leaves_no_history"),
                row.getBoolean("has_older_versions"), row.getBoolean("has_acl"), row.getBoolean("was_renamed"),
                MountRule.read(row));
    }

    /** A caller without any right is refused after one statement, so the time does not reveal that a file exists. */
    private boolean isChangeableFile() {
        return version().isPresent()
                && !(found().rights().equals(Rights.NONE) && found().grants().equals(BucketGrants.NONE));
    }

    public Found found() {
        return state.found();
    }

    public FilePath path() {
        return found().path();
    }

    /** The current version of the file; empty for a folder, and if the file does not exist. */
    public Optional<FileVersion> version() {
        return state.version();
    }

    /** The first part of the path that does not exist, or else the path: two changes of it depend on each other. */
    FilePath claim() {
        return path().first(Math.min(found().entries().size(), path().keys().size()));
    }
}
