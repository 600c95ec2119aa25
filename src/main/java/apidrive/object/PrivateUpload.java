package apidrive.object;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;

/**
 * The hashes of a complete private upload's plain bytes. They are kept in the upload's row, so that a client can save
 * it as a file without another read.
 *
 * @param md5 in lower-case hexadecimal digits
 */
public record PrivateUpload(ObjectDigests digests, String md5) {
    private static final String SAVE = """
            WITH object AS (UPDATE directory.object_pin SET encrypted = true WHERE pin = ?)
            UPDATE directory.upload SET key_hash = ?, sha256 = decode(?, 'hex'), md5 = decode(?, 'hex')
             WHERE id = ?""";
    /** Uploads of very few bytes may have the same ciphertext. */
    private static final String FIND = """
            SELECT key_hash = ? AS is_right_key, sha256, encode(md5, 'hex') FROM directory.upload
             WHERE root = ? AND key_hash IS NOT NULL ORDER BY is_right_key DESC LIMIT 1""";

    /** Throws OBJECT_NOT_FOUND if no private upload has this root, and MALFORMED if it has another key. */
    public static PrivateUpload get(Connection connection, ChunkId root, ContentKey key) throws SQLException {
        return Sql.first(connection, FIND, row -> {
            if (!row.getBoolean(1)) {
                throw MALFORMED.because("the header Apidrive-Key does not match this upload");
            }
            return new PrivateUpload(ObjectDigests.ofPrivate(Optional.empty(), row.getBytes(2)), row.getString(3));
        }, key.hash(), root.uuid()).orElseThrow(() ->
                OBJECT_NOT_FOUND.because("no private upload has this root; it may be deleted or expired"));
    }

    /** Saves the hashes in the transaction that completes the upload and records its object with {@code pin}. */
    public void save(Connection connection, Digest upload, UUID pin, ContentKey key) throws SQLException {
        Sql.run(connection, SAVE, pin, key.hash(), digests.sha256().orElseThrow(), md5, upload.bytes());
    }
}
