package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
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
            SELECT id, COALESCE(mapped.name, seen.name), account.name, COALESCE(people, 0), mapped.name IS NOT NULL
              FROM (SELECT id, name, group_id FROM directory.provider_group WHERE kind = ?) AS mapped
              FULL JOIN (SELECT COALESCE((SELECT min(id) FROM directory.provider_group
                                           WHERE kind = link.kind AND name = seen.name
                                             AND (id = name OR COALESCE(seen.id, name) = name)),
                                         seen.id, seen.name) AS id, min(seen.name) AS name, count(*) AS people
                           FROM directory.provider_link AS link JOIN directory.provider USING (kind, issuer),
                                unnest(group_ids, groups) AS seen (id, name)
                          WHERE kind = ? GROUP BY 1) AS seen USING (id)
              LEFT JOIN directory.account ON account = group_id
             ORDER BY 5 DESC, 4 DESC, 2 LIMIT ?""";
    private static final String MEMBERS = Link.SELECT
            + "WHERE kind = ? AND account IS NOT NULL AND (? = ANY (group_ids) OR ? = ANY (groups)) ORDER BY 1";
    /** Several groups of one name have counted as one, so each of them gets the row. */
    private static final String ADOPT_IDS = """
            WITH listed AS (SELECT * FROM unnest(?::text[], ?::text[]) AS listed (id, name)),
                 named AS (DELETE FROM directory.provider_group
                            WHERE kind = ? AND id = name AND name NOT IN (SELECT id FROM listed WHERE id = name)
                              AND (name IN (SELECT name FROM listed) OR predates_ids AND ?) RETURNING *)
            INSERT INTO directory.provider_group (kind, id, name, group_id)
            SELECT kind, listed.id, name, group_id FROM named JOIN listed USING (name) ON CONFLICT DO NOTHING""";
    private static final String RENAME = """
            UPDATE directory.provider_group AS mapped SET name = listed.name
              FROM unnest(?::text[], ?::text[]) AS listed (id, name) JOIN directory.provider_group AS old USING (id)
             WHERE old.kind = ? AND (mapped.kind, mapped.id) = (old.kind, old.id) AND old.name <> listed.name
               AND listed.id <> listed.name
            RETURNING old.name, listed.name, old.group_id""";
    private static final String SET_DISPLAY_NAME =
            "UPDATE directory.account SET display_name = ? WHERE account = ?::uuid AND display_name = ?";

    /**
     * A group of a provider.
     *
     * @param group     name of the group of the drive that its members join
     * @param people    the members whom the provider has named so far
     * @param isDecided false if no group was created for it, and no administrator has mapped or ignored it
     */
    public record Mapping(Group source, Optional<String> group, long people, boolean isDecided) {
    }

    private final Database database;

    public ProviderGroups(Database database) {
        this.database = database;
    }

    /** Returns the groups that are mapped or ignored, then the largest of the others; at most 20,000. */
    public List<Mapping> list(ProviderKind kind) {
        return database.rows(LIST, row -> new Mapping(new Group(row.getString(1), row.getString(2)),
                Optional.ofNullable(row.getString(3)), row.getLong(4), row.getBoolean(5)), kind.text(), kind.text(),
                2 * Mappings.MAX);
    }

    /**
     * Makes the members of a provider's group members of a group of the drive, which it creates if needed; or of none.
     * Linked accounts follow at once. The actor must have a session. Throws NOT_FOUND, MALFORMED, and FORBIDDEN beyond
     * 10,000 groups.
     */
    public void map(ProviderKind kind, Group source, Optional<String> group, Audit.Actor actor) {
        if (!Person.canStore(source)) {
            throw MALFORMED.because("the name of a provider's group has 1 to " + Person.MAX_TEXT + " characters");
        }
        if (group.isPresent() && !Person.isText(group.get(), Person.MAX_TEXT)) {
            throw MALFORMED.because("this is not the name of a group");
        }
        database.run(connection -> {
            ProviderRow provider = ProviderRow.lock(connection, kind);
            provider.recordChange(connection, actor, "map-group", source.name() + " to " + group.orElse("no group"));
            Follower follower = Follower.of(connection, provider, actor.client());
            Mappings mappings = new Mappings(connection, kind);
            mappings.delete(source);
            if (!mappings.haveRoom()) {
                throw FORBIDDEN.because("a provider has at most " + Mappings.MAX + " groups here");
            }
            mappings.add(source, group.isEmpty() ? null : findOrCreate(connection, group.get(), actor));
            for (Link link : Sql.rows(connection, MEMBERS, Link::of, kind.text(), source.id(), source.name())) {
                follower.followMapping(link);
            }
        });
    }

    /**
     * Follows a list of the provider's groups. Mappings and rules that know only a name get the id, and the others get
     * the current name. So does the group of the drive, unless an administrator has given it another display name.
     * Throws FORBIDDEN if the provider is turned off or has another server by now.
     *
     * @param isComplete whether it is certain that the provider has no other groups
     */
    public void follow(Provider provider, Collection<Group> groups, boolean isComplete) {
        List<Group> listed = groups.stream().filter(Person::canStore).toList();
        database.run(connection -> {
            ProviderRow row = ProviderRow.lockActive(connection, provider, provider.issuer());
            row.storeGroups(connection, row.groups().following(listed));
            Array ids = Sql.array(connection, "text", listed, Group::id);
            Array names = Sql.array(connection, "text", listed, Group::name);
            Sql.run(connection, ADOPT_IDS, ids, names, provider.kind().text(), isComplete);
            Sql.each(connection, RENAME, renamed -> rename(connection, renamed.getString(1), renamed.getString(2),
                    renamed.getObject(3, UUID.class)), ids, names, provider.kind().text());
        });
    }

    private static void rename(Connection connection, String old, String name, UUID group) throws SQLException {
        Audit.recordSuccess(connection, new Audit.Actor(Follower.ACTOR, null), "rename-group", old + " to " + name);
        Sql.run(connection, SET_DISPLAY_NAME, Names.displayName(name), group, Names.displayName(old));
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
