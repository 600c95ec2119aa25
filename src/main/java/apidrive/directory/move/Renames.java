package apidrive.directory.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.EntryRows;
import apidrive.directory.PathLookup.Found;
import apidrive.directory.right.Caller;
import apidrive.directory.right.Right;

/**
 * Recognizes a save by renaming in a private space. Word and Emacs rename a document within its folder, and then move
 * or write a new file to the old name. If one credential does both within a minute, the name still belongs to the
 * document. Any further move of the document ends this, so a deleted file passes nothing to a namesake.
 *
 * <p>A document that is renamed onto its earlier backup is in the trash until the save, and its shares have ended.
 * Each share remembers its own end, so that the save can resume it.
 */
public final class Renames {
    /** The longest time between the two steps of a save. */
    public static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    private static final String RECORD =
            "UPDATE directory.place SET renamed_by = ?::uuid WHERE entry = ? AND space = ? AND until = ?";
    private static final String LOCK = """
            WITH given AS (SELECT ?::integer AS space, ?::bigint AS parent, ?::text COLLATE "C" AS key),
            present AS (
                SELECT found.* FROM given, LATERAL (
                    SELECT entry, version, key, parent FROM directory.entry
                     WHERE space = given.space AND parent = given.parent AND key = given.key FOR UPDATE) AS found)
            SELECT *, false FROM present
             UNION ALL
            SELECT file.*, item.is_moved IS NOT NULL FROM given
             CROSS JOIN LATERAL (SELECT entry, until FROM directory.place
                                  WHERE parent = given.parent AND space = given.space AND key = given.key
                                    AND renamed_by = ?::uuid AND until > ? ORDER BY until DESC LIMIT 1) AS vacated
             CROSS JOIN LATERAL (SELECT entry, version, key, parent FROM directory.entry
                                  WHERE entry = vacated.entry AND space = given.space AND placed_at = vacated.until
                                  LIMIT 1 FOR UPDATE) AS file
              LEFT JOIN LATERAL (SELECT is_moved FROM directory.trash
                                  WHERE space = given.space AND entry = file.entry AND is_moved AND NOT is_partial
                                    AND ends_at > ? LIMIT 1) AS item ON true
             WHERE NOT EXISTS (SELECT FROM present) AND (file.parent = given.parent OR item.is_moved)""";
    private static final String END_SHARES = """
            WITH ended AS (
                UPDATE directory.share SET former_end = COALESCE(ends_at, 'infinity') FROM directory.right AS granted
                 WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
                   AND share.space = ? AND share.entry = ? RETURNING share.*)
            UPDATE directory.right AS granted SET ends_at = LEAST(ends_at, now()) FROM ended
             WHERE (granted.space, granted.entry, granted.subject) = (ended.space, ended.entry, ended.subject)""";
    private static final String TAKE_BACK = """
            WITH item AS (DELETE FROM directory.trash WHERE space = ? AND entry = ? RETURNING space, entry)
            UPDATE directory.right AS granted SET ends_at = NULLIF(former_end, 'infinity')
              FROM item JOIN directory.share USING (space, entry)
             WHERE (granted.space, granted.entry, granted.subject) = (share.space, share.entry, share.subject)
               AND former_end IS NOT NULL""";

    /**
     * The entry to which a name belongs.
     *
     * @param isRenamed whether the caller has just renamed it, so that the name is free
     * @param backupKey the key that a renamed file has now; empty if it was renamed onto another file
     */
    public record Holder(EntryRows.Locked row, boolean isRenamed, Optional<String> backupKey) {
    }

    private Renames() {
    }

    /** Records that the caller has now renamed a private file within its folder, perhaps onto another. */
    public static void record(Connection connection, Caller caller, Instant now, int space, long file)
            throws SQLException {
        Sql.run(connection, RECORD, credential(caller), file, space, now);
    }

    /** Locks the entry that has a key in a folder, or else the file that the caller has just renamed from it. */
    public static Optional<Holder> lockHolder(Connection connection, Caller caller, Instant now, Found folder,
            String key) throws SQLException {
        boolean maySave = folder.inherited().has(Right.ADD) && folder.inherited().has(Right.CHANGE);
        return Sql.first(connection, LOCK, row -> {
            boolean isInTrash = row.getBoolean(5);
            boolean isBackup = !isInTrash && !row.getString(3).equals(key);
            return new Holder(
                    new EntryRows.Locked(row.getLong(1), Optional.ofNullable(row.getObject(2, Integer.class))),
                    isBackup || isInTrash, isBackup ? Optional.of(row.getString(3)) : Optional.empty());
        }, folder.space(), folder.last(), key, maySave ? credential(caller) : null,
                now.minus(MAX_PAUSE), now);
    }

    /** Ends the shares of a file that was moved onto another; returns the number of changed rows. */
    public static int endShares(Connection connection, int space, long file) throws SQLException {
        return 2 * Sql.run(connection, END_SHARES, space, file);
    }

    /** Takes a file that was renamed onto another off the list of the trash; returns how many shares resume. */
    public static int takeBack(Connection connection, int space, long file) throws SQLException {
        return Sql.run(connection, TAKE_BACK, space, file);
    }

    /** A client that sends the account's password has neither a credential nor a session. Null without sign-in. */
    private static UUID credential(Caller caller) {
        return caller.credential().or(() -> caller.session().map(Renames::hash)).or(caller::account).orElse(null);
    }

    /** No dump may have the id of a session: with the master key, that is enough to sign a JWT. */
    private static UUID hash(UUID session) {
        ByteBuffer hash = ByteBuffer.wrap(Digest.of(session.toString().getBytes(UTF_8)).bytes());
        return new UUID(hash.getLong(), hash.getLong());
    }
}
