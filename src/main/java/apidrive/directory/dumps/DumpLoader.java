package apidrive.directory.dumps;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;

/** A {@link Dump} that is verified and open, to be loaded once. */
final class DumpLoader implements AutoCloseable {
    private static final int MAX_VERSION_BYTES = 9;
    private static final String UNPROTECT_AUDIT = "ALTER TABLE directory.audit DISABLE TRIGGER audit_is_append_only";
    private static final String PROTECT_AUDIT = "ALTER TABLE directory.audit ENABLE TRIGGER audit_is_append_only";
    /** Loading a version is no write, and must not give it the default retention of its bucket. */
    private static final String MARK_LOADING = "SET LOCAL apidrive.loading_dump = on";
    private static final String STOP_NOTING = "ALTER TABLE directory.entry DISABLE TRIGGER note_change";
    /** Does at once what the trigger does for each row. Jobs then rebuild the totals and the search. */
    private static final String NOTE_ALL = """
            INSERT INTO directory.changed_entry (space, entry) SELECT space, entry FROM directory.entry;
            ALTER TABLE directory.entry ENABLE TRIGGER note_change""";
    private static final String MARK_BEHIND = "UPDATE directory.identity SET is_behind = true";

    private final ZipInputStream zip;
    private final int schemaVersion;

    /** {@code archive} is the decrypted content of a dump. */
    DumpLoader(InputStream archive) throws IOException {
        this.zip = new ZipInputStream(archive);
        zip.getNextEntry();
        this.schemaVersion = Integer.parseInt(new String(zip.readNBytes(MAX_VERSION_BYTES), US_ASCII));
    }

    /** The number of the last migration that the dumped directory had. */
    int schemaVersion() {
        return schemaVersion;
    }

    /**
     * Replaces all rows of the directory with those of the dump; throws if they violate a constraint. The connection
     * must use the owner role and be in a transaction, and the schema must have the dump's version.
     */
    void load(Connection connection) throws SQLException {
        TimeLimit.removeStatementTimeout(connection);
        Sql.run(connection, UNPROTECT_AUDIT);
        Sql.run(connection, "TRUNCATE " + DirectoryTables.qualified(DirectoryTables.emptiedByLoad(connection)));
        Sql.run(connection, PROTECT_AUDIT);
        Sql.run(connection, MARK_LOADING);
        Sql.run(connection, STOP_NOTING);
        SetAside foreignKeys = SetAside.foreignKeys(connection);
        loadTables(connection);
        foreignKeys.putBack(connection);
        Sql.run(connection, NOTE_ALL);
        Sql.run(connection, MARK_BEHIND);
    }

    @Override
    public void close() {
        try {
            zip.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void loadTables(Connection connection) throws SQLException {
        try {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (DirectoryTables.isDumped(entry.getName())) {  // an older node dumps a newer build's caches too
                    TableText.load(connection, entry.getName(), zip);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
