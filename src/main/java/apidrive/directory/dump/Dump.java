package apidrive.directory.dump;

import static apidrive.directory.dump.DirectoryTables.qualified;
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
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import apidrive.common.sql.Instants;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.secret.MasterKey;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * A file with all lasting tables of the directory, and nothing of a node. It is an {@link EncryptedFile} around a ZIP
 * archive: first the schema's version, then each table in the text format of COPY. The methods throw
 * {@link UncheckedIOException} if the file is damaged or was written with another master key.
 */
public final class Dump {
    private static final String VERSION_ENTRY = "schema-version";
    private static final int MAX_VERSION_BYTES = 9;
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY";
    private static final String VERSION =
            "SELECT floor(max(version::numeric)) FROM directory.flyway_schema_history WHERE success";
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

    /** Makes a transaction that has just begun a snapshot without a statement timeout. */
    public static void beginSnapshot(Connection connection) throws SQLException {
        Sql.run(connection, SNAPSHOT);
        TimeLimit.removeStatementTimeout(connection);
    }

    /** Writes the file from scratch. The connection must be in a {@linkplain #beginSnapshot snapshot}. */
    public Summary write(Connection connection) throws SQLException {
        // A concurrent restore truncates the tables, which an older snapshot then sees as empty. It must wait for
        // the lock that this statement takes, or else the statement finds no row.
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
     * connection must use the owner role and be in a transaction, which is safe to retry. Throws IllegalStateException
     * unless the schema has the dump's {@linkplain #schemaVersion version}.
     */
    public void load(Connection connection) throws SQLException {
        try (ZipInputStream zip = new ZipInputStream(EncryptedFile.read(file, masterKey))) {
            requireVersion(connection, readVersion(zip));
            List<String> tables = DirectoryTables.dumped(connection);
            TimeLimit.removeStatementTimeout(connection);
            Sql.run(connection, UNPROTECT_AUDIT);
            Sql.run(connection, Stream.concat(tables.stream(), DirectoryTables.emptiedByLoad(connection).stream())
                    .map(DirectoryTables::qualified).collect(joining(", ", "TRUNCATE ", "")));
            Sql.run(connection, PROTECT_AUDIT);
            Sql.run(connection, MARK_LOADING);
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                copy(connection).copyIn("COPY " + qualified(entry.getName()) + " FROM STDIN", zip);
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
        zip.write(Integer.toString(version(connection)).getBytes(US_ASCII));
        for (String table : DirectoryTables.dumped(connection)) {
            zip.putNextEntry(new ZipEntry(table));
            copy(connection).copyOut("COPY " + qualified(table) + " TO STDOUT", zip);
        }
        zip.finish();
    }

    private static int readVersion(ZipInputStream zip) throws IOException {
        zip.getNextEntry();
        return Integer.parseInt(new String(zip.readNBytes(MAX_VERSION_BYTES), US_ASCII));
    }

    private static void requireVersion(Connection connection, int dumped) throws SQLException {
        int present = version(connection);
        if (dumped != present) {
            throw new IllegalStateException("The dump has schema version " + dumped + ", but the database has "
                    + present + (dumped > present ? ". Use the build that wrote the dump, or a later one."
                    : ". Restore it into an empty database, or run DROP SCHEMA directory CASCADE first."));
        }
    }

    private static int version(Connection connection) throws SQLException {
        return Sql.first(connection, VERSION, row -> row.getInt(1)).orElseThrow();
    }

    private static CopyManager copy(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getCopyAPI();
    }
}
