package apidrive.directory.protocols.multipart;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Digest;
import apidrive.directory.features.store.PieceSets;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.VersionDraft;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.PartList;

/** Reads and changes rows of {@code part}. The calling method owns the transaction, and locks the upload to write. */
public final class PartRows {
    private static final String SELECT = """
            SELECT number, pin, root, size, aes_key, deflated, encode(md5, 'hex') AS md5, sha256, checksum::text,
                   stored_at
              FROM directory.part WHERE space = ? AND %s""";
    private static final String OF_UPLOAD = SELECT.formatted("upload = ? AND number > ? ORDER BY number LIMIT ?");
    private static final String OF_CONTENT = SELECT.formatted("content = ? ORDER BY number OFFSET ? LIMIT ?");
    private static final String COUNT_AND_OFFSET = """
            SELECT count(*), sum(size) FILTER (WHERE position <= ?)
              FROM (SELECT size, row_number() OVER (ORDER BY number) AS position
                      FROM directory.part WHERE space = ? AND content = ?) AS numbered""";
    private static final String OTHERS =
            "SELECT sum(size) FROM directory.part WHERE space = ? AND upload = ? AND number <> ?";
    private static final String INSERT = """
            INSERT INTO directory.part
                   (space, upload, number, root, size, aes_key, deflated, md5, sha256, checksum, stored_at, payer, pin)
            SELECT ?, ?, ?, ?, ?, ?, ?, decode(?, 'hex'), ?, ?::jsonb, ?, ?, directory.claim_pin(given.pin)
              FROM (SELECT ?::uuid) AS given (pin)
             WHERE NOT EXISTS (SELECT FROM directory.content WHERE content = given.pin)
               AND NOT EXISTS (SELECT FROM directory.part WHERE pin = given.pin)""";
    private static final String MOVE = """
            UPDATE directory.part SET upload = NULL, part_name = NULL, content = ?, number = given.number
              FROM unnest(?::uuid[], ?::integer[]) AS given (pin, number) WHERE space = ? AND part.pin = given.pin""";
    private static final String DELETE_ONE =
            "DELETE FROM directory.part WHERE space = ? AND upload = ? AND number = ? RETURNING pin, payer, size";
    private static final String DELETE_ALL =
            "DELETE FROM directory.part WHERE space = ? AND upload = ? RETURNING pin, payer, size";

    private PartRows() {
    }

    public static List<Multipart.Part> ofUpload(Connection connection, Multipart upload, int after, int limit)
            throws SQLException {
        return Sql.rows(connection, OF_UPLOAD, PartRows::part, upload.space(), upload.id(), after, limit);
    }

    static Multipart.PartPage ofContent(Connection connection, int space, UUID content, int skip, int limit)
            throws SQLException {
        List<Multipart.Part> parts = Sql.rows(connection, OF_CONTENT, PartRows::part, space, content, skip, limit);
        return Sql.first(connection, COUNT_AND_OFFSET,
                row -> new Multipart.PartPage(row.getInt(1), row.getLong(2), parts), skip, space, content)
                .orElseThrow();
    }

    /** Returns the bytes of the parts that do not have this number. */
    public static long sizeOfOthers(Connection connection, Multipart upload, int number) throws SQLException {
        return Sql.first(connection, OTHERS, row -> row.getLong(1), upload.space(), upload.id(), number).orElse(0L);
    }

    /** Adds stored bytes as a part, and deletes an earlier one with its number. Throws BUSY if its pin is in use. */
    public static Multipart.Part put(Change change, Multipart upload, int number, VersionDraft bytes,
            Map<String, String> checksum) throws SQLException {
        Connection connection = change.connection();
        delete(change, upload, number);
        Multipart.Part part = Multipart.Part.of(number, bytes, checksum, change.now());
        PartList.Part object = part.object();
        int rows = Sql.run(connection, INSERT, upload.space(), upload.id(), part.number(), object.root().bytes(),
                object.size(), object.encoding().key().bytes(), object.encoding().isCompressed(), part.md5(),
                part.sha256().bytes(), FileRows.json(part.checksum()), part.storedAt(), change.caller().owner().id(),
                part.pin());
        if (rows == 0) {
            throw FileRows.pinInUse();
        }
        if (bytes.pieces().isPresent()) {
            bytes.pieces().get().commit(connection, upload.space(), part.pin(), Optional.empty());
        }
        return part;
    }

    /** Deletes the part with this number, if there is one. */
    public static void delete(Change change, Multipart upload, int number) throws SQLException {
        release(change.connection(), upload.space(), Sql.rows(change.connection(), DELETE_ONE, Deleted::of,
                upload.space(), upload.id(), number), change.releaseAt());
    }

    /** Moves parts to a content, which counts their bytes from now on. Deletes the other parts of the upload. */
    public static void moveToContent(Change change, Multipart upload, List<Multipart.Part> parts, UUID content)
            throws SQLException {
        Connection connection = change.connection();
        Array pins = Sql.array(connection, "uuid", parts, Multipart.Part::pin);
        Sql.run(connection, MOVE, content, pins, Sql.array(connection, "integer", parts, Multipart.Part::number),
                upload.space());
        PieceSets.joinParts(connection, upload.space(), pins, content);
        deleteAll(connection, upload.space(), upload.id(), change.releaseAt());
    }

    /** Deletes the parts of an upload, and schedules the release of their pins. */
    static void deleteAll(Connection connection, int space, UUID upload, Instant releaseAt) throws SQLException {
        release(connection, space, Sql.rows(connection, DELETE_ALL, Deleted::of, space, upload), releaseAt);
    }

    public static Set<UUID> pins(List<Multipart.Part> parts) {
        return parts.stream().map(Multipart.Part::pin).collect(Collectors.toSet());
    }

    private static void release(Connection connection, int space, List<Deleted> parts, Instant at)
            throws SQLException {
        if (!parts.isEmpty()) {
            PendingReleases.add(connection, parts, at);
            PieceSets.retireParts(connection, space, Sql.array(connection, "uuid", parts, Deleted::pin), at);
        }
    }

    private static Multipart.Part part(ResultSet row) throws SQLException {
        PartList.Part object = new PartList.Part(Digest.ofBytes(row.getBytes("root")), row.getLong("size"),
                new ContentEncoding(new ContentKey(row.getBytes("aes_key")), row.getBoolean("deflated")));
        return new Multipart.Part(row.getInt("number"), row.getObject("pin", UUID.class), object, row.getString("md5"),
                Digest.ofBytes(row.getBytes("sha256")), FileRows.metadata(row.getString("checksum")),
                Instants.instant(row, "stored_at"));
    }
}
