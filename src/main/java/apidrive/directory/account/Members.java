package apidrive.directory.account;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import jakarta.ws.rs.DELETE;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Origins;
import apidrive.directory.origin.Suspension;
import apidrive.directory.right.GroupRole;
import apidrive.directory.share.Shares;

/**
 * The members of groups, and their roles. Static methods run in the caller's transaction, check no rights, and write
 * the audit log if they change anything. They throw NOT_FOUND and MALFORMED.
 */
public final class Members {
    private static final String ROLE = "SELECT role FROM directory.membership WHERE member = ? AND group_id = ?";
    private static final String SET = """
            INSERT INTO directory.membership (member, group_id, role) VALUES (?, ?, ?)
                ON CONFLICT (member, group_id) DO UPDATE SET role = excluded.role""";
    private static final String DELETE = "DELETE FROM directory.membership WHERE member = ? AND group_id = ?";
    private static final String SPACE = "SELECT space FROM directory.space WHERE account = ?";

    private final Database database;

    public Members(Database database) {
        this.database = database;
    }

    /** Adds a person to a group as an editor, in a transaction of its own. A member keeps the role that it has. */
    public void add(String group, String member, Audit.Actor actor) {
        new PriorityTransaction(database, actor.isAdministrator())
                .run(connection -> add(connection, group, member, actor));
    }

    /** Removes a person from a group, in a transaction of its own. */
    public void remove(String group, String member, Audit.Actor actor) {
        new PriorityTransaction(database, actor.isAdministrator())
                .run(connection -> set(connection, group, member, Optional.empty(), actor));
    }

    /** Adds a person to a group as an editor. A member keeps the role that it has. */
    public static void add(Connection connection, String group, String member, Audit.Actor actor)
            throws SQLException {
        if (role(connection, Accounts.get(connection, group), Accounts.get(connection, member)).isEmpty()) {
            set(connection, group, member, Optional.of(GroupRole.EDITOR), actor);
        }
    }

    /** Gives a person a role in a group; an empty role removes the person from the group. */
    public static void set(Connection connection, String groupName, String memberName, Optional<GroupRole> role,
            Audit.Actor actor) throws SQLException {
        Account group = Accounts.get(connection, groupName);
        Account member = Accounts.get(connection, memberName);
        if (!group.isGroup() || member.isGroup()) {
            throw MALFORMED.because("only a group has members, and only a person can be a member");
        }
        if (role(connection, group, member).equals(role)) {
            return;
        }
        Accounts.lockForRevocation(connection, memberName);
        if (role.isPresent()) {
            Sql.run(connection, SET, member.id(), group.id(), role.get().text());
        } else {
            Sql.run(connection, DELETE, member.id(), group.id());
        }
        Optional<Integer> space = Sql.first(connection, SPACE, row -> row.getInt(1), group.id());
        Origins.update(connection, new Origins.Target(OriginKind.MEMBER, member.id(), space), role.isPresent(), actor);
        Shares.deleteUnauthorized(connection, member.id());
        Suspension.ofLostRights(connection, member.id());
        Audit.recordSuccess(connection, actor, role.isPresent() ? "add-member" : "remove-member",
                group.name() + " " + member.name());
    }

    private static Optional<GroupRole> role(Connection connection, Account group, Account member)
            throws SQLException {
        return Sql.first(connection, ROLE, row -> GroupRole.parse(row.getString(1)), member.id(), group.id());
    }
}
