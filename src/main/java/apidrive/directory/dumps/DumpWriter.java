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
    private static final String MARK_UNCHANGED = "UPDATE directory.dump_status SET changed_at = NULL WHERE number = ?";
    private static final String MARK_DUMPED = """
            UPDATE directory.dump_status SET changed_at = NULL, fingerprint = ?, dumped_at = ?, copies = 1
             WHERE number = ?""";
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

    private Duration readingTime = Duration.ZERO;

    public DumpWriter(Database directory, MasterKey masterKey, LocalDumps local) {
        this.directory = directory;
        this.masterKey = masterKey;
        this.local = local;
    }

    /** Returns a dump on this node that has all changes: the last one if that does, or else a new one. */
    public SignedDump dumpIfChanged() {
        return dumpIfChanged(local::storeFile);
    }

    /** Like {@link #dumpIfChanged()}, but passes a new dump to {@code target}. */
    SignedDump dumpIfChanged(Target target) {
        Begun begun = directory.first(BEGIN, row -> new Begun(row.getLong(1), row.getLong(2), row.getString(3),
                row.getString(4), Instants.nullable(row, 5))).orElseThrow();
        Optional<SignedDump> last = local.list().dumps().entrySet().stream().filter(Map.Entry::getValue)
                .map(Map.Entry::getKey).filter(dump -> begun.dumpedAt().equals(Optional.of(dump.at()))).findAny();
        try {
            Path file = TemporaryFiles.createFile();
            try {
                Optional<Written> written = directory.inTransaction(connection ->
                        write(connection, file, last.map(dump -> begun.fingerprint())));
                if (written.isEmpty()) {
                    directory.update(MARK_UNCHANGED, begun.number());
                    return last.orElseThrow();
                }
                SignedDump dump = sign(file, written.get().summary(), begun);
                target.store(dump, file);
                directory.update(MARK_DUMPED, written.get().fingerprint(), dump.at(), begun.number());
                return dump;
            } finally {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** See {@link Changes#writeCounter}. */
    String writeCounter() {
        return directory.autocommit(Changes::writeCounter);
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

    /** How long the last reading of the directory took. It includes no wait for a standby or a peer. */
    Duration readingTime() {
        return readingTime;
    }

    private Optional<Written> write(Connection connection, Path file, Optional<String> lastFingerprint)
            throws SQLException {
        Dump.beginSnapshot(connection);
        long startNanos = System.nanoTime();
        String fingerprint = Changes.fingerprint(connection);
        Optional<Written> written = lastFingerprint.equals(Optional.of(fingerprint)) ? Optional.empty()
                : Optional.of(new Written(new Dump(file, masterKey).write(connection), fingerprint));
        readingTime = Duration.ofNanos(System.nanoTime() - startNanos);
        return written;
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
