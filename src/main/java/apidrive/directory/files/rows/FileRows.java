package apidrive.directory.files.rows;

import static apidrive.common.problem.Problem.BUSY;

import java.sql.Array;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.path.EntryId;
import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.ObjectLock;
import apidrive.directory.files.version.PrivateContent;
import apidrive.object.ContentEncoding;
import apidrive.object.ContentKey;
import apidrive.object.read.InlineBytes;

/** Reads and changes rows of {@code version} and {@code content}. The calling method owns the transaction. */
public final class FileRows {
    private static final String MAY_HAVE_MOVED =
            "(SELECT true FROM directory.piece_set WHERE piece_set.content = content.content LIMIT 1)";

    /**
     * The columns that {@link #version} reads, for a query on
     * {@code directory.version JOIN directory.content USING (space, content)}.
     */
    public static final String COLUMNS = """
            version.version AS file_version, root, size, sha1, sha256, sha512, media_type, metadata::text,
            mtime, btime, executable, lock_mode, retain_until, legal_hold,
            version.stored_at AS file_stored_at, content, aes_key, deflated, md5, headers::text, multipart_tag,
            version.space AS file_space, version.entry AS file_entry, inline, %s AS may_have_moved"""
            .formatted(MAY_HAVE_MOVED);

    /** The {@link #COLUMNS} for lists: no inline bytes, pieces or metadata, and only two of the headers. */
    public static final String LISTED_COLUMNS = COLUMNS.replace("metadata::text", "'{}' AS metadata")
            .replace(MAY_HAVE_MOVED, "true")
            .replace("inline", "NULL::bytea AS inline").replace("headers::text", """
                    jsonb_strip_nulls(jsonb_build_object('Content-Encoding', headers -> 'Content-Encoding',
                        'x-amz-storage-class', headers -> 'x-amz-storage-class'))::text AS headers""");
    private static final String JOIN_CURRENT = """
            LEFT JOIN LATERAL (
                SELECT %s FROM directory.version JOIN directory.content USING (space, content)
                 WHERE version.space = page.space AND version.entry = page.entry AND version.version = page.version
                 LIMIT 1) AS current ON true""";
    private static final String VERSION = """
            SELECT %s FROM directory.version JOIN directory.content USING (space, content)
             WHERE space = ? AND entry = ? AND version = ?""".formatted(COLUMNS);
    private static final String SET_STAT = """
            UPDATE directory.version SET mtime = ?::numeric, btime = ?::numeric, executable = ?
             WHERE space = ? AND entry = ? AND version = ?""";
    /** The last version of each owner stays, so that the file outlives the removal of another's data. */
    private static final String DELETE_OLD = """
            DELETE FROM directory.version
             WHERE space = ? AND entry = ?
               AND version < (SELECT version FROM directory.version WHERE space = ? AND entry = ?
                               ORDER BY version DESC
                              OFFSET (SELECT max_versions - 1 FROM directory.space WHERE space.space = ?) LIMIT 1)
               AND (owner IS NULL OR EXISTS (SELECT FROM directory.version AS newer
                                              WHERE (newer.space, newer.entry) = (version.space, version.entry)
                                                AND newer.version > version.version AND newer.owner = version.owner))
            RETURNING content""";
    private static final String DELETE_OLDER = """
            DELETE FROM directory.version WHERE (space, entry, version) IN (
                SELECT space, entry, older.version
                  FROM directory.entry JOIN directory.version AS older USING (space, entry)
                 WHERE space = ? AND entry = ANY (?) AND older.version < entry.version LIMIT ?)
            RETURNING content""";
    /**
     * If another transaction adds a version with the content at the same time, the deletion violates the foreign key,
     * and {@link apidrive.common.sql.Database} retries the transaction. Returns each pin, its payer, the bytes that it
     * keeps, and whether it is only the id of an inline content.
     */
    private static final String DELETE_CONTENT = """
            WITH deleted AS (
                DELETE FROM directory.content
                 WHERE space = ? AND content = ANY (?)
                   AND NOT EXISTS (SELECT FROM directory.version
                                    WHERE version.space = content.space AND version.content = content.content)
                RETURNING space, content, size, multipart_tag, inline IS NOT NULL AS is_inline,
                          COALESCE(payer, 'space ' || space) AS payer),
            parts AS (
                DELETE FROM directory.part USING deleted
                 WHERE multipart_tag IS NOT NULL AND part.space = deleted.space AND part.content = deleted.content
                RETURNING pin, deleted.payer, part.size)
            SELECT content, payer, CASE WHEN multipart_tag IS NULL THEN size ELSE 0 END, is_inline FROM deleted
             UNION ALL SELECT pin, payer, size, false FROM parts""";

    /** Waits for transactions that are deleting other versions that refer to these contents. */
    private static final String LOCK_CONTENT = """
            SELECT content FROM directory.content WHERE space = ? AND content = ANY (?) ORDER BY content FOR UPDATE""";

    /** A content can have 10,000 parts, so the pins of a whole batch may not fit into memory. */
    private static final String WITH_MANY_PARTS = """
            SELECT id FROM unnest(?::uuid[]) AS given (id)
             WHERE (SELECT max(number) FROM directory.part WHERE space = ? AND content = id) > 10""";

    private static final Duration RETRY = Duration.ofSeconds(1);
    /** A backup from before the deletion may need chunks that another space is about to replace by pieces. */
    private static final String RETIRE_PIECES = """
            WITH given AS (SELECT ?::integer AS space, ?::uuid[] AS contents, ?::timestamptz AS due_at),
            postponed AS (
                UPDATE directory.piece_set AS other SET release_at = given.due_at FROM given
                 WHERE content = ANY (contents) AND other.space <> given.space AND state = 'active'
                   AND COALESCE(release_at, 'infinity') < given.due_at)
            UPDATE directory.piece_set AS own SET state = 'retired', due_at = given.due_at FROM given
             WHERE content = ANY (contents) AND own.space = given.space AND state <> 'retired'""";

    private FileRows() {
    }

    /**
     * Returns the join that adds {@code current}, with these columns of the current version, to the rows of
     * {@code entry} that are named {@code page}. LATERAL with its own LIMIT makes PostgreSQL look up each version by
     * index, even with stale statistics.
     */
    public static String joinCurrent(String columns) {
        return JOIN_CURRENT.formatted(columns);
    }

    /** Reads {@link #COLUMNS}. {@code name} is the name of the file. */
    public static FileVersion version(ResultSet row, String name) throws SQLException {
        StoredObject object = new StoredObject(Digest.ofBytes(row.getBytes("root")), row.getLong("size"),
                digests(row),
                new Label(row.getString("media_type"), Optional.of(name), metadata(row.getString("headers"))));
        Optional<PrivateContent> encrypted = privateContent(row);
        FileStat stat = new FileStat(Optional.ofNullable(row.getBigDecimal("mtime")).map(FileStat::ofSeconds),
                Optional.of(row.getBoolean("executable")),
                Optional.ofNullable(row.getBigDecimal("btime")).map(FileStat::ofSeconds));
        return new FileVersion(new EntryId(row.getInt("file_space"), row.getLong("file_entry")),
                row.getInt("file_version"), row.getObject("content", UUID.class), object, encrypted,
                metadata(row.getString("metadata")), stat, Instants.instant(row, "file_stored_at"),
                ObjectLock.of(row));
    }

    private static ObjectDigests digests(ResultSet row) throws SQLException {
        byte[] sha256 = row.getBytes("sha256");
        byte[] sha1 = row.getBytes("sha1");
        String multipartTag = row.getString("multipart_tag");
        if (multipartTag != null) {
            int parts = Integer.parseInt(multipartTag.substring(multipartTag.indexOf('-') + 1));
            return ObjectDigests.ofParts(sha256, parts).withSha1(Optional.ofNullable(sha1));
        }
        byte[] sha512 = row.getBytes("sha512");
        return sha512 == null ? ObjectDigests.ofPrivate(Optional.ofNullable(sha1), sha256)
                : ObjectDigests.of(sha1, sha256, sha512);
    }

    private static Optional<PrivateContent> privateContent(ResultSet row) throws SQLException {
        byte[] key = row.getBytes("aes_key");
        if (key == null) {
            return Optional.empty();
        }
        Optional<String> multipartTag = Optional.ofNullable(row.getString("multipart_tag"));
        ContentEncoding encoding = multipartTag.isPresent()
                ? new ContentEncoding(new ContentKey(key), ContentEncoding.Layout.PART_LIST)
                : new ContentEncoding(new ContentKey(key), row.getBoolean("deflated"));
        byte[] md5 = row.getBytes("md5");
        return Optional.of(new PrivateContent(encoding, multipartTag.orElseGet(() -> HexFormat.of().formatHex(md5)),
                Optional.ofNullable(row.getBytes("inline")).map(InlineBytes::new), Optional.empty(),
                row.getBoolean("may_have_moved")));
    }

    /** Returns one version of a file, which has this name; empty if there is none. */
    public static Optional<FileVersion> find(Connection connection, int space, long entry, int version,
            String name) throws SQLException {
        return Sql.first(connection, VERSION, row -> version(row, name), space, entry, version);
    }

    public static ProblemException pinInUse() {
        return BUSY.because("the node chose an id that is in use; try again", RETRY);
    }

    /** Sets the values that {@code given} has on a version of a locked file; returns whether this is a change. */
    public static boolean setStat(Connection connection, int space, long entry, FileVersion version, FileStat given)
            throws SQLException {
        FileStat stat = given.or(version.stat());
        return !stat.equals(version.stat()) && Sql.run(connection, SET_STAT, stat.seconds().orElse(null),
                stat.createdSeconds().orElse(null), stat.isExecutable().orElseThrow(), space, entry,
                version.number()) > 0;
    }

    public static Map<String, String> metadata(String json) {
        if (json.equals("{}")) {  // fast path for listings: most files have no metadata
            return Map.of();
        }
        Map<String, String> metadata = new HashMap<>();
        Format.parseJson(json).members().forEach((key, value) -> metadata.put(key, value.toString()));
        return Collections.unmodifiableMap(metadata);
    }

    public static String json(Map<String, String> metadata) {
        return metadata.isEmpty() ? "{}" : Format.toJson(Document.of(metadata));
    }

    /** Deletes the oldest versions of a public file that exceed the space's limit. */
    public static void deleteOld(Connection connection, int space, long entry, Instant releaseAt) throws SQLException {
        release(connection, space,
                Sql.rows(connection, DELETE_OLD, FileRows::content, space, entry, space, entry, space), releaseAt);
    }

    /** Deletes at most {@code limit} versions of these files, but no current one; returns how many. */
    public static int deleteOlder(Connection connection, int space, List<Long> entries, int limit, Instant releaseAt)
            throws SQLException {
        List<UUID> contents = Sql.rows(connection, DELETE_OLDER, FileRows::content, space,
                connection.createArrayOf("bigint", entries.toArray()), limit);
        release(connection, space, contents, releaseAt);
        return contents.size();
    }

    /**
     * Deletes the contents that no version refers to any more, and schedules the release of their pins and the
     * deletion of their pieces for {@code releaseAt}, unless another space uses them. {@code contents} has one for
     * each deleted version.
     */
    public static void release(Connection connection, int space, List<UUID> contents,
            Instant releaseAt) throws SQLException {
        List<UUID> large = contents.size() < 2 ? List.of() : Sql.rows(connection, WITH_MANY_PARTS, FileRows::content,
                connection.createArrayOf("uuid", contents.toArray()), space);
        Set<UUID> alone = new TreeSet<>(large);
        releaseTogether(connection, space,
                contents.stream().filter(content -> !alone.contains(content)).toList(), releaseAt);
        for (UUID content : alone) {
            releaseTogether(connection, space, List.of(content), releaseAt);
        }
    }

    private static void releaseTogether(Connection connection, int space, List<UUID> contents, Instant releaseAt)
            throws SQLException {
        if (contents.isEmpty()) {
            return;
        }
        Set<UUID> released = new HashSet<>();
        List<PendingReleases.Deleted> pins = new ArrayList<>();
        Array all = connection.createArrayOf("uuid", contents.toArray());
        pins.addAll(deleteContents(connection, space, all, released));
        if (!released.containsAll(contents)
                && !Sql.rows(connection, LOCK_CONTENT, FileRows::content, space, all).isEmpty()) {
            // If two transactions delete the last two versions, each still sees the other's version. So the second one
            // checks again.
            pins.addAll(deleteContents(connection, space, all, released));
        }
        if (!pins.isEmpty()) {
            Sql.run(connection, RETIRE_PIECES, space,
                    Sql.array(connection, "uuid", pins, PendingReleases.Deleted::pin), releaseAt);
        }
        PendingReleases.addUnlessShared(connection, pins, releaseAt);
    }

    /** Returns the pins to release. Adds each deleted content and part to {@code deleted}. */
    private static List<PendingReleases.Deleted> deleteContents(Connection connection, int space, Array contents,
            Set<UUID> deleted) throws SQLException {
        return Sql.rows(connection, DELETE_CONTENT, row -> {
            deleted.add(content(row));
            return row.getBoolean(4) ? null : PendingReleases.Deleted.of(row);
        }, space, contents).stream().filter(Objects::nonNull).toList();
    }

    private static UUID content(ResultSet row) throws SQLException {
        return row.getObject(1, UUID.class);
    }
}
