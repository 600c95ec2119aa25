package apidrive.backup.nextcloud.sharing;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.backup.nextcloud.source.Nextcloud;

/**
 * A row of Nextcloud's table of shares. A text that is null there is empty here.
 *
 * @param parent     for a {@link #MEMBER}, the share with the group
 * @param place      where the recipient has it
 * @param isViewOnly whether downloads are forbidden; {@code hidesDownload} only takes the buttons off a link's page
 */
record ShareRow(long id, int type, String with, String owner, String initiator, long parent, long file, String place,
        int bits, Instant createdAt, boolean isAccepted, Optional<Instant> end, String token, String password,
        boolean passwordExpires, String note, String label, boolean hidesDownload, boolean isViewOnly) {
    static final int PERSON = 0;
    static final int GROUP = 1;
    /** Is no share: it tells where one member has a share with a group, and whether they want it. */
    static final int MEMBER = 2;
    static final int LINK = 3;
    static final int EMAIL = 4;

    private static final String ALL = """
            SELECT id, share_type, share_with, uid_owner, uid_initiator, parent, file_source, file_target, permissions,
                   stime, accepted, expiration, token, password, password_expiration_time, note, label, hide_download,
                   attributes
              FROM oc_share WHERE item_type IN ('file', 'folder') ORDER BY stime, id""";
    /** In the JSON of the attributes, which is a list of lists or, in old rows, of objects. */
    private static final Pattern NO_DOWNLOAD = Pattern.compile("\"download\"[^\\]}]*\\b(false|null|0)\\b");

    /** Returns all rows, the oldest first. */
    static List<ShareRow> all(Nextcloud nextcloud) {
        return nextcloud.rows(ALL, row -> new ShareRow(row.getLong("id"), row.getInt("share_type"),
                text(row, "share_with"), text(row, "uid_owner"), text(row, "uid_initiator"), row.getLong("parent"),
                row.getLong("file_source"), text(row, "file_target"), row.getInt("permissions"),
                Instant.ofEpochSecond(row.getLong("stime")), row.getInt("accepted") == 1,
                // Nextcloud's clock is in UTC, and a share stops at exactly this time.
                Optional.ofNullable(row.getObject("expiration", LocalDateTime.class))
                        .map(time -> time.toInstant(ZoneOffset.UTC)),
                text(row, "token"), text(row, "password"), row.getString("password_expiration_time") != null,
                text(row, "note"), text(row, "label"),
                row.getInt("hide_download") != 0, NO_DOWNLOAD.matcher(text(row, "attributes")).find()));
    }

    boolean isLink() {
        return type == LINK || type == EMAIL;
    }

    /** The hash of the password, if it has one that the drive can check. */
    Optional<String> argon2id() {
        return Nextcloud.argon2id(password);
    }

    Party recipient() {
        return type == GROUP ? Party.group(with) : Party.person(with);
    }

    private static String text(ResultSet row, String column) throws SQLException {
        return Objects.toString(row.getString(column), "");
    }
}
