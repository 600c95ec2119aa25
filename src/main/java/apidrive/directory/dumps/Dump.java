package apidrive.directory.dumps;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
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
 * {@link UncheckedIOException} if the file is damaged or was written with another master key.
 */
public final class Dump {
    private static final String VERSION_ENTRY = "schema-version";
    private static final int MAX_VERSION_BYTES = 9;
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY";
    private static final String SUMMARY = """
            SELECT id, epoch, now(), (SELECT count(*) FROM directory.entry WHERE version IS NOT NULL)
              FROM directory.identity""";
    private static final String UNPROTECT_AUDIT = "ALTER TABLE directory.audit DISABLE TRIGGER audit_is_append_only";
    private static final String PROTECT_AUDIT = "ALTER TABLE directory.audit ENABLE TRIGGER audit_is_append_only";
    /** Loading a version is no write, and must not give it the default retention of its bucket. */
    private static final String MARK_LOADING = "SET LOCAL apidrive.loading_dump = on";
    private static final String MARK_BEHIND = "UPDATE directory.identity SET is_behind = true";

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
        Sql.run(connection, "LOCK " + names(tables) + " IN ACCESS SHARE MODE");
    }

    /** Writes the file from scratch. The connection must be in a {@linkplain #beginSnapshot snapshot}. */
    public Summary write(Connection connection) throws SQLException {
        Summary summary = Sql.first(connection, SUMMARY, row -> new Summary(row.getObject(1, UUID.class),
                row.getLong(2), Instants.instant(row, 3), row.getLong(4)))
                .orElseThrow(() -> new IllegalStateException("The database has no directory."));
        try {
            EncryptedFile.write(file, masterKey, out -> writeArchive(connection, out));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return summary;
    }

    /** Returns the number of the last migration that the dumped directory had. */
    public int schemaVersion() {
        try (ZipInputStream zip = new ZipInputStream(EncryptedFile.read(file, masterKey))) {
            return readVersion(zip);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Replaces all rows of the directory with those of the dump. No node uses them until {@link Adoption#adopt}. The
     * connection must use the owner role and be in a transaction, which is safe to retry. The schema must have the
     * dump's {@linkplain #schemaVersion version}; {@link DumpRestore} sees to that.
     */
    public void load(Connection connection) throws SQLException {
        try (ZipInputStream zip = new ZipInputStream(EncryptedFile.read(file, masterKey))) {
            readVersion(zip);
            TimeLimit.removeStatementTimeout(connection);
            Sql.run(connection, UNPROTECT_AUDIT);
            Sql.run(connection, "TRUNCATE " + names(DirectoryTables.emptiedByLoad(connection)));
            Sql.run(connection, PROTECT_AUDIT);
            Sql.run(connection, MARK_LOADING);
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (DirectoryTables.isDumped(entry.getName())) {  // an older node dumps a newer build's caches too
                    TableText.load(connection, entry.getName(), zip);
                }
            }
            Sql.run(connection, MARK_BEHIND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void writeArchive(Connection connection, OutputStream out) throws SQLException, IOException {
        ZipOutputStream zip = new ZipOutputStream(out);
        zip.setLevel(Deflater.BEST_SPEED);  // most bytes are hashes and keys
        zip.putNextEntry(new ZipEntry(VERSION_ENTRY));
        zip.write(Integer.toString(SchemaVersion.read(connection, Schema.DIRECTORY).current()).getBytes(US_ASCII));
        for (String table : DirectoryTables.dumped(connection)) {
            zip.putNextEntry(new ZipEntry(table));
            TableText.write(connection, table, zip);
        }
        zip.finish();
    }

    private static int readVersion(ZipInputStream zip) throws IOException {
        zip.getNextEntry();
        return Integer.parseInt(new String(zip.readNBytes(MAX_VERSION_BYTES), US_ASCII));
    }

    private static String names(List<String> tables) {
        return tables.stream().map(DirectoryTables::qualified).collect(joining(", "));
    }
}
