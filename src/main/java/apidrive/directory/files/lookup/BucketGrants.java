package apidrive.directory.files.lookup;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.common.sql.Sql;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.BucketAction;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.base.right.Subjects;

/** What the policy and the ACLs of a bucket allow to a caller at one path; for a folder, at all paths in it. */
public record BucketGrants(Set<BucketAction> actions) {
    public static final BucketGrants NONE = new BucketGrants(Set.of());

    private static final String FIND = """
            SELECT DISTINCT unnest(actions) FROM directory.grant_in_force
             WHERE space = ? AND bucket = ? AND file IN (0, ?) AND subject = ANY (?)
               AND (second_subject IS NULL OR second_subject = ANY (?)) AND %s""";
    private static final String AT_KEY =
            FIND.formatted("CASE WHEN is_prefix THEN starts_with(?, key) ELSE key = ?::text END");
    private static final String ANYWHERE = FIND.formatted("true");

    /**
     * Finds the grants at a path in a bucket.
     *
     * @param entries  the existing entries along the path, from the top folder down
     * @param subjects those of the caller
     */
    static BucketGrants at(Connection connection, int space, FilePath path, List<Long> entries, List<String> subjects)
            throws SQLException {
        String key = path.toString().substring(path.keys().get(0).length());
        return read(connection, AT_KEY, space, entries.get(1), entries.getLast(),
                connection.createArrayOf("text", principals(subjects).toArray()),
                connection.createArrayOf("text", subjects.toArray()), key, path.isFolder() ? null : key);
    }

    /** Returns what the policy and the ACL of a bucket allow to a caller with these subjects for at least one key. */
    public static BucketGrants anywhere(Connection connection, int space, long bucket, List<String> subjects)
            throws SQLException {
        return read(connection, ANYWHERE, space, bucket, 0L,
                connection.createArrayOf("text", principals(subjects).toArray()),
                connection.createArrayOf("text", subjects.toArray()));
    }

    public boolean allows(BucketAction action) {
        return actions.contains(action);
    }

    public boolean allowsListing() {
        return actions.stream().anyMatch(BucketAction::isListing);
    }

    /** The rights to a file. */
    public Rights rights() {
        return new Rights(actions.stream().flatMap(action -> action.right().stream()).collect(Collectors.toSet()));
    }

    /**
     * The rights to a folder and everything in it. Reading a folder includes listing it, so that needs both grants.
     * S3 has no action that deletes a folder.
     */
    Rights rightsToFolder() {
        return new Rights(rights().granted().stream()
                .filter(right -> right == Right.ADD || right != Right.DELETE && allowsListing())
                .collect(Collectors.toSet()));
    }

    /** A private drive does not give anonymous callers the subject everybody, but its public buckets are public. */
    private static List<String> principals(List<String> subjects) {
        List<String> principals = new ArrayList<>(subjects.stream().filter(Subjects::isAccount).toList());
        if (!principals.isEmpty()) {
            principals.add(Subjects.ACCOUNTS);
        }
        principals.add(Subjects.EVERYBODY);
        return principals;
    }

    private static BucketGrants read(Connection connection, String query, Object... values) throws SQLException {
        Set<BucketAction> actions = EnumSet.noneOf(BucketAction.class);
        Sql.each(connection, query, row -> actions.add(BucketAction.valueOf(row.getString(1))), values);
        return new BucketGrants(actions);
    }
}
