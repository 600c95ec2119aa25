package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import apidrive.common.sql.Database;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Digest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The dumps in this node's own database. Thread-safe. */
public final class LocalDumps implements DumpHolder {
    /** The longest list; {@link DumpRetention} keeps far fewer dumps of one directory. */
    static final int MAX_DUMPS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(LocalDumps.class);
    private static final int OLDER_DIVISOR = 8;  // older dumps take at most an eighth of the disk
    private static final int ROOM_DIVISOR = 2;  // the write-ahead log gets a copy of each part
    private static final String PARTS = "apidrive.directory_dump_part";
    private static final String EPOCH = "SELECT epoch FROM apidrive.known_directory";
    private static final String ALL = """
            SELECT signed, is_complete FROM apidrive.directory_dump ORDER BY is_complete DESC, dumped_at DESC
             LIMIT ?""";
    private static final String OF_DIRECTORY =
            "SELECT signed, is_complete FROM apidrive.directory_dump WHERE directory = ?";
    private static final String ADD = """
            INSERT INTO apidrive.directory_dump (sha256, directory, epoch, dumped_at, size, signed)
            VALUES (?, ?, ?, ?, ?, ?) ON CONFLICT DO NOTHING""";
    private static final String DELETE = "DELETE FROM apidrive.directory_dump WHERE sha256 = ?";
    /** Deletes 64 MiB. One statement for all parts of a large dump would time out. */
    private static final String DELETE_PARTS = """
            DELETE FROM apidrive.directory_dump_part
             WHERE sha256 = ?
               AND number < (SELECT min(number) + 64 FROM apidrive.directory_dump_part WHERE sha256 = ?)""";
    private static final String HAS_BYTES = "SELECT FROM apidrive.directory_dump WHERE sha256 = ? AND is_complete";
    private static final String UNSTORED_SIZE =
            "SELECT size FROM apidrive.directory_dump WHERE sha256 = ? AND NOT is_complete";
    private static final String LOCK =
            "SELECT size, is_complete FROM apidrive.directory_dump WHERE sha256 = ? FOR UPDATE";
    private static final String STORE_PART = """
            INSERT INTO apidrive.directory_dump_part (sha256, number, data) VALUES (?, ?, ?)
                ON CONFLICT (sha256, number) DO UPDATE SET data = excluded.data""";
    private static final String PART = "SELECT data FROM apidrive.directory_dump_part WHERE sha256 = ? AND number = ?";
    private static final String COMPLETE = "UPDATE apidrive.directory_dump SET is_complete = true WHERE sha256 = ?";

    private record Row(long size, boolean isComplete) {
    }

    private final Database database;
    private final Disk disk;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    /** For readers and for the commands of an operator, which no disk limits. */
    public LocalDumps(Database database) {
        this(database, new ExternalDisk());
    }

    public LocalDumps(Database database, Disk disk) {
        this.database = database;
        this.disk = disk;
    }

    @Override
    public Memory list() {
        return new Memory(database.first(EPOCH, row -> row.getLong(1)).orElse(0L),
                database.autocommit(connection -> dumps(connection, ALL, MAX_DUMPS)));
    }

    /** Returns when the newest dump that this node has completely was made. */
    public Optional<Instant> newestTime() {
        return list().dumps().entrySet().stream().filter(Map.Entry::getValue).map(dump -> dump.getKey().at())
                .max(Instant::compareTo);
    }

    boolean hasBytes(SignedDump dump) {
        return database.first(HAS_BYTES, _ -> true, dump.sha256().bytes()).isPresent();
    }

    @Override
    public boolean announce(SignedDump dump) {
        return database.inTransaction(connection -> {
            Sql.run(connection, ADD, dump.sha256().bytes(), dump.directory(), dump.epoch(), dump.at(), dump.size(),
                    dump.encoded());
            Map<SignedDump, Boolean> dumps = dumps(connection, OF_DIRECTORY, dump.directory());
            Set<SignedDump> kept = dumps.isEmpty() ? Set.of() : selectKept(dumps);
            for (SignedDump old : dumps.keySet()) {
                if (!kept.contains(old)) {
                    delete(connection, old.sha256().bytes());
                }
            }
            return kept.contains(dump);
        });
    }

    private static void delete(Connection connection, byte[] sha256) throws SQLException {
        boolean mayHaveParts = Sql.exists(connection, LOCK, sha256);
        while (mayHaveParts) {
            mayHaveParts = Sql.run(connection, DELETE_PARTS, sha256, sha256) > 0;
        }
        Sql.run(connection, DELETE, sha256);
    }

    private Set<SignedDump> selectKept(Map<SignedDump, Boolean> dumps) {
        long room = disk.totalBytes() / OLDER_DIVISOR;
        Set<SignedDump> kept = DumpRetention.kept(dumps, room);
        boolean allFit = DumpRetention.kept(dumps, Long.MAX_VALUE).stream().filter(dumps::get)
                .allMatch(kept::contains);
        if (!allFit && !hasWarned.getAndSet(true)) {
            LOG.warn("This node keeps fewer old dumps of the directory than usual, because they would take over {} "
                    + "bytes. A larger disk keeps more.", room);
        }
        return kept;
    }

    @Override
    public void store(Digest dump, int part, byte[] data) {
        if (part == 0) {
            requireRoom(dump);
        }
        try {
            storePart(dump, part, data);
        } catch (SqlFailure e) {
            throw e.is(SqlFailure.DISK_FULL) ? NO_FREE_SLOT.because("the disk of this server is full", e) : e;
        }
        disk.recordChange(data.length);
    }

    private void storePart(Digest dump, int part, byte[] data) {
        database.run(connection -> {
            Row listed = Sql.first(connection, LOCK, row -> new Row(row.getLong(1), row.getBoolean(2)), dump.bytes())
                    .orElseThrow(() -> NOT_FOUND.because("this server does not know the dump"));
            long left = listed.size() - (long) part * SignedDump.PART_BYTES;
            if (part < 0 || left <= 0 || data.length != Math.min(left, SignedDump.PART_BYTES)) {
                throw MALFORMED.because("the dump has no such part");
            }
            if (listed.isComplete()) {
                return;
            }
            Sql.run(connection, STORE_PART, dump.bytes(), part, data);
            if (left == data.length) {
                verify(connection, dump, part);
                Sql.run(connection, COMPLETE, dump.bytes());
            }
        });
    }

    /** On a full disk, a dump must fit into the space of those that have been deleted. */
    private void requireRoom(Digest dump) {
        long size = database.first(UNSTORED_SIZE, row -> row.getLong(1), dump.bytes()).orElse(0L);
        long missing = size - disk.roomForRows() / ROOM_DIVISOR;
        if (missing > 0 && (!disk.hasWorkingSpace() || missing > disk.vacuum(PARTS))) {
            throw NO_FREE_SLOT.because("the disk of this server has no room for a dump of " + size
                    + " bytes; free space on it, or enlarge it");
        }
    }

    @Override
    public byte[] fetch(Digest dump, int part) {
        return database.autocommit(connection -> read(connection, dump, part))
                .orElseThrow(() -> NOT_FOUND.because("this server has no copy of the dump"));
    }

    private static void verify(Connection connection, Digest dump, int lastPart) throws SQLException {
        MessageDigest sha256 = Digest.begin("SHA-256");
        for (int part = 0; part <= lastPart; part++) {
            read(connection, dump, part).ifPresent(sha256::update);
        }
        if (!Digest.ofBytes(sha256.digest()).equals(dump)) {
            throw MALFORMED.because("the bytes of the dump do not have its SHA-256");
        }
    }

    private static Optional<byte[]> read(Connection connection, Digest dump, int part) throws SQLException {
        return Sql.first(connection, PART, row -> row.getBytes(1), dump.bytes(), part);
    }

    private static Map<SignedDump, Boolean> dumps(Connection connection, String sql, Object value)
            throws SQLException {
        Map<SignedDump, Boolean> dumps = new HashMap<>();
        Sql.each(connection, sql, row -> dumps.put(new SignedDump(row.getBytes(1)), row.getBoolean(2)), value);
        return dumps;
    }
}
