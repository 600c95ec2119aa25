package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.people.account.AccountNames;
import apidrive.directory.people.account.Accounts;

/** Lets administrators map the groups of a provider to those of the drive. Thread-safe. */
public final class ProviderGroups {
    private static final String LIST = """
            SELECT COALESCE(mapped.name, seen.name), account.name, COALESCE(people, 0), is_decided IS NOT NULL
              FROM (SELECT name, group_id, true AS is_decided FROM directory.provider_group WHERE kind = ?) AS mapped
              FULL JOIN (SELECT seen AS name, count(*) AS people
                           FROM directory.provider_link JOIN directory.provider USING (kind, issuer),
                                unnest(groups) AS seen
                          WHERE kind = ? GROUP BY seen) AS seen USING (name)
              LEFT JOIN directory.account ON account = group_id
             ORDER BY 4 DESC, 3 DESC, 1 LIMIT ?""";
    private static final String DELETE = "DELETE FROM directory.provider_group WHERE kind = ? AND name = ?";
    private static final String INSERT =
            "INSERT INTO directory.provider_group (kind, name, group_id) VALUES (?, ?, ?::uuid)";
    private static final String MEMBERS =
            Link.SELECT + "WHERE kind = ? AND account IS NOT NULL AND ? = ANY (groups) ORDER BY account.name";

    /**
     * A group of a provider.
     *
     * @param group     name of the group of the drive that its members join
     * @param people    the members whom the provider has named so far
     * @param isDecided false if no group was created for it, and no administrator has mapped or ignored it
     */
    public record Mapping(String name, Optional<String> group, long people, boolean isDecided) {
    }

    private final Database database;

    public ProviderGroups(Database database) {
        this.database = database;
    }

    /** Returns the groups that are mapped or ignored, then the largest of the others; at most 20,000. */
    public List<Mapping> list(ProviderKind kind) {
        return database.rows(LIST, row -> new Mapping(row.getString(1), Optional.ofNullable(row.getString(2)),
                row.getLong(3), row.getBoolean(4)), kind.text(), kind.text(), 2 * Follower.MAX_GROUPS);
    }

    /**
     * Makes the members of a provider's group members of a group of the drive, which it creates if needed; or of none.
     * Linked accounts follow at once. The actor must have a session. Throws NOT_FOUND, MALFORMED, and FORBIDDEN beyond
     * 10,000 groups.
     */
    public void map(ProviderKind kind, String name, Optional<String> group, Audit.Actor actor) {
        if (!Person.isText(name, Person.MAX_TEXT)) {
            throw MALFORMED.because("the name of a provider's group has 1 to " + Person.MAX_TEXT + " characters");
        }
        if (group.isPresent() && !Person.isText(group.get(), Person.MAX_TEXT)) {
            throw MALFORMED.because("this is not the name of a group");
        }
        database.run(connection -> {
            ProviderRow provider = ProviderRow.lock(connection, kind);
            provider.recordChange(connection, actor, "map-group", name + " to " + group.orElse("no group"));
            Follower follower = Follower.of(connection, provider, actor.client());
            Sql.run(connection, DELETE, kind.text(), name);
            if (!follower.hasRoomForGroup()) {
                throw FORBIDDEN.because("a provider has at most " + Follower.MAX_GROUPS + " groups here");
            }
            UUID id = group.isEmpty() ? null : findOrCreate(connection, group.get(), actor);
            Sql.run(connection, INSERT, kind.text(), name, id);
            for (Link link : Sql.rows(connection, MEMBERS, Link::of, kind.text(), name)) {
                follower.followMapping(link);
            }
        });
    }

    private static UUID findOrCreate(Connection connection, String name, Audit.Actor actor) throws SQLException {
        Account group = AccountNames.isFree(connection, Account.label(name))
                ? Accounts.create(connection, new Accounts.Draft(name, Optional.empty(), true, false,
                        Optional.empty()), actor)
                : Accounts.get(connection, name);
        if (!group.isGroup()) {
            throw MALFORMED.because("'" + group.name() + "' is a person, not a group");
        }
        return group.id();
    }
}
