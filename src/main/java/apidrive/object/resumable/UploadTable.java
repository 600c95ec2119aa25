package apidrive.object.resumable;

import static apidrive.common.problem.Problem.OFFSET_MISMATCH;
import static apidrive.common.problem.Problem.UPLOAD_LOCKED;
import static apidrive.common.problem.Problem.UPLOAD_NOT_FOUND;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.release.PendingReleases.Deleted;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.object.ObjectPins;
import apidrive.object.Uploader;
import apidrive.object.write.ObjectChunker;
import jakarta.ws.rs.DELETE;

/**
 * The table of uploads. A request claims an upload by writing a random id to its row; a row lock would tie up a
 * database connection for the whole transfer. The newest claim wins, because the connection of an older request may be
 * dead. Further writes by the older request fail.
 */
final class UploadTable {
    private static final Duration RETRY = Duration.ofSeconds(2);
    private static final String COLUMNS =
            "length, received, metadata, expires_at, root, media_type, file_name, copies, ack, tree, tail, "
            + "created_at, pin, uploader, owner, is_local";
    private static final String CREATE = """
            INSERT INTO directory.upload (id, length, metadata, media_type, file_name, copies, ack, tree, tail,
                created_at, expires_at, pin, uploader, owner, is_local)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
    private static final String FIND = "SELECT " + COLUMNS + " FROM directory.upload WHERE id = ? AND expires_at > ?";
    private static final String OWNER = "SELECT owner FROM directory.upload WHERE id = ? AND expires_at > ?";
    private static final String LOCK = FIND + " FOR UPDATE";
    private static final String CLAIM = "UPDATE directory.upload SET writer = ? WHERE id = ?";
    private static final String IS_CLAIMED = "SELECT 1 FROM directory.upload WHERE id = ? AND writer = ?";
    private static final String SAVE = """
            UPDATE directory.upload
               SET length = ?, received = ?, tree = ?, tail = ?, expires_at = ?
             WHERE id = ? AND writer = ?""";
    private static final String FINISH = """
            UPDATE directory.upload
               SET length = ?, received = ?, tree = '', tail = '', root = ?, expires_at = ?,
                   writer = NULL, pin = NULL
             WHERE id = ? AND writer = ?""";
    private static final String ADD_DISCARDED =
            "UPDATE directory.upload SET discarded = discarded + ? WHERE id = ? AND root IS NULL";
    private static final String DISCARDED = "SELECT discarded FROM directory.upload WHERE id = ? AND discarded > 0";
    private static final String ADD_TO_OBJECT = "UPDATE directory.object_pin SET size = size + ? WHERE pin = ?";
    private static final String RELEASE =
            "UPDATE directory.upload SET writer = NULL WHERE id = ? AND writer = ?";
    private static final String DELETE = "DELETE FROM directory.upload %s RETURNING pin, owner, received + discarded";
    private static final String DELETE_ONE = DELETE.formatted("WHERE id = ? AND expires_at > ?");
    private static final String DELETE_OWN = DELETE.formatted("WHERE id = ? AND writer = ?");
    private static final String DELETE_EXPIRED = DELETE.formatted("""
            WHERE id = ANY (ARRAY(
                SELECT id FROM directory.upload WHERE expires_at <= (SELECT directory.guarded(?))
                ORDER BY expires_at LIMIT ? FOR UPDATE SKIP LOCKED))""");

    /**
     * The row of an upload.
     *
     * @param pin pin of the chunks; empty once the upload is complete
     */
    record Row(Upload upload, Label label, WriteConcern writeConcern, ObjectChunker.State state, Instant createdAt,
            Optional<UUID> pin, Uploader uploader, Owner owner) {
    }

    /** The lock of one request on one upload. */
    record Claim(Digest id, UUID writer, Row row) {
    }

    private final Database database;

    UploadTable(Database database) {
        this.database = database;
    }

    /**
     * Adds an upload, unless {@code check} then throws. {@code id} is the SHA-256 of its secret. Throws NO_FREE_SLOT
     * if the directory's disk is full.
     */
    void create(Digest id, Row row, Database.Step check) {
        database.run(connection -> {
            requireRoom(connection);
            insert(connection, id, row);
            check.on(connection);
        });
    }

    /** The last bytes of an upload are in its row, so the limits on chunks do not cover them. */
    private static void requireRoom(Connection connection) throws SQLException {
        DirectoryRoom.read(connection).requireNotFull();
    }

    private static void insert(Connection connection, Digest id, Row row) throws SQLException {
        Upload upload = row.upload();
        Sql.run(connection, CREATE, id.bytes(), nullable(upload.length()), upload.metadata(), row.label().mediaType(),
                row.label().fileName().orElse(null), row.writeConcern().copies(), row.writeConcern().ack(),
                row.state().tree(), row.state().tail(), row.createdAt(), upload.expiresAt(), row.pin().orElse(null),
                row.uploader().subject(), row.owner().id(), row.owner().isLocal());
    }

    /** Throws UPLOAD_NOT_FOUND if the upload is unknown or has expired. */
    Upload find(Digest id, Instant now) {
        return database.first(FIND, UploadTable::row, id.bytes(), now).orElseThrow(UploadTable::unknown).upload();
    }

    /** Throws like {@link #find}. */
    Owner owner(Digest id, Instant now) {
        return database.first(OWNER, row -> Owner.of(row.getString(1)), id.bytes(), now)
                .orElseThrow(UploadTable::unknown);
    }

    /** Takes over an upload. Throws UPLOAD_NOT_FOUND, NO_FREE_SLOT, or OFFSET_MISMATCH if not at {@code offset}. */
    Claim claim(Digest id, long offset, Instant now) {
        UUID writer = UUID.randomUUID();
        return database.inTransaction(connection -> {
            Row row = lock(connection, id, now);
            if (row.upload().received() != offset) {
                throw OFFSET_MISMATCH.because("the upload has " + row.upload().received() + " bytes, not " + offset)
                        .with("Upload-Offset", Long.toString(row.upload().received()));
            }
            if (row.pin().isPresent()) {
                requireRoom(connection);  // the chunks of a refused save would count against the quota
            }
            Sql.run(connection, CLAIM, writer, id.bytes());
            return new Claim(id, writer, row);
        });
    }

    /** Throws UPLOAD_LOCKED if another request has claimed the upload, or it was deleted. */
    void requireCurrent(Claim claim) {
        require(database.rows(IS_CLAIMED, _ -> true, claim.id().bytes(), claim.writer()).size());
    }

    /** Saves the bytes so far, unless {@code check} then throws. Throws like {@link #create}, and UPLOAD_LOCKED. */
    void save(Claim claim, Upload upload, ObjectChunker.State state, Database.Step check) {
        database.run(connection -> {
            requireRoom(connection);
            require(Sql.run(connection, SAVE, nullable(upload.length()), upload.received(), state.tree(), state.tail(),
                    upload.expiresAt(), claim.id().bytes(), claim.writer()));
            check.on(connection);
        });
    }

    /**
     * Completes the upload, and records the object with its pin, in one transaction, which ends with {@code after}.
     * Throws like {@link #requireCurrent}.
     */
    void finish(Claim claim, Upload upload, StoredObject object, Instant now, Database.Step after) {
        database.run(connection -> {
            require(Sql.run(connection, FINISH, nullable(upload.length()), upload.received(), object.id().uuid(),
                    upload.expiresAt(), claim.id().bytes(), claim.writer()));
            UUID pin = claim.row().pin().orElseThrow();
            ObjectPins.add(connection, object, pin, claim.row().uploader(), claim.row().owner(),
                    UploadMetadata.lifetime(upload.metadata()), now);
            for (long discarded : Sql.rows(connection, DISCARDED, row -> row.getLong(1), claim.id().bytes())) {
                Sql.run(connection, ADD_TO_OBJECT, discarded, pin);
            }
            after.on(connection);
        });
    }

    /** Counts bytes that a failed request has stored. Another request may have completed the object meanwhile. */
    void addDiscarded(Claim claim, long bytes) {
        database.run(connection -> {
            Sql.run(connection, ADD_DISCARDED, bytes, claim.id().bytes());
            Sql.run(connection, ADD_TO_OBJECT, bytes, claim.row().pin().orElseThrow());
        });
    }

    /** Removes the lock, if this request still has it. */
    void release(Claim claim) {
        database.update(RELEASE, claim.id().bytes(), claim.writer());
    }

    /** Deletes an upload and, if it is incomplete, its chunks. Throws UPLOAD_NOT_FOUND if unknown or expired. */
    void delete(Digest id, Instant now) {
        if (delete(now, DELETE_ONE, id.bytes(), now) == 0) {
            throw unknown();
        }
    }

    /**
     * Deletes the upload that a request has claimed, and its chunks if it is not complete. Throws like
     * {@link #requireCurrent}.
     */
    void delete(Claim claim, Instant now) {
        require(delete(now, DELETE_OWN, claim.id().bytes(), claim.writer()));
    }

    /** Deletes at most {@code limit} uploads that have expired, oldest first; returns how many. */
    int deleteExpired(Instant now, int limit) {
        return delete(now, DELETE_EXPIRED, now, limit);
    }

    private int delete(Instant now, String sql, Object... values) {
        return database.inTransaction(connection -> {
            List<Deleted> pins = Sql.rows(connection, sql, Deleted::of, values);
            PendingReleases.add(connection, pins, now);
            return pins.size();
        });
    }

    private static Row lock(Connection connection, Digest id, Instant now) throws SQLException {
        return Sql.first(connection, LOCK, UploadTable::row, id.bytes(), now).orElseThrow(UploadTable::unknown);
    }

    private static Row row(ResultSet row) throws SQLException {
        Long length = row.getObject("length", Long.class);
        Upload upload = new Upload(row.getLong("received"),
                length == null ? OptionalLong.empty() : OptionalLong.of(length),
                row.getString("metadata"), Instants.instant(row, "expires_at"),
                Optional.ofNullable(row.getObject("root", UUID.class)).map(ChunkId::new));
        return new Row(upload, new Label(row.getString("media_type"), Optional.ofNullable(row.getString("file_name"))),
                new WriteConcern(row.getInt("copies"), row.getInt("ack")),
                new ObjectChunker.State(row.getBytes("tree"), row.getBytes("tail")),
                Instants.instant(row, "created_at"),
                Optional.ofNullable(row.getObject("pin", UUID.class)), new Uploader(row.getString("uploader")),
                new Owner(row.getString("owner"), row.getBoolean("is_local")));
    }

    private static Long nullable(OptionalLong length) {
        return length.isPresent() ? length.getAsLong() : null;
    }

    private static void require(int rows) {
        if (rows == 0) {
            throw superseded();
        }
    }

    static ProblemException superseded() {
        return UPLOAD_LOCKED.because("a newer request is writing to this upload, or has deleted it", RETRY);
    }

    private static ProblemException unknown() {
        return UPLOAD_NOT_FOUND.because("there is no such upload, or it has expired");
    }
}
