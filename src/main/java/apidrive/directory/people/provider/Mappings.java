package apidrive.directory.people.provider;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import apidrive.common.sql.Sql;

/** The rows that say which group of the drive follows a group of a provider. The caller owns the transaction. */
record Mappings(Connection connection, ProviderKind kind) {
    /** Rows for each provider. */
    static final int MAX = 10_000;

    private static final String FIND = """
            SELECT id, name, group_id FROM directory.provider_group
             WHERE kind = ? AND (id = ANY (?) OR name = ANY (?))""";
    private static final String HAS_TARGET = """
            SELECT FROM directory.provider_group JOIN directory.account ON account = group_id
             WHERE kind = ? AND account.name = ?""";
    private static final String COUNT = "SELECT count(*) FROM directory.provider_group WHERE kind = ?";
    private static final String INSERT =
            "INSERT INTO directory.provider_group (kind, id, name, group_id) VALUES (?, ?, ?, ?::uuid)";
    private static final String DELETE = "DELETE FROM directory.provider_group WHERE kind = ? AND id = ANY (?)";

    /** {@code target} is the id of the group of the drive; null if the provider's group is ignored. */
    private record Row(Group group, UUID target) {
    }

    /** Returns those of the groups that are neither mapped nor ignored. */
    List<Group> undecided(Collection<Group> groups) throws SQLException {
        List<Group> decided = find(groups).stream().map(Row::group).toList();
        return groups.stream().filter(group -> !group.isIn(decided)).toList();
    }

    /** Returns the ids of the groups of the drive that the members of these groups join. */
    List<UUID> targets(Collection<Group> groups) throws SQLException {
        return find(groups).stream().map(Row::target).filter(Objects::nonNull).toList();
    }

    /** Whether the group of the drive with this name follows the provider. */
    boolean hasTarget(String name) throws SQLException {
        return Sql.exists(connection, HAS_TARGET, kind.text(), name);
    }

    boolean haveRoom() throws SQLException {
        return Sql.first(connection, COUNT, row -> row.getLong(1), kind.text()).orElseThrow() < MAX;
    }

    /** Maps a group; without a {@code target}, ignores it. */
    void add(Group group, UUID target) throws SQLException {
        Sql.run(connection, INSERT, kind.text(), group.id(), group.name(), target);
    }

    void delete(Group group) throws SQLException {
        Sql.run(connection, DELETE, kind.text(),
                Sql.array(connection, "text", find(List.of(group)), row -> row.group().id()));
    }

    private List<Row> find(Collection<Group> groups) throws SQLException {
        return Sql.rows(connection, FIND, row -> new Row(new Group(row.getString(1), row.getString(2)),
                row.getObject(3, UUID.class)), kind.text(), Sql.array(connection, "text", groups, Group::id),
                Sql.array(connection, "text", groups, Group::name))
                .stream().filter(row -> row.group().isIn(groups)).toList();
    }
}
