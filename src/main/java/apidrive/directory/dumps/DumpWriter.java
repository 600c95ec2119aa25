package apidrive.directory.dumps;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.TemporaryFiles;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.Schema;
import apidrive.common.sql.WriteCounter;
import apidrive.common.wire.Digest;
import apidrive.directory.base.secret.MasterKey;

/** Dumps the directory into this node's database, and records that in the directory. For one thread. */
public final class DumpWriter {
    private static final String MARK_CHANGED = """
            INSERT INTO directory.dump_status AS old (changed_at) VALUES (now())
                ON CONFLICT (only_one) DO UPDATE SET changed_at = now() WHERE old.changed_at IS NULL""";
    private static final String BEGIN = """
            INSERT INTO directory.dump_status AS old (number) VALUES (1)
                ON CONFLICT (only_one) DO UPDATE SET number = old.number + 1
            RETURNING (SELECT epoch FROM directory.identity), number, (SELECT encrypted_key FROM directory.identity),
                      fingerprint, dumped_at""";
    private static final String MARK_UNCHANGED =
            "UPDATE directory.dump_status SET changed_at = NULL, checked_at = ? WHERE number = ?";
    private static final String MARK_DUMPED = """
            UPDATE directory.dump_status
               SET changed_at = NULL, fingerprint = ?, dumped_at = ?, checked_at = ?, size = ?, copies = 1
             WHERE number = ?""";
    private static final String PACE = "SELECT size, COALESCE(checked_at, 'epoch'), now() FROM directory.dump_status";
    private static final String SET_COPIES =
            "UPDATE directory.dump_status SET copies = ? WHERE dumped_at = ? AND copies <> ?";
    private static final String SET_NEXT =
            "UPDATE directory.dump_status SET next_dump_at = now() + ? * interval '1 ms'";

    /** The number for a new dump, and the fingerprint and time of the last one. */
    private record Begun(long epoch, long number, String encryptedKey, String fingerprint,
            Optional<Instant> dumpedAt) {
    }

    /** Where a new dump goes. The file is deleted afterwards. */
    interface Target {
        void store(SignedDump dump, Path file) throws IOException;
    }

    private record Written(Dump.Summary summary, String fingerprint) {
    }

    private final Database directory;
    private final MasterKey masterKey;
    private final LocalDumps local;

    public DumpWriter(Database directory, MasterKey masterKey, LocalDumps local) {
        this.directory = directory;
        this.masterKey = masterKey;
        this.local = local;
    }

    /**
     * Returns a dump on this node that has all changes: the last one if that does, or else a new one. Either way it
     * reads each row once, into a temporary file.
     */
    public SignedDump dumpIfChanged() {
        return dumpIfChanged(local::storeFile);
    }

    /** Like {@link #dumpIfChanged()}, but passes a new dump to {@code target}. */
    SignedDump dumpIfChanged(Target target) {
        Begun begun = directory.first(BEGIN, row -> new Begun(row.getLong(1), row.getLong(2), row.getString(3),
                row.getString(4), Instants.nullable(row, 5))).orElseThrow();
        Optional<SignedDump> last = begun.dumpedAt().flatMap(this::findHere);
        try {
            Path file = TemporaryFiles.createFile();
            try {
                Written written = directory.inTransaction(connection -> write(connection, file));
                if (last.isPresent() && written.fingerprint().equals(begun.fingerprint())) {
                    directory.update(MARK_UNCHANGED, written.summary().at(), begun.number());
                    return last.get();
                }
                SignedDump dump = sign(file, written.summary(), begun);
                target.store(dump, file);
                directory.update(MARK_DUMPED, written.fingerprint(), dump.at(), dump.at(), dump.size(),
                        begun.number());
                return dump;
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the dump that began at this time, if this node has its bytes. */
    Optional<SignedDump> findHere(Instant at) {
        return local.list().dumps().entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey)
                .filter(dump -> dump.at().equals(at)).findAny();
    }

    /** Returns when the last dump of this epoch began, whichever node has made it. */
    Optional<Instant> dumpedAt() {
        return DumpStatus.read(directory).dumpedAt();
    }

    /** Returns the pace that follows from the last dump, by the clock of the directory. */
    DumpPace pace(Duration restoreWindow) {
        return directory.first(PACE, row -> new DumpPace(row.getLong(1),
                        Duration.between(Instants.instant(row, 2), Instants.instant(row, 3)), restoreWindow))
                .orElse(new DumpPace(0, Duration.ZERO, restoreWindow));
    }

    /** Returns the {@link WriteCounter} of the dumped tables. It also changes for what a fingerprint ignores. */
    String writeCounter() {
        return directory.autocommit(connection ->
                WriteCounter.of(connection, Schema.DIRECTORY, DirectoryTables.dumped(connection)));
    }

    /** Records that the directory may have a change that is in no dump. */
    void markChanged() {
        directory.update(MARK_CHANGED);
    }

    /** Records how many nodes have a dump, if it is still the last. */
    void recordCopies(SignedDump dump, int copies) {
        directory.update(SET_COPIES, copies, dump.at(), copies);
    }

    /** Records how soon the next change should be in a dump. */
    void recordNextDump(Duration within) {
        directory.update(SET_NEXT, within.toMillis());
    }

    private Written write(Connection connection, Path file) throws SQLException {
        Dump.beginSnapshot(connection);
        Fingerprint fingerprint = new Fingerprint();
        Dump.Summary summary = new Dump(file, masterKey).write(connection, fingerprint);
        return new Written(summary, fingerprint.text());
    }

    private SignedDump sign(Path file, Dump.Summary summary, Begun begun) throws IOException {
        if (summary.epoch() != begun.epoch()) {
            throw new IllegalStateException("The directory was restored during its dump.");
        }
        NodeKey key = masterKey.decrypt(begun.encryptedKey()).map(HexFormat.of()::parseHex).map(NodeKey::ofEncoded)
                .orElseThrow(() -> new IllegalStateException("The directory has another master key."));
        MessageDigest sha256 = Digest.begin("SHA-256");
        long size = Files.copy(file, new DigestOutputStream(OutputStream.nullOutputStream(), sha256));
        return SignedDump.sign(summary, begun.number(), new SignedDump.File(Digest.ofBytes(sha256.digest()), size),
                key, masterKey);
    }
}
