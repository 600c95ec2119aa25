package apidrive.directory.files.change;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

import apidrive.common.sql.Sql;
import apidrive.directory.base.right.Caller;
import apidrive.directory.base.right.Right;
import apidrive.directory.files.lookup.PathLookup.Found;
import apidrive.directory.files.rows.EntryRows;

/**
 * Recognizes an editor's save in a private space. An editor deletes a document or renames it within its folder, and
 * puts another file in its place. The name keeps its id, shares and versions if one credential, which is no session,
 * does both within a minute, and one of the two files has a temporary name. Otherwise they stay with the document.
 *
 * <p>A document that is renamed onto its earlier backup is in the trash until the save, and its shares have ended.
 * Each share remembers its own end, so that the save can resume it.
 */
public final class Renames {
    /** The longest time between the two steps of a save. */
    public static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    private static final Pattern TEMPORARY_NAME = Pattern.compile("""
              .*[.](tmp|temp|bak)     # Microsoft Office, LibreOffice, KeePass, AutoCAD
            | [.]?~.*                 # Microsoft Office
            | .*~                     # Emacs, Vim
            | .*[.]sb-\\w{8}-\\w{6}   # macOS
            | [.]goutputstream-\\w+   # GNOME
            | .*___jb_(tmp|old)___    # JetBrains
            | .*[.]crswap             # Chromium
            | .*[.](file)?part(ial)?  # WinSCP, KDE, rclone
            """, Pattern.COMMENTS | Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    private static final String RECORD = """
            UPDATE directory.place SET renamed_by = ?::uuid, is_backup = ?
             WHERE entry = ? AND space = ? AND until = ?""";
    private static final String LOCK = """
            WITH given AS (SELECT ?::integer AS space, ?::bigint AS parent, ?::text COLLATE "C" AS key,
                                  ?::uuid AS credential, ?::boolean AS is_from_temporary),
            present AS (
                SELECT found.* FROM given, LATERAL (
                    SELECT entry, version, key, parent FROM directory.entry
                     WHERE space = given.space AND parent = given.parent AND key = given.key FOR UPDATE) AS found)
            SELECT *, false FROM present
             UNION ALL
            SELECT file.*, item.is_moved IS NOT NULL FROM given
             CROSS JOIN LATERAL (SELECT entry, until, renamed_by FROM directory.place
                                  WHERE parent = given.parent AND space = given.space AND key = given.key
                                    AND (is_backup OR is_from_temporary) AND until > ?
                                  ORDER BY until DESC LIMIT 1) AS vacated
             CROSS JOIN LATERAL (SELECT entry, version, key, parent FROM directory.entry
                                  WHERE entry = vacated.entry AND space = given.space AND placed_at = vacated.until
                                    AND version IS NOT NULL LIMIT 1 FOR UPDATE) AS file
              LEFT JOIN LATERAL (SELECT is_moved, deleted_with FROM directory.trash
                                  WHERE space = given.space AND entry = file.entry AND NOT is_partial
                                    AND ends_at > ? LIMIT 1) AS item ON true
             WHERE NOT EXISTS (SELECT FROM present)
               AND (deleted_with = credential
                    OR renamed_by = credential AND (file.parent = given.parent OR item.is_moved))""";
    private static final String END_SHARES = """
            WITH ended AS (
                UPDATE directory.share SET former_end = COALESCE(ends_at, 'infinity') FROM directory.right AS granted
                 WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
                   AND share.space = ? AND share.entry = ? RETURNING share.*)
            UPDATE directory.right AS granted SET ends_at = LEAST(ends_at, now()) FROM ended
             WHERE (granted.space, granted.entry, granted.subject) = (ended.space, ended.entry, ended.subject)""";
    private static final String TAKE_BACK = """
            WITH item AS (DELETE FROM directory.trash WHERE space = ? AND entry = ? RETURNING space, entry, is_moved)
            UPDATE directory.right AS granted SET ends_at = NULLIF(former_end, 'infinity')
              FROM item JOIN directory.share USING (space, entry)
             WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
               AND is_moved AND former_end IS NOT NULL""";

    /**
     * The entry to which a name belongs.
     *
     * @param isSave    whether the caller has just renamed or deleted it for a save, so that the name is free
     * @param backupKey the key that a renamed file has now; empty if it is in the trash
     */
    public record Holder(EntryRows.Locked row, boolean isSave, Optional<String> backupKey) {
    }

    private Renames() {
    }

    /** Records that the caller has now renamed a private file within its folder, perhaps onto another. */
    public static void record(Connection connection, Caller caller, Instant now, ChangeTarget file, String newKey)
            throws SQLException {
        Sql.run(connection, RECORD, credential(caller), isTemporary(newKey), file.entry(), file.space(), now);
    }

    /**
     * Locks the entry that has a key in a folder, or else the document that the caller is saving there.
     *
     * @param source the key of the file that is being moved there; empty for a write
     */
    public static Optional<Holder> lockHolder(Connection connection, Caller caller, Instant now, Found folder,
            String key, Optional<String> source) throws SQLException {
        boolean maySave = folder.inherited().has(Right.ADD) && folder.inherited().has(Right.CHANGE);
        return Sql.first(connection, LOCK, row -> {
            boolean isInTrash = row.getBoolean(5);
            boolean isBackup = !isInTrash && !row.getString(3).equals(key);
            return new Holder(
                    new EntryRows.Locked(row.getLong(1), Optional.ofNullable(row.getObject(2, Integer.class))),
                    isBackup || isInTrash, isBackup ? Optional.of(row.getString(3)) : Optional.empty());
        }, folder.space(), folder.last(), key, maySave ? credential(caller) : null,
                source.filter(Renames::isTemporary).isPresent(), now.minus(MAX_PAUSE), now);
    }

    /** Ends the shares of a file that was moved onto another. */
    public static void endShares(Connection connection, int space, long file) throws SQLException {
        Sql.run(connection, END_SHARES, space, file);
    }

    /** Takes the document of a save off the list of the trash, so that its shares resume. */
    public static void takeBack(Connection connection, int space, long file) throws SQLException {
        Sql.run(connection, TAKE_BACK, space, file);
    }

    /**
     * Returns the id that both steps of a save must have: that of the credential, or of the account if the client has
     * sent its password. Null for a session, and without a sign-in.
     */
    public static UUID credential(Caller caller) {
        return caller.session().isPresent() ? null : caller.credential().or(caller::account).orElse(null);
    }

    /** Whether editors give this name to a file while they save a document. */
    public static boolean isTemporary(String key) {
        return TEMPORARY_NAME.matcher(key).matches();
    }
}
