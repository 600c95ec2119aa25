package apidrive.directory.people.imported;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;

/**
 * An account or group of the drive, as an import needs to know it.
 *
 * @param sourceId  its uid or gid, if it was imported from this Nextcloud
 * @param digest    the {@link SourceAccount#digest} that it is up to date with
 * @param quota     the imported quota in bytes
 * @param devices   the credentials of the imported app passwords
 * @param subjects  if no import has brought it, its ids at providers, each after the provider's kind and a space. A
 *                  group has its id only if all its members come from that one group of the provider
 * @param needsLink whether it is enabled, but has no password, no valid password link and no provider
 */
public record KnownAccount(UUID id, String name, String displayName, boolean isGroup, Optional<String> email,
        Optional<String> sourceId, Optional<String> digest, Optional<Long> quota, List<UUID> devices,
        List<String> subjects, boolean needsLink) {
    private static final int PAGE = 500;  // about 200 KB
    private static final String SELECT = """
            SELECT me.account, name, me.display_name, me.is_group, me.email, imported.id, digest, quota, devices,
                   ARRAY(SELECT kind || ' ' || subject FROM directory.provider_link
                           JOIN directory.provider USING (kind, issuer) WHERE account = me.account AND is_local
                          UNION ALL
                         SELECT min(kind || ' ' || id) FROM directory.provider_group
                          WHERE group_id = me.account AND is_local HAVING count(*) = 1 AND NOT EXISTS (
                                SELECT FROM directory.membership WHERE group_id = me.account AND NOT EXISTS (
                                    SELECT FROM directory.provider_link
                                     WHERE account = member AND group_id = ANY (memberships)))) AS subjects,
                   NOT (me.is_group OR me.is_disabled
                        OR EXISTS (SELECT FROM directory.provider_link WHERE account = me.account)
                        OR EXISTS (SELECT FROM directory.credential WHERE account = me.account
                                      AND (kind = 'password' OR kind = 'link' AND ends_at > now()))) AS needs_link
              FROM directory.account AS me
              LEFT JOIN directory.imported_account AS imported ON imported.account = me.account AND instance = ?
             CROSS JOIN LATERAL (SELECT NOT EXISTS (SELECT FROM directory.imported_account WHERE account = me.account))
                   AS origin (is_local)
             WHERE name > ? ORDER BY name LIMIT ?""";
    private static final String ISSUERS = "SELECT kind || ' ' || issuer FROM directory.provider WHERE NOT is_off";

    /** Returns the next accounts and groups by name; none after the last. */
    public static List<KnownAccount> after(Database database, String instance, String name) {
        return database.rows(SELECT, KnownAccount::of, instance, name, PAGE);
    }

    /** Returns the issuers of the providers that are turned on, each after the provider's kind and a space. */
    public static List<String> issuers(Database database) {
        return database.rows(ISSUERS, row -> row.getString(1));
    }

    private static KnownAccount of(ResultSet row) throws SQLException {
        return new KnownAccount(Sql.uuid(row), row.getString("name"), row.getString("display_name"),
                row.getBoolean("is_group"), Optional.ofNullable(row.getString("email")),
                Optional.ofNullable(row.getString("id")), Optional.ofNullable(row.getString("digest")),
                Optional.ofNullable(row.getObject("quota", Long.class)), Sql.list(row, "devices", UUID.class),
                Sql.list(row, "subjects", String.class), row.getBoolean("needs_link"));
    }
}
