package apidrive.backup.nextcloud.source;

import java.util.List;

/**
 * One of the advanced permissions of a team folder. It sets the bits of {@code mask} to those of {@code allowed}.
 *
 * @param type {@code user}, {@code group} or {@code circle}
 * @param id   that of the user, group or circle
 */
public record Rule(long file, String type, String id, int mask, int allowed) {
    private static final String ALL =
            "SELECT fileid, mapping_type, mapping_id, mask, permissions FROM oc_group_folders_acl";

    /** Returns the rules of all team folders. */
    public static List<Rule> all(Nextcloud nextcloud) {
        return !nextcloud.hasTable("oc_group_folders_acl") ? List.of() : nextcloud.rows(ALL, row ->
                new Rule(row.getLong(1), row.getString(2), row.getString(3), row.getInt(4),
                        row.getInt(4) & row.getInt(5)));
    }
}
