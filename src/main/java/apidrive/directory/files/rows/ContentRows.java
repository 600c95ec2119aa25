package apidrive.directory.files.rows;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

import apidrive.common.owner.Owner;
import apidrive.common.sql.Sql;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.object.read.InlineBytes;

/** Inserts rows of {@code content}. The calling method owns the transaction. */
public final class ContentRows {
    private static final String INSERT = """
            INSERT INTO directory.content (space, stored_at, content, root, size, sha1, sha256, sha512, aes_key, md5,
                                          deflated, multipart_tag, payer, inline)
            SELECT ?, ?, CASE WHEN inline IS NULL THEN directory.claim_pin(pin) ELSE pin END, root, size, sha1, sha256,
                   sha512, aes_key, md5, deflated, multipart_tag, payer, inline
              FROM unnest(?::uuid[], ?::bytea[], ?::bigint[], ?::bytea[], ?::bytea[], ?::bytea[], ?::bytea[],
                          ?::bytea[], ?::boolean[], ?::text[], ?::text[], ?::bytea[])
                   AS added (pin, root, size, sha1, sha256, sha512, aes_key, md5, deflated, multipart_tag, payer,
                             inline)
             WHERE (SELECT true FROM directory.content WHERE content = added.pin
                     UNION ALL SELECT true FROM directory.part WHERE pin = added.pin LIMIT 1) IS NULL""";

    /** The content of a draft. {@code owner} pays for it if it is public. */
    public record NewContent(VersionDraft draft, Owner owner) {
    }

    private ContentRows() {
    }

    /** Throws BUSY if a pin is already in use: among a billion random pins, two may collide. */
    public static void insert(Connection connection, int space, List<NewContent> contents, Instant now)
            throws SQLException {
        if (contents.isEmpty()) {
            return;
        }
        List<VersionDraft> drafts = contents.stream().map(NewContent::draft).toList();
        List<StoredObject> objects = drafts.stream().map(VersionDraft::object).toList();
        List<Optional<PrivateContent>> secrets = drafts.stream().map(VersionDraft::encrypted).toList();
        HexFormat hex = HexFormat.of();
        int rows = Sql.run(connection, INSERT, space, now,
                Sql.array(connection, "uuid", drafts, VersionDraft::content),
                Sql.byteArrays(objects, object -> object.root().bytes()),
                Sql.array(connection, "bigint", objects, StoredObject::size),
                Sql.byteArrays(objects, object -> object.digests().sha1().map(hex::parseHex).orElse(null)),
                Sql.byteArrays(objects, object -> hex.parseHex(object.tag(), 0, 2 * Digest.BYTES)),
                Sql.byteArrays(objects, object -> object.digests().sha512().map(hex::parseHex).orElse(null)),
                Sql.byteArrays(secrets, secret -> secret.map(one -> one.encoding().key().bytes()).orElse(null)),
                Sql.byteArrays(secrets, secret -> secret.flatMap(PrivateContent::md5).map(hex::parseHex).orElse(null)),
                Sql.array(connection, "boolean", secrets,
                        secret -> secret.filter(one -> one.encoding().isCompressed()).isPresent()),
                Sql.array(connection, "text", secrets,
                        secret -> secret.flatMap(PrivateContent::multipartTag).orElse(null)),
                Sql.array(connection, "text", contents,
                        content -> content.draft().encrypted().isPresent() ? null : content.owner().id()),
                Sql.byteArrays(drafts, draft -> draft.inline().map(InlineBytes::data).orElse(null)));
        if (rows < contents.size()) {
            throw FileRows.pinInUse();
        }
        for (VersionDraft draft : drafts) {
            if (draft.pieces().isPresent()) {
                draft.pieces().get().commit(connection, space, draft.content(), Optional.of(draft.content()));
            }
        }
    }
}
