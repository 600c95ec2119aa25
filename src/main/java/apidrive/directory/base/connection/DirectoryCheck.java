package apidrive.directory.base.connection;

import static apidrive.directory.base.connection.DirectoryState.BEHIND;
import static apidrive.directory.base.connection.DirectoryState.EMPTY;
import static apidrive.directory.base.connection.DirectoryState.FOREIGN;
import static apidrive.directory.base.connection.DirectoryState.UNKNOWN_SCHEMA;
import static apidrive.directory.base.connection.DirectoryState.UNREACHABLE;
import static apidrive.directory.base.connection.DirectoryState.UP;
import static apidrive.directory.base.connection.DirectoryState.WRONG_KEY;

import java.security.SecureRandom;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.KnownDirectory.Position;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.cluster.release.DirectorySigner;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SchemaVersion;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.MasterKey;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the directory with what this node remembers of it, and commits the node's heartbeat. The first check
 * migrates the schema, and creates the directory of a new drive. For one thread.
 */
public final class DirectoryCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryCheck.class);
    private static final String LACKS_CHECKSUMS = "SELECT WHERE current_setting('data_checksums') = 'off'";
    private static final String READ = """
            SELECT id, epoch, COALESCE((SELECT number FROM directory.heartbeat WHERE node = ?), 0), encrypted_key,
                   is_behind, EXISTS (SELECT FROM directory.heartbeat WHERE node <> ?), pg_postmaster_start_time(),
                   EXISTS (SELECT FROM directory.backup_restore), current_version, oldest_build
              FROM directory.identity, (%s) AS versions""".formatted(SchemaVersion.query(Schema.DIRECTORY));
    private static final String CREATE =
            "INSERT INTO directory.identity (id, encrypted_key) VALUES (?, ?) ON CONFLICT DO NOTHING";
    private static final String MARK_BEHIND = "UPDATE directory.identity SET is_behind = true WHERE epoch = ?";
    /** A heartbeat that waits for a standby keeps its row lock. Without a limit, each later one would queue there. */
    private static final String LOCK_TIMEOUT = "SET LOCAL lock_timeout = '2s'";
    private static final String HEARTBEAT = """
            INSERT INTO directory.heartbeat AS old (node, number) VALUES (?, 1)
                ON CONFLICT (node) DO UPDATE SET number = old.number + 1 RETURNING number""";

    /**
     * A directory that this node may use.
     *
     * @param server   when its PostgreSQL server started, which tells the servers of a cluster apart
     * @param isShared whether other nodes use it too, or may do so
     */
    record Passed(DirectorySigner identity, Instant server, boolean isShared, DirectoryCopies copies) {
    }

    private record Row(Position position, String encryptedKey, boolean isBehind, SchemaVersion version,
            boolean hasOtherNodes, Instant server, boolean isRestoring) {
        static Row of(ResultSet row) throws SQLException {
            return new Row(new Position(row.getObject(1, UUID.class), row.getLong(2), row.getLong(3)),
                    row.getString(4), row.getBoolean(5), SchemaVersion.of(row), row.getBoolean(6),
                    Instants.instant(row, 7), row.getBoolean(8));
        }
    }

    private record Decrypted(String from, List<String> masterKeys, NodeKey key) {
    }

    private final DirectorySource source;
    private final Database database;
    private final NodeId self;
    private final KnownDirectory known;
    private final MasterKey masterKey;
    private Optional<DirectoryState> last = Optional.empty();
    private Decrypted decrypted;  // null until the first success
    private int version;  // of the schema in this build; 0 until it is migrated
    private boolean isCompared;  // with the dumps of the peers
    private boolean hasMentionedChecksums;

    public DirectoryCheck(DirectorySource source, NodeId self, KnownDirectory known, MasterKey masterKey) {
        this.source = source;
        this.database = Database.of(source::openForCheck);
        this.self = self;
        this.known = known;
        this.masterKey = masterKey;
    }

    /** Throws {@link DirectoryRefusal}, or {@link SqlFailure} if a database does not answer. */
    Passed run() {
        try {
            if (!last.equals(Optional.of(UP)) && source.find(last)) {
                version = 0;
                isCompared = false;
            }
            Passed passed = check();
            last = Optional.of(UP);
            return passed;
        } catch (RuntimeException e) {
            last = Optional.of(e instanceof DirectoryRefusal refusal ? refusal.state() : UNREACHABLE);
            throw e;
        }
    }

    private Passed check() {
        if (version == 0) {
            migrate();
        }
        Row row = read().orElseGet(this::create);
        requireKnown(row);
        requireVersion(row.version());
        NodeKey key = decrypt(row.encryptedKey());
        if (row.isRestoring()) {
            throw new DirectoryRefusal(DirectoryState.RESTORING, "directory.backup_restore has a row");
        }
        requireCurrent(row);
        if (!isCompared) {  // a node that was restored together with its directory remembers nothing later
            source.compareWithDumps(database);
            isCompared = true;
            mentionMissingChecksums();
            return check();
        }
        DirectoryCopies copies = DirectoryCopies.read(database);
        boolean isShared = source.isRemote() || row.hasOtherNodes();
        Position position = row.position();
        long heartbeat = isShared || position.heartbeat() == 0 ? heartbeat(row) : position.heartbeat();
        new DataFingerprint(database).current();  // after a restore, skips ids before this node stores a file
        known.advance(new Position(position.directory(), position.epoch(), heartbeat));
        return new Passed(new DirectorySigner(key, position.epoch()), row.server(), isShared, copies);
    }

    /** An embedded directory always has them. Any other is the DBA's to check. */
    private void mentionMissingChecksums() {
        if (!hasMentionedChecksums && database.first(LACKS_CHECKSUMS, _ -> true).isPresent()) {
            hasMentionedChecksums = true;
            LOG.info("The PostgreSQL of the directory has no data checksums, so a damaged page can go unnoticed. "
                    + "Its DBA can turn them on with pg_checksums.");
        }
    }

    /** Decrypts the directory's key, unless neither it nor the master keys have changed since the last check. */
    private NodeKey decrypt(String encrypted) {
        List<String> masterKeys = masterKey.ring().fingerprints();
        if (decrypted == null || !decrypted.from().equals(encrypted) || !decrypted.masterKeys().equals(masterKeys)) {
            NodeKey key = masterKey.decrypt(encrypted).map(HexFormat.of()::parseHex).map(NodeKey::ofEncoded)
                    .orElseThrow(() -> new DirectoryRefusal(WRONG_KEY, "the directory's key cannot be decrypted"));
            decrypted = new Decrypted(encrypted, masterKeys, key);
        }
        return decrypted.key();
    }

    private void migrate() {
        if (!Schema.DIRECTORY.existsIn(database)) {
            requireNewDrive();
        }
        try {
            version = source.migrate();
        } catch (IllegalStateException e) {
            throw SqlFailure.isUnavailable(e) ? e : new DirectoryRefusal(UNKNOWN_SCHEMA, e.getMessage());
        }
    }

    private Optional<Row> read() {
        try {
            return database.first(READ, Row::of, self.uuid(), self.uuid());
        } catch (SqlFailure failure) {
            if (!failure.is(SqlFailure.UNDEFINED_TABLE)) {
                throw failure;
            }
            version = 0;
            throw new DirectoryRefusal(EMPTY, failure.getMessage());
        }
    }

    /** If several nodes create the directory at once, all of them use the row of the first. */
    private Row create() {
        requireNewDrive();
        NodeKey key = NodeKey.generate(new SecureRandom());
        database.update(CREATE, key.id().uuid(), masterKey.encrypt(HexFormat.of().formatHex(key.encoded())));
        return read().orElseThrow();
    }

    private void requireNewDrive() {
        if (known.position().isPresent()) {
            throw new DirectoryRefusal(EMPTY, "expected the directory " + known.position().get().directory());
        }
        if (!source.mayCreate()) {
            throw new DirectoryRefusal(EMPTY, "this node joins an existing drive");
        }
    }

    private void requireKnown(Row row) {
        UUID found = row.position().directory();
        known.position().map(Position::directory).filter(expected -> !expected.equals(found)).ifPresent(expected -> {
            throw new DirectoryRefusal(FOREIGN, "expected the directory " + expected + ", found " + found);
        });
    }

    private void requireVersion(SchemaVersion found) {
        found.refusalOf(version).ifPresent(reason -> {
            throw new DirectoryRefusal(UNKNOWN_SCHEMA, reason);
        });
        if (found.current() < version) {
            version = 0;  // the next check migrates the restored backup of an earlier build
            throw new DirectoryRefusal(UNKNOWN_SCHEMA, "the schema has gone back to version " + found.current());
        }
    }

    /** Marks a directory that is behind, so that nodes which remember less refuse it too. */
    private void requireCurrent(Row row) {
        if (row.isBehind()) {
            throw new DirectoryRefusal(BEHIND, "a node remembers a later state than " + row.position());
        }
        known.position().filter(row.position()::isBefore).ifPresent(later -> {
            database.run(connection -> {
                Sql.run(connection, LOCK_TIMEOUT);
                Sql.run(connection, MARK_BEHIND, row.position().epoch());
            });
            throw new DirectoryRefusal(BEHIND, "expected at least " + later + ", found " + row.position());
        });
    }

    /** Commits a heartbeat, provided that the server and epoch are still those of {@code checked}. */
    private long heartbeat(Row checked) {
        return database.inTransaction(connection -> {
            Sql.run(connection, LOCK_TIMEOUT);
            long number = Sql.first(connection, HEARTBEAT, row -> row.getLong(1), self.uuid()).orElseThrow();
            boolean isSame = Sql.first(connection, READ, Row::of, self.uuid(), self.uuid())
                    .filter(row -> row.server().equals(checked.server())
                            && row.position().epoch() == checked.position().epoch())
                    .isPresent();
            if (!isSame) {
                throw new DirectoryRefusal(UNREACHABLE, "the server changed during the check");
            }
            return number;
        });
    }
}
