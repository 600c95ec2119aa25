package apidrive.directory.share;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

import apidrive.common.sql.Sql;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Subjects;

/**
 * What one caller may do with existing shares. It is read once for a request. Reading the managers with each share was
 * rejected: a group can have thousands, and a page of its shares would fill the heap.
 *
 * @param managed the names of the groups that the caller's account manages
 */
public record ShareAccess(Caller caller, Set<String> managed) {
    private static final String MANAGED = """
            SELECT name FROM directory.membership JOIN directory.space ON account = group_id
             WHERE member = ?::uuid AND role = 'manager'""";

    static ShareAccess read(Connection connection, Caller caller) throws SQLException {
        return new ShareAccess(caller,
                Set.copyOf(Sql.rows(connection, MANAGED, row -> row.getString(1), caller.account().orElse(null))));
    }

    /** Whether the caller's account may change this share. Only S3 changes that of a bucket. */
    public boolean mayChange(Share share) {
        return (share.isCreatedBy(caller) || manages(share)) && !share.subject().equals(Subjects.BUCKET);
    }

    private boolean manages(Share share) {
        return managed.contains(share.path().space());
    }
}
