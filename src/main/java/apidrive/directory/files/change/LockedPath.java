package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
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
    /** The transactions that last wrote the rows of a file and of its current version. */
    private static final String WRITERS = """
            SELECT ARRAY[entry.xmin, version.xmin]::text
              FROM directory.entry JOIN directory.version USING (space, entry, version)
             WHERE entry = last AND space = found.space AND file_version IS NOT NULL""";
    /**
     * A statement does not see what was committed after it began, except in the rows that it locks (PostgreSQL manual,
     * "Read Committed Isolation Level"). So the lookup is outdated if the locked rows differ from the seen ones. File
     * locks and ACLs need no such check, because setting one takes the exclusive lock of the space.
     */
    private static final String LOCK = """
            SELECT %s, owner.*,
                   ARRAY(SELECT nextval('directory.entry_entry_seq') FROM unnest(missing_keys)) AS new_entries,
                   is_from_s3 AND versioning IS NULL AND NOT s3_history AND NOT was_moved
                       AND (is_manager OR is_member IS NOT TRUE) AS leaves_no_history,
                   (%s FOR UPDATE OF entry FOR NO KEY UPDATE OF version) IS DISTINCT FROM (%s) AS is_outdated,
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
            .formatted(PathState.COLUMNS, WRITERS, WRITERS, MountRule.COLUMNS, PathState.FROM);

    /** Looks up paths and locks their files, with one statement unless a file changes meanwhile. */
    static Map<Request, LockedPath> lock(Connection connection, Collection<Request> requests, Instant now)
            throws SQLException {
        List<Request> sorted =  // one order avoids deadlocks
                requests.stream().sorted(Comparator.comparing(request -> request.path().toString())).toList();
        String json = PathLookup.json(sorted);
        Map<Request, LockedPath> paths = new HashMap<>();
        List<Boolean> areOutdated;
        do {
            areOutdated = Sql.rows(connection, LOCK, row -> {
                Request request = sorted.get(row.getInt("number") - 1);
                paths.put(request, read(PathState.read(connection, row, sorted), row, request.caller()));
                return row.getBoolean("is_outdated");
            }, now.minus(Renames.MAX_PAUSE), json);
        } while (areOutdated.contains(true));
        return paths;
    }

    private static LockedPath read(PathState state, ResultSet row, Caller caller) throws SQLException {
        return new LockedPath(state, Sql.list(row, "new_entries", Long.class),
                EncryptionRule.of(row.getBytes("key_id")),
                row.getBoolean("is_manager") && !caller.limit().isLimited(), row.getBoolean("leaves_no_history"),
                row.getBoolean("has_older_versions"), row.getBoolean("has_acl"), row.getBoolean("was_renamed"),
                MountRule.read(row));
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
