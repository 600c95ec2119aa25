package apidrive.directory.features.policy;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.config.PublicAccess;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;

/** The tables {@code policy} and {@code policy_setting}. All methods run in the caller's transaction. */
final class PolicyRows {
    private static final String SELECT = """
            SELECT EXISTS (SELECT FROM directory.account WHERE NOT is_group) AS is_claimed, public_access,
                   older_protocols, is_registration_open, default_quota, may_people_add_stores, allows_public_buckets,
                   max_retention_days, links_need_password, max_link_days, search_in_contents, max_files,
                   read_log_days, link_groups,
                   ARRAY(SELECT node FROM directory.policy_setting ORDER BY member, node) AS nodes,
                   ARRAY(SELECT override::text FROM directory.policy_setting ORDER BY member, node) AS overrides
              FROM directory.policy""";
    private static final String UPDATE = """
            UPDATE directory.policy SET public_access = ?, older_protocols = ?, is_registration_open = ?,
                   default_quota = ?, may_people_add_stores = ?, allows_public_buckets = ?, max_retention_days = ?,
                   links_need_password = ?, max_link_days = ?::integer, search_in_contents = ?, max_files = ?,
                   read_log_days = ?, link_groups = ?::uuid[]""";
    private static final String ADD_SETTING = """
            INSERT INTO directory.policy_setting (node, member, override) VALUES (?, ?, ?::jsonb)
                ON CONFLICT DO NOTHING""";
    private static final String DELETE_SETTING = "DELETE FROM directory.policy_setting WHERE node = ? AND member = ?";

    /** What administrators have chosen, and the settings of all nodes that override it. */
    record Stored(DrivePolicy chosen, List<PolicySetting> settings) {
        DrivePolicy inForce() {
            return PolicySetting.apply(settings, chosen);
        }
    }

    private PolicyRows() {
    }

    static Stored read(Connection connection) throws SQLException {
        return Sql.first(connection, SELECT, PolicyRows::stored).orElseThrow();
    }

    /** Reads, and blocks other changes until the transaction ends. */
    static Stored lock(Connection connection) throws SQLException {
        return Sql.first(connection, SELECT + " FOR UPDATE", PolicyRows::stored).orElseThrow();
    }

    static void update(Connection connection, DrivePolicy chosen) throws SQLException {
        Optional<List<UUID>> groups = chosen.links().groups();
        Sql.run(connection, UPDATE, chosen.publicAccess().text(),
                connection.createArrayOf("text", chosen.olderProtocols().toArray()), chosen.isRegistrationOpen(),
                chosen.defaultQuota().orElse(null), chosen.mayPeopleAddStores(), chosen.allowsPublicBuckets(),
                chosen.maxRetentionDays(), chosen.links().needsPassword(), chosen.links().maxDays().orElse(null),
                chosen.searchesContents(), chosen.maxFiles(), chosen.readLogDays(),
                groups.isEmpty() ? null : connection.createArrayOf("uuid", groups.get().toArray()));
    }

    /** Records a setting, unless its node has recorded one for the same member. */
    static void add(Connection connection, PolicySetting setting) throws SQLException {
        Sql.run(connection, ADD_SETTING, setting.node().uuid(), setting.member(), Format.toJson(setting.override()));
    }

    static void delete(Connection connection, PolicySetting setting) throws SQLException {
        Sql.run(connection, DELETE_SETTING, setting.node().uuid(), setting.member());
    }

    private static Stored stored(ResultSet row) throws SQLException {
        UUID[] nodes = (UUID[]) row.getArray("nodes").getArray();
        String[] overrides = (String[]) row.getArray("overrides").getArray();
        List<PolicySetting> settings = new ArrayList<>();
        for (int i = 0; i < nodes.length; i++) {
            settings.add(new PolicySetting(new NodeId(nodes[i]), Format.parseJson(overrides[i])));
        }
        return new Stored(new DrivePolicy(row.getBoolean("is_claimed"),
                PublicAccess.parse(row.getString("public_access")).orElseThrow(),
                List.of((String[]) row.getArray("older_protocols").getArray()), row.getBoolean("is_registration_open"),
                Optional.ofNullable(row.getObject("default_quota", Long.class)),
                row.getBoolean("may_people_add_stores"), row.getBoolean("allows_public_buckets"),
                row.getInt("max_retention_days"), LinkRules.of(row), row.getBoolean("search_in_contents"),
                row.getLong("max_files"), row.getInt("read_log_days")), settings);
    }
}
