package apidrive.directory.dumps;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SchemaVersion;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.secret.MasterKey;

/**
 * A file with all lasting tables of the directory, and nothing of a node. It is an {@link EncryptedFile} around a ZIP
 * archive: first the schema's version, then each table as a {@link TableText}. The methods throw
 * {@link UncheckedIOException} if the file is damaged or was written with another master key. For one thread.
 */
public final class Dump {
    /** The timeout for a statement that reads the whole directory, and may send nothing meanwhile. */
    public static final Duration MAX_STATEMENT = Duration.ofHours(12);

    private static final String VERSION_ENTRY = "schema-version";
    private static final int BUFFER_BYTES = 65_536;
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY";
    private static final String IDENTITY = "SELECT id, epoch, now() FROM directory.identity";

    /**
     * What a dump contains.
     *
     * @param at    when the transaction of the dump began
     * @param files the number of files, including those in the trash
     */
    public record Summary(UUID directory, long epoch, Instant at, long files) {
    }

    private final Path file;
    private final MasterKey masterKey;
    private OptionalInt schemaVersion = OptionalInt.empty();  // once it has been read

    public Dump(Path file, MasterKey masterKey) {
        this.file = file;
        this.masterKey = masterKey;
    }

    /**
     * Makes a transaction that has just begun a snapshot without a statement timeout. It locks the tables first: to
     * an older snapshot, a table looks empty after a restore has truncated it, or a migration has rewritten it.
     */
    public static void beginSnapshot(Connection connection) throws SQLException {
        List<String> tables = DirectoryTables.dumped(connection);
        connection.rollback();  // the query has taken a snapshot, which SET and LOCK do not
        Sql.run(connection, SNAPSHOT);
        Sql.run(connection, TableText.SETTINGS);
        TimeLimit.removeStatementTimeout(connection);
        Sql.run(connection, "LOCK " + DirectoryTables.qualified(tables) + " IN ACCESS SHARE MODE");
    }

    /** Writes the file from scratch. The connection must be in a {@linkplain #beginSnapshot snapshot}. */
    public Summary write(Connection connection) throws SQLException {
        return write(connection, new Fingerprint());
    }

    /** Like {@link #write(Connection)}, and passes each row to a new {@code fingerprint}. */
    Summary write(Connection connection, Fingerprint fingerprint) throws SQLException {
        Summary begun = Sql.first(connection, IDENTITY,
                row -> new Summary(row.getObject(1, UUID.class), row.getLong(2), Instants.instant(row, 3), 0))
                .orElseThrow(() -> new IllegalStateException("The database has no directory."));
        schemaVersion = OptionalInt.empty();
        try {
            EncryptedFile.write(file, masterKey, out -> writeArchive(connection, out, fingerprint));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Summary(begun.directory(), begun.epoch(), begun.at(), fingerprint.files());
    }

    /** Returns the number of the last migration that the dumped directory had. The first call verifies the file. */
    public int schemaVersion() {
        if (schemaVersion.isEmpty()) {
            try (DumpLoader loader = open(_ -> { })) {
                schemaVersion = OptionalInt.of(loader.schemaVersion());
            }
        }
        return schemaVersion.getAsInt();
    }

    /** The bytes of the file; 0 if there is none. */
    public long size() {
        return file.toFile().length();
    }

    /** Verifies all of the file, and opens it. {@code progress} gets the number of bytes of each later read. */
    DumpLoader open(LongConsumer progress) {
        try {
            return new DumpLoader(EncryptedFile.read(file, masterKey, progress));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeArchive(Connection connection, OutputStream out, Fingerprint fingerprint)
            throws SQLException, IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);  // most bytes are hashes and keys
        zip.putNextEntry(new ZipEntry(VERSION_ENTRY));
        zip.write(Integer.toString(SchemaVersion.read(connection, Schema.DIRECTORY).current()).getBytes(US_ASCII));
        OutputStream rows = new BufferedOutputStream(zip, BUFFER_BYTES);
        for (String table : DirectoryTables.dumped(connection)) {
            zip.putNextEntry(new ZipEntry(table));
            TableText.write(connection, table, rows, fingerprint);
            rows.flush();
        }
        zip.finish();
    }
}
