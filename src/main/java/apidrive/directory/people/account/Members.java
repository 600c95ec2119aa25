package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.LAST_MANAGER;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.features.share.LinkOwners;
import apidrive.directory.features.share.Shares;
import jakarta.ws.rs.DELETE;

/**
 * The members of groups, and their roles. Each change has its row in the audit log. Methods throw NOT_FOUND and
 * MALFORMED. Static methods run in the caller's transaction, and check no rights. Thread-safe.
 */
public final class Members {
    private static final String ROLE = "SELECT role FROM directory.membership WHERE member = ? AND group_id = ?";
    private static final String PAGE = """
            SELECT name, display_name, role, is_disabled
              FROM directory.membership JOIN directory.account ON account = member
             WHERE group_id = ? AND name > ? ORDER BY name LIMIT ?""";
    private static final String ANY_MANAGER = """
            SELECT FROM directory.membership JOIN directory.account ON account = member
             WHERE group_id = ? AND role = 'manager' AND NOT is_disabled LIMIT 1""";
    private static final String SET = """
            INSERT INTO directory.membership (member, group_id, role) VALUES (?, ?, ?)
                ON CONFLICT (member, group_id) DO UPDATE SET role = excluded.role""";
    private static final String DELETE = "DELETE FROM directory.membership WHERE member = ? AND group_id = ?";
    /** The groups of a person that are restricted folders in a space, at any depth. */
    private static final String RESTRICTED_IN = """
            WITH RECURSIVE inside (id, holder) AS (
                SELECT group_id, mount.space FROM directory.membership JOIN directory.space AS own
                    ON own.account = group_id CROSS JOIN directory.restriction(own.space) AS mount WHERE member = ?
                 UNION
                SELECT inside.id, mount.space FROM inside CROSS JOIN directory.restriction(holder) AS mount)
            SELECT (SELECT name FROM directory.account WHERE account = id) FROM inside WHERE holder = ? ORDER BY 1""";
    private static final String SPACE = "SELECT space FROM directory.space WHERE account = ?";

    /** A person in a group. */
    public record Member(String name, String displayName, GroupRole role, boolean isDisabled) {
    }

    private final Database database;

    public Members(Database database) {
        this.database = database;
    }

    /** Returns the members by name, page by page. Only for members and administrators. */
    public Stream<Member> of(String groupName, Audit.Actor actor) {
        UUID group = database.autocommit(connection -> require(connection, groupName, actor, GroupRole.VIEWER)).id();
        return Page.stream(last -> database.inTransaction(connection -> {
            PageBuilder<Member> page =
                    new PageBuilder<>(PageLimit.STREAMED, member -> PageLimit.bytes(member.displayName()));
            return page.read(connection, PAGE, row -> new Member(row.getString(1), row.getString(2),
                    GroupRole.parse(row.getString(3)), row.getBoolean(4)), group, last.map(Member::name).orElse(""),
                    page.wanted());
        }));
    }

    /** Adds a person as an editor; a member keeps the role that it has. Throws like {@link #remove}. */
    public void add(String group, String member, Audit.Actor actor) {
        manage(group, actor, connection -> add(connection, group, member, actor));
    }

    /** Adds a person with a role, or changes the role of a member. Throws like {@link #remove}. */
    public void set(String group, String member, GroupRole role, Audit.Actor actor) {
        manage(group, actor, connection -> set(connection, group, member, Optional.of(role), actor));
    }

    /**
     * Removes a person from a group. Throws FORBIDDEN unless the actor is a manager or an administrator, and
     * LAST_MANAGER if a manager would leave the group without one.
     */
    public void remove(String group, String member, Audit.Actor actor) {
        manage(group, actor, connection -> set(connection, group, member, Optional.empty(), actor));
    }

    /** Adds a person to a group as an editor. A member keeps the role that it has. */
    public static void add(Connection connection, String group, String member, Audit.Actor actor)
            throws SQLException {
        if (role(connection, Accounts.get(connection, group), Accounts.get(connection, member).id()).isEmpty()) {
            set(connection, group, member, Optional.of(GroupRole.EDITOR), actor);
        }
    }

    /**
     * Gives a person a role in a group; an empty role removes the person from the group, and from all restricted
     * folders in it. Below the role of an editor, the person's links there stop.
     */
    public static void set(Connection connection, String groupName, String memberName, Optional<GroupRole> role,
            Audit.Actor actor) throws SQLException {
        Account group = Accounts.get(connection, groupName);
        Account member = Accounts.get(connection, memberName);
        if (!group.isGroup() || member.isGroup()) {
            throw MALFORMED.because("only a group has members, and only a person can be a member");
        }
        Accounts.lock(connection, memberName);
        Optional<GroupRole> old = role(connection, group, member.id());
        if (old.equals(role)) {
            return;
        }
        Optional<Integer> space = Sql.first(connection, SPACE, row -> row.getInt(1), group.id());
        Origins.Target membership = new Origins.Target(OriginKind.MEMBER, member.id(), space);
        if (role.isPresent()) {
            Sql.run(connection, SET, member.id(), group.id(), role.get().text());
        } else {
            Sql.run(connection, DELETE, member.id(), group.id());
            Origins.delete(connection, membership);
            for (String folder : Sql.rows(connection, RESTRICTED_IN, row -> row.getString(1), member.id(),
                    space.orElseThrow())) {
                set(connection, folder, memberName, role, actor);
            }
        }
        if (isLower(role, old)) {
            Shares.deleteGivenToSelf(connection, member.id());
            LinkOwners.noteStopped(connection, member.id());
        } else {
            Origins.record(connection, membership, actor);
        }
        Audit.recordSuccess(connection, actor,
                role.isEmpty() ? "remove-member" : old.isEmpty() ? "add-member" : "change-role",
                group.name() + " " + member.name() + role.map(given -> " " + given.text()).orElse(""));
    }

    /** The lock on the group makes its managers take turns, so that two cannot each rely on the other to stay. */
    private void manage(String groupName, Audit.Actor actor, Database.Step change) {
        database.run(connection -> {
            Accounts.lock(connection, groupName);
            Account group = require(connection, groupName, actor, GroupRole.MANAGER);
            change.on(connection);
            if (!actor.isAdministrator() && !Sql.exists(connection, ANY_MANAGER, group.id())) {
                throw LAST_MANAGER.because("you are the last manager of this group; make another member a manager "
                        + "first");
            }
        });
    }

    /** Returns a group in which the actor has this role, or that it administers. */
    private static Account require(Connection connection, String name, Audit.Actor actor, GroupRole needed)
            throws SQLException {
        Account group = Accounts.get(connection, name);
        if (!actor.isAdministrator() && !role(connection, group, actor.account().orElse(null))
                .orElseThrow(() -> NOT_FOUND.because("you are in no group '" + name + "'")).includes(needed)) {
            throw FORBIDDEN.because("only a manager of the group can change its members");
        }
        return group;
    }

    private static boolean isLower(Optional<GroupRole> role, Optional<GroupRole> than) {
        return than.isPresent() && (role.isEmpty() || !role.get().includes(than.get()));
    }

    private static Optional<GroupRole> role(Connection connection, Account group, UUID member) throws SQLException {
        return Sql.first(connection, ROLE, row -> GroupRole.parse(row.getString(1)), member, group.id());
    }
}
