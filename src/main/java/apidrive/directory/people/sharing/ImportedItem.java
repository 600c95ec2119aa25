package apidrive.directory.people.sharing;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.text.Keyword;

/**
 * The record of something that an import has added. It outlasts that thing, so a later run does not bring back what a
 * person has deleted.
 *
 * @param owner     the name of the person or group in whose space the item or its target is
 * @param account   the name of the member or recipient, or of the account that has the mount or favourite
 * @param fate      what people have done with the item on the drive
 */
public record ImportedItem(Id id, String version, String owner, Optional<String> account, long entry,
        Optional<UUID> share, Optional<String> tag, Fate fate) {
    public static final int PAGE = 5_000;  // items

    /** What the drive has now for the row {@code item}; null if it has nothing. */
    private static final String STATE = """
            CASE split_part(item.key, ' ', 1)
            WHEN 'member' THEN (SELECT role FROM directory.membership
                                 WHERE member = item.account AND group_id = item.owner)
            WHEN 'quota' THEN (SELECT quota::text FROM directory.space WHERE account = item.owner)
            WHEN 'mount' THEN (SELECT (parent, mount.name, is_declined)::text
                                 FROM directory.mount JOIN directory.space USING (space)
                                WHERE account = item.account AND target = item.entry
                                  AND target_space = (SELECT space FROM directory.space WHERE account = item.owner))
            WHEN 'share' THEN (SELECT encode(sha256(convert_to((may_see, may_read, may_add, may_change, may_delete,
                                          extract(epoch FROM ends_at), creator, password, max_downloads, note, label,
                                          hides_download)::text, 'UTF8')), 'hex')
                                 FROM directory.share JOIN directory.right USING (space, entry, subject)
                                WHERE id = item.share)
            WHEN 'favourite' THEN (SELECT '' FROM directory.favourite
                                    WHERE account = item.account AND entry = item.entry)
            WHEN 'tag' THEN (SELECT '' FROM directory.entry_tag JOIN directory.space USING (space)
                              WHERE account = item.owner AND entry = item.entry AND tag = item.tag) END""";
    private static final String INSERT = """
            INSERT INTO directory.imported_item (instance, key, version, owner, account, entry, share, tag, state)
            SELECT item.*, %s
              FROM (SELECT ?::text, ?::text, ?::text, (SELECT account FROM directory.account WHERE name = ?),
                           (SELECT account FROM directory.account WHERE name = ?::text), ?::bigint, ?::uuid, ?::text)
                   AS item (instance, key, version, owner, account, entry, share, tag)""".formatted(STATE);
    private static final String FIND = """
            SELECT version, (SELECT name FROM directory.account WHERE account = item.owner),
                   (SELECT name FROM directory.account WHERE account = item.account), entry, share, tag,
                   CASE WHEN now IS NOT DISTINCT FROM state THEN 'UNCHANGED' WHEN now IS NULL THEN 'DELETED'
                        ELSE 'CHANGED' END
              FROM directory.imported_item AS item, LATERAL (SELECT %s) AS present (now)
             WHERE instance = ? AND key = ?""".formatted(STATE);
    private static final String LIST = """
            SELECT key, version, (SELECT name FROM directory.account WHERE account = item.owner)
              FROM directory.imported_item AS item WHERE instance = ? AND key > ? ORDER BY key LIMIT\s""" + PAGE;
    private static final String DELETE = "DELETE FROM directory.imported_item WHERE instance = ? AND key = ?";

    /** What an item is. A team is the group of a team folder or of a restricted folder in one. */
    public enum Kind implements Keyword {
        TEAM,
        MOUNT,
        MEMBER,
        SHARE,
        FAVOURITE,
        TAG,
        QUOTA;

        /** Reads the first word of a key. Throws MALFORMED. */
        public static Kind of(String key) {
            return Stream.of(values()).filter(kind -> key.startsWith(kind.text() + " ")).findFirst()
                    .orElseThrow(() -> MALFORMED.because("the key '" + key + "' does not begin with a kind of item"));
        }
    }

    /** What has become of an item on the drive since the import added it. */
    public enum Fate { UNCHANGED, CHANGED, DELETED }

    /** Identifies an item among those of all Nextcloud servers. */
    public record Id(String instance, String key) {
    }

    /** An item in a list. */
    public record Listed(String key, String version, String owner) {
    }

    /** Returns a page of the items of one server, in the order of their keys. */
    public static List<Listed> list(Database database, String instance, String after) {
        return database.rows(LIST, row -> new Listed(row.getString(1), row.getString(2), row.getString(3)), instance,
                after);
    }

    static Optional<ImportedItem> find(Database database, Id id) {
        return database.inTransactionByIndex(connection -> Sql.first(connection, FIND,
                row -> new ImportedItem(id, row.getString(1), row.getString(2), Optional.ofNullable(row.getString(3)),
                        row.getLong(4), Optional.ofNullable(row.getObject(5, UUID.class)),
                        Optional.ofNullable(row.getString(6)), Fate.valueOf(row.getString(7))), id.instance(),
                id.key()));
    }

    boolean isChanged() {
        return fate != Fate.UNCHANGED;
    }

    /** Records the item with what the drive has for it now. */
    void insert(Connection connection) throws SQLException {
        Sql.run(connection, INSERT, id.instance(), id.key(), version, owner, account.orElse(null), entry,
                share.orElse(null), tag.orElse(null));
    }

    void delete(Connection connection) throws SQLException {
        Sql.run(connection, DELETE, id.instance(), id.key());
    }
}
