package apidrive.directory.protocols.multipart;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.name.FileName;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Page;
import apidrive.common.sql.PageBuilder;
import apidrive.common.sql.PageLimit;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.access.CannedAcl;
import apidrive.directory.files.change.Change;
import apidrive.directory.files.rows.FileRows;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.protocols.s3.ObjectKey;

/** Reads and changes rows of {@code multipart_upload}. The calling method owns the transaction. */
public final class MultipartRows {
    /** How long an upload stays after its last change. */
    static final Duration LIFETIME = Duration.ofDays(1);
    /** Unfinished uploads in a space. Limits the memory that their list needs. */
    private static final int MAX_UNFINISHED = 10_000;

    private static final String INSERT = """
            INSERT INTO directory.multipart_upload (space, upload, bucket, key, media_type, headers, metadata, tags,
                                                   checksum_algorithm, is_full_checksum, created_at, ends_at,
                                                    credential, acl, lock_mode, retain_until, legal_hold)
            VALUES (?, ?, ?, ?, ?, ?::jsonb, ?::jsonb, ?::jsonb, ?, ?, ?, ?, ?::uuid, ?,
                    ?, ?::timestamptz, ?::boolean)""";
    /** An ACL applies only for the key that chose it: another key may resume the upload without knowing of it. */
    private static final String FIND = """
            SELECT name, bucket, key, media_type, headers::text, metadata::text, tags::text, checksum_algorithm,
                   is_full_checksum, entity_tag, version_id, checksum::text,
                   CASE WHEN credential IS NOT DISTINCT FROM ?::uuid THEN acl ELSE 'private' END AS acl,
                   multipart_upload.created_at, lock_mode, retain_until, legal_hold
              FROM directory.multipart_upload JOIN directory.space USING (space)
             WHERE space = ? AND upload = ? AND ends_at > ? AND (NOT ? OR credential IS NOT DISTINCT FROM ?::uuid)""";
    private static final String RENEW =
            "UPDATE directory.multipart_upload SET ends_at = ? WHERE space = ? AND upload = ? AND ends_at > ?";
    private static final String EXPIRE = """
            UPDATE directory.multipart_upload SET ends_at = directory.guarded(?)
             WHERE space = ? AND bucket = ? AND ends_at > directory.guarded(?)""";
    private static final String EXPIRE_OLD =
            EXPIRE + " AND starts_with(key, ?) AND created_at < ? AND entity_tag IS NULL";
    private static final String SET_RESULT = """
            UPDATE directory.multipart_upload SET entity_tag = ?, version_id = ?, checksum = ?::jsonb
             WHERE space = ? AND upload = ?""";
    private static final String COUNT =
            "SELECT count(*) FROM directory.multipart_upload WHERE space = ? AND entity_tag IS NULL";
    private static final String UNFINISHED = """
            SELECT upload, name, bucket, key,
                   (SELECT sum(size) FROM directory.part WHERE space = listed.space AND upload = listed.upload),
                   listed.created_at, ends_at, headers ->> 'x-amz-storage-class'
              FROM directory.multipart_upload AS listed JOIN directory.space USING (space)
             WHERE space = ? AND entity_tag IS NULL AND ends_at > ?
               AND (NOT ? OR credential IS NOT DISTINCT FROM ?::uuid) AND %s
             ORDER BY %s, upload LIMIT ?""";
    private static final String BY_AGE =
            UNFINISHED.formatted("(listed.created_at, upload) > (?, ?)", "listed.created_at");
    private static final String BY_KEY = UNFINISHED.formatted(
            "bucket = ? AND starts_with(key, ?) AND (key, upload::text COLLATE \"C\") > (?, ?)", "key");
    private static final String OF_SPACE = """
            SELECT space, upload, ends_at FROM directory.multipart_upload JOIN directory.space USING (space)
             WHERE name = ?""";
    private static final String SPACE_OF = """
            SELECT name FROM directory.space JOIN directory.multipart_upload USING (space)
             WHERE name = ANY (?) AND upload = ?""";
    private static final String DELETE = "DELETE FROM directory.multipart_upload WHERE space = ? AND upload = ?";

    private MultipartRows() {
    }

    public static void insert(Change change, Multipart upload) throws SQLException {
        Multipart.Settings settings = upload.settings();
        Sql.run(change.connection(), INSERT, upload.space(), upload.id(), upload.key().bucket(), upload.key().key(),
                settings.label().mediaType(), FileRows.json(settings.label().headers()),
                FileRows.json(settings.metadata()), FileRows.json(settings.tags()),
                settings.checksumAlgorithm().orElse(null), settings.isFullChecksum(), change.now(),
                change.now().plus(LIFETIME), change.caller().credential().orElse(null), settings.acl().text(),
                settings.lock().modeName(), settings.lock().retainUntil().orElse(null),
                settings.lock().legalHold().orElse(null));
    }

    /** Returns an upload that has not expired. Throws UPLOAD_NOT_FOUND. */
    public static Multipart get(Connection connection, int space, UUID id, Caller caller, Instant now)
            throws SQLException {
        UUID credential = caller.credential().orElse(null);
        return Sql.first(connection, FIND, row -> upload(row, space, id), credential, space, id, now,
                seesOnlyOwn(caller), credential).orElseThrow(Multipart::notFound);
    }

    /** Returns the one of these spaces that has an upload. Throws UPLOAD_NOT_FOUND. */
    static String spaceOf(Connection connection, List<String> spaces, UUID id) throws SQLException {
        return Sql.first(connection, SPACE_OF, row -> row.getString(1),
                connection.createArrayOf("text", spaces.toArray()), id).orElseThrow(Multipart::notFound);
    }

    /** Locks an upload until the transaction ends, and postpones its expiry. Throws UPLOAD_NOT_FOUND. */
    public static Multipart lock(Change change, int space, UUID id) throws SQLException {
        if (Sql.run(change.connection(), RENEW, change.now().plus(LIFETIME), space, id, change.now()) == 0) {
            throw Multipart.notFound();
        }
        return get(change.connection(), space, id, change.caller(), change.now());
    }

    /** Ends the uploads of a bucket now; {@link MultipartCleanupJob} then deletes them. */
    public static void expire(Change change, int space, String bucket) throws SQLException {
        Sql.run(change.connection(), EXPIRE, change.now(), space, bucket, change.now());
    }

    /** Ends the unfinished uploads of a bucket that have this prefix, and were started before a time. */
    public static void expireOld(Change change, int space, String bucket, String prefix, Instant startedBefore)
            throws SQLException {
        Sql.run(change.connection(), EXPIRE_OLD, change.now(), space, bucket, change.now(), prefix, startedBefore);
    }

    static void setResult(Connection connection, Multipart upload, Multipart.Result result) throws SQLException {
        Sql.run(connection, SET_RESULT, result.entityTag(), result.versionId(), FileRows.json(result.checksum()),
                upload.space(), upload.id());
    }

    /** Throws QUOTA_EXCEEDED if the space has too many unfinished uploads. Others leave room for the owner. */
    public static void requireFewEnough(Connection connection, int space, boolean isOwner) throws SQLException {
        int most = isOwner ? MAX_UNFINISHED : MAX_UNFINISHED / 2;
        if (Sql.first(connection, COUNT, row -> row.getLong(1), space).orElseThrow() >= most) {
            throw QUOTA_EXCEEDED.because("a space has at most " + most + " unfinished uploads");
        }
    }

    /** Returns a page of the unfinished uploads of a space, the oldest first. */
    static Page<Multipart.Summary> byAge(Connection connection, int space, Caller caller, Instant now,
            Optional<Multipart.Summary> after) throws SQLException {
        PageBuilder<Multipart.Summary> page = new PageBuilder<>(PageLimit.STREAMED, MultipartRows::textBytes);
        return page.read(connection, BY_AGE, MultipartRows::summary, space, now, seesOnlyOwn(caller),
                caller.credential().orElse(null), after.map(Multipart.Summary::createdAt).orElse(Instant.EPOCH),
                after.map(Multipart.Summary::id).orElse(new UUID(0, 0)), page.wanted());
    }

    /** Returns a page of the unfinished uploads of a bucket, by key and id. */
    static Page<Multipart.Summary> byKey(Connection connection, int space, Caller caller, Instant now,
            Multipart.Query query) throws SQLException {
        PageBuilder<Multipart.Summary> page =
                new PageBuilder<>(PageLimit.ofAnswer(query.limit()), MultipartRows::textBytes);
        return page.read(connection, BY_KEY, MultipartRows::summary, space, now, seesOnlyOwn(caller),
                caller.credential().orElse(null), query.bucket(), query.prefix(), query.afterKey(),
                query.afterId().orElse(FileName.AFTER_ALL), page.wanted());
    }

    /** Anonymous guests have no credential, so they count as one. */
    private static boolean seesOnlyOwn(Caller caller) {
        return caller.limit().isLimited() || caller.isGuest();
    }

    private static Multipart.Summary summary(ResultSet row) throws SQLException {
        return new Multipart.Summary(row.getObject(1, UUID.class),
                new ObjectKey(row.getString(2), row.getString(3), row.getString(4)), row.getLong(5),
                Instants.instant(row, 6), Instants.instant(row, 7), Optional.ofNullable(row.getString(8)));
    }

    private static int textBytes(Multipart.Summary upload) {
        return PageLimit.bytes(upload.key().bucket() + upload.key().key());
    }

    /** Deletes a locked upload with the parts that it still has. */
    public static void delete(Connection connection, int space, UUID id, Instant releaseAt) throws SQLException {
        PartRows.deleteAll(connection, space, id, releaseAt);
        Sql.run(connection, DELETE, space, id);
    }

    /** Deletes the uploads of an exclusively locked space. Their pins are released when they would have expired. */
    public static void deleteAll(Connection connection, String space) throws SQLException {
        Sql.each(connection, OF_SPACE,
                row -> delete(connection, row.getInt(1), row.getObject(2, UUID.class), Instants.instant(row, 3)),
                space);
    }

    private static Multipart upload(ResultSet row, int space, UUID id) throws SQLException {
        Label label =
                new Label(row.getString("media_type"), Optional.empty(), FileRows.metadata(row.getString("headers")));
        Multipart.Settings settings = new Multipart.Settings(label, FileRows.metadata(row.getString("metadata")),
                FileRows.metadata(row.getString("tags")), Optional.ofNullable(row.getString("checksum_algorithm")),
                row.getBoolean("is_full_checksum"), CannedAcl.parse(row.getString("acl")), ObjectLock.of(row));
        Optional<Multipart.Result> result = row.getString("entity_tag") == null ? Optional.empty()
                : Optional.of(new Multipart.Result(row.getString("entity_tag"), row.getString("version_id"),
                FileRows.metadata(row.getString("checksum"))));
        return new Multipart(space, id,
                new ObjectKey(row.getString("name"), row.getString("bucket"), row.getString("key")),
                Instants.instant(row, "created_at"), settings, result);
    }
}
