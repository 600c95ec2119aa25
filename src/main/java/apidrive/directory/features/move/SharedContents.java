package apidrive.directory.features.move;

import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.features.store.PieceSets;

/**
 * Gives a space its own rows for contents of another space. Both then use the same pins, and a pin is released when
 * the last space stops using it. The transaction must have the exclusive locks of both spaces.
 */
public final class SharedContents {
    /** The row locks keep jobs from replacing a pin or moving the bytes to stores before the commit. */
    private static final String COPY = """
            INSERT INTO directory.content (space, content, root, size, sha1, sha256, sha512, stored_at, aes_key, md5,
                                          deflated, multipart_tag, inline)
            SELECT ?, found.* FROM unnest(?::uuid[]) AS given (pin), LATERAL (
                   SELECT content, root, size, sha1, sha256, sha512, stored_at, aes_key, md5, deflated, multipart_tag,
                          inline
                     FROM directory.content WHERE space = ? AND content = pin FOR SHARE) AS found
                ON CONFLICT DO NOTHING
            RETURNING content""";
    private static final String COPY_PARTS = """
            INSERT INTO directory.part (space, pin, content, number, root, size, aes_key, deflated, md5, sha256,
                                       checksum, stored_at)
            SELECT ?, found.* FROM unnest(?::uuid[]) AS given (list), LATERAL (
                   SELECT pin, content, number, root, size, aes_key, deflated, md5, sha256, checksum, stored_at
                     FROM directory.part WHERE space = ? AND content = list FOR SHARE) AS found""";
    /** Chunks keep the number of copies that they were written with, and the status of the space must know it. */
    private static final String NOTE_COPIES = """
            UPDATE directory.space AS target
               SET earlier_copies = ARRAY(
                   SELECT DISTINCT unnest(target.earlier_copies || source.earlier_copies || source.copies))
              FROM directory.space AS source WHERE target.space = ? AND source.space = ?""";

    private SharedContents() {
    }

    /** Adds those of the contents that the space {@code to} lacks. */
    static void add(Connection connection, int from, int to, Collection<UUID> contents) throws SQLException {
        List<UUID> added = Sql.rows(connection, COPY, Sql::uuid, to,
                connection.createArrayOf("uuid", contents.toArray()), from);
        if (!added.isEmpty()) {
            Array ids = connection.createArrayOf("uuid", added.toArray());
            Sql.run(connection, COPY_PARTS, to, ids, from);
            PieceSets.share(connection, from, to, ids);
            noteCopies(connection, from, to);
        }
    }

    /** Notes that the space {@code to} gets bytes that were stored for the space {@code from}. */
    public static void noteCopies(Connection connection, int from, int to) throws SQLException {
        Sql.run(connection, NOTE_COPIES, to, from);
    }
}
