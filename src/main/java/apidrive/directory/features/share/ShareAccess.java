package apidrive.directory.features.share;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Subjects;

/**
 * What one caller may do with existing shares. It is read once for a request. Reading the managers with each share was
 * rejected: a group can have thousands, and a page of its shares would fill the heap.
 *
 * @param managed the names of the caller's own space, and of the groups that it manages
 * @param mayLink whether administrators allow links to the caller
 */
public record ShareAccess(Caller caller, Set<String> managed, boolean mayLink) {
    /** The spaces that an account manages. */
    static final String MANAGED = """
            SELECT space, name FROM directory.space, (SELECT ?::uuid) AS me (id) WHERE account = ANY (me.id || ARRAY(
                SELECT group_id FROM directory.membership WHERE member = me.id AND role = 'manager'))""";
    private static final String MAY_LINK = "SELECT WHERE directory.may_link(?::uuid)";

    static ShareAccess read(Connection connection, Caller caller) throws SQLException {
        UUID account = caller.account().orElse(null);
        return new ShareAccess(caller, Set.copyOf(Sql.rows(connection, MANAGED, row -> row.getString(2), account)),
                Sql.exists(connection, MAY_LINK, account));
    }

    /** Whether the caller's account may change this share. Only S3 changes that of a bucket. */
    public boolean mayChange(Share share) {
        return (share.isCreatedBy(caller) || manages(share)) && !share.subject().equals(Subjects.BUCKET);
    }

    /** Whether this link has stopped, and the caller may {@linkplain LinkOwners#handOver take it over}. */
    public boolean mayTakeOver(Share share) {
        return (share.state() == ShareState.STOPPED || share.state() == ShareState.FORBIDDEN) && mayLink
                && (caller.isAdministrator() || manages(share));
    }

    private boolean manages(Share share) {
        return managed.contains(share.path().space());
    }
}
