package apidrive.directory.protocols.sync;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.GroupRole;
import apidrive.directory.base.right.Roles;
import apidrive.directory.features.store.PieceSets;
import apidrive.directory.files.change.Change;
import apidrive.directory.protocols.multipart.Multipart;
import apidrive.directory.protocols.multipart.MultipartRows;
import apidrive.directory.protocols.s3.ObjectKey;

/** The statements that {@link SyncUploads} needs beyond those of S3. Callers check rights and lock the upload. */
final class SyncUploadRows {
    /** A number, or a range of bytes as rclone writes it. */
    private static final Pattern PART_NAME = Pattern.compile("\\d{1,18}(-\\d{1,18})?");
    private static final Comparator<String> PART_ORDER = Comparator
            .<String>comparingLong(name -> Long.parseLong(name.split("-")[0])).thenComparing(Function.identity());
    private static final Multipart.Settings NO_SETTINGS =
            new Multipart.Settings(Label.NONE, Map.of(), Map.of(), Optional.empty(), false);

    private static final String SPACE = """
            SELECT space FROM directory.multipart_upload WHERE upload = ? AND bucket = '' AND ends_at > ?
             ORDER BY created_at DESC LIMIT 1""";
    private static final String LOCK =
            "SELECT FROM directory.multipart_upload WHERE space = ? AND upload = ? FOR UPDATE";
    private static final String NAMES =
            "SELECT part_name, number, size FROM directory.part WHERE space = ? AND upload = ?";
    private static final String COUNT = "SELECT count(*) FROM directory.part WHERE space = ? AND upload = ?";
    /** The number of the part with a name, or else a free one. */
    private static final String NUMBER = """
            SELECT COALESCE(min(number) FILTER (WHERE part_name = ?), max(number) + 1, 1) FROM directory.part
             WHERE space = ? AND upload = ?""";
    private static final String SET_NAME = "UPDATE directory.part SET part_name = ? WHERE space = ? AND pin = ?";
    private static final String MOVE_PARTS =
            "UPDATE directory.part SET space = ? WHERE space = ? AND upload = ? RETURNING pin";

    private SyncUploadRows() {
    }

    /** Returns the space of the newest upload with this id that has not expired. */
    static Optional<Integer> spaceOf(Connection connection, UUID id, Instant now) throws SQLException {
        return Sql.first(connection, SPACE, row -> row.getInt(1), id, now);
    }

    static int count(Connection connection, Multipart upload) throws SQLException {
        return Sql.first(connection, COUNT, row -> row.getInt(1), upload.space(), upload.id()).orElseThrow();
    }

    /** Returns the parts in the order in which they are joined. */
    static List<NamedPart> list(Connection connection, Multipart upload) throws SQLException {
        return Sql.rows(connection, NAMES, row -> new NamedPart(row.getString(1), row.getInt(2), row.getLong(3)),
                upload.space(), upload.id()).stream().sorted(Comparator.comparing(NamedPart::name, PART_ORDER))
                .toList();
    }

    /** Replaces an upload with this id that has expired, or whose file can no longer be written. */
    static void insert(Change change, UUID id, FilePath file, int space) throws SQLException {
        Sql.rows(change.connection(), LOCK, row -> row, space, id);
        delete(change, space, id);
        MultipartRows.requireFewEnough(change.connection(), space,
                Roles.has(change.connection(), file.space(), change.caller(), GroupRole.EDITOR));
        MultipartRows.insert(change, new Multipart(space, id, new ObjectKey(file.space(), "", file.toString()),
                change.now(), NO_SETTINGS, Optional.empty()));
    }

    static void delete(Change change, int space, UUID id) throws SQLException {
        MultipartRows.delete(change.connection(), space, id, change.releaseAt());
    }

    /** Returns the number of the part with this name, or else a free one. Throws MALFORMED and TOO_LARGE. */
    static int number(Connection connection, Multipart upload, String name) throws SQLException {
        if (!PART_NAME.matcher(name).matches()) {
            throw MALFORMED.because("the name of a part is a number, or a range of bytes such as 0-999");
        }
        int number = Sql.first(connection, NUMBER, row -> row.getInt(1), name, upload.space(), upload.id())
                .orElseThrow();
        if (number > Multipart.MAX_PARTS) {
            throw TOO_LARGE.because("an upload has at most " + Multipart.MAX_PARTS + " parts; use larger ones");
        }
        return number;
    }

    static void setName(Connection connection, Multipart upload, Multipart.Part part, String name)
            throws SQLException {
        Sql.run(connection, SET_NAME, name, upload.space(), part.pin());
    }

    /** Moves the parts of an upload to another space. */
    static void moveParts(Connection connection, Multipart upload, int space) throws SQLException {
        List<UUID> pins = Sql.rows(connection, MOVE_PARTS, Sql::uuid, space, upload.space(), upload.id());
        PieceSets.moveParts(connection, upload.space(), space, connection.createArrayOf("uuid", pins.toArray()));
    }
}
