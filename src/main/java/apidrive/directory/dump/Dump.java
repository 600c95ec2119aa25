package apidrive.directory.dump;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

import apidrive.common.sql.Sql;
import apidrive.directory.store.PieceDeletions;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/**
 * Writes the directory of a node, and the identity of the node, to a ZIP file, and reads them back. Each entry is a
 * table in the text format of COPY. The identity is needed to release the pins of the files.
 */
public final class Dump {
    private static final List<String> TABLES = List.of("identity", "account", "membership", "application",
            "credential", "space", "account_key", "space_key",
            "entry", "content", "version", "right", "share", "trash", "deleted_key", "change", "object_pin",
            "dtfc_tombstone", "dtfc_name", "pending_release", "tag", "entry_tag", "hifadhi_instance",
            "dead_properties", "multipart_upload", "part", "store", "storage_policy", "piece_set", "piece",
            "piece_deletion");
    private static final String NODE = "node";
    private static final String VERSION = "flyway";
    private static final String COPY_NODE = "COPY (SELECT id, key, epoch, sequence FROM apidrive.node) TO STDOUT";
    private static final String COPY_VERSION =
            "COPY (SELECT max(version) FROM directory.flyway_schema_history WHERE success) TO STDOUT";
    /** All tables are dumped from one snapshot. */
    private static final String SNAPSHOT = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ, READ ONLY";
    /** Copying a large table can exceed the usual statement timeout. */
    private static final String NO_LIMIT = "SET LOCAL statement_timeout = 0";
    /**
     * Raises the epoch and sequence above any that the lost node may have sent, so that peers prefer the new node's
     * announcements.
     */
    private static final String SET_NODE = """
            UPDATE apidrive.node SET id = ?::uuid, key = ?::bytea,
                epoch = ?::integer + 1, sequence = ?::bigint + 1000000""";
    /** Clients may still know the ids of entries that were created after the dump. New entries must not get them. */
    private static final long SKIPPED_ENTRIES = 1_000_000_000;
    private static final String SET_SEQUENCE = """
            SELECT setval(pg_get_serial_sequence('directory.%1$s', '%2$s'),
                          (SELECT COALESCE(max(%2$s), 0) + ? FROM directory.%1$s))""";

    private Dump() {
    }

    /** Writes a snapshot of the tables. The connection must be at the start of a transaction. */
    static void write(Connection connection, OutputStream out) throws SQLException, IOException {
        Sql.run(connection, SNAPSHOT);
        Sql.run(connection, NO_LIMIT);
        CopyManager copyManager = connection.unwrap(PGConnection.class).getCopyAPI();
        ZipOutputStream zip = new ZipOutputStream(out);
        write(copyManager, COPY_VERSION, VERSION, zip);
        write(copyManager, COPY_NODE, NODE, zip);
        for (String table : TABLES) {
            write(copyManager, "COPY directory." + table + " TO STDOUT", table, zip);
        }
        zip.finish();
    }

    private static void write(CopyManager copyManager, String copy, String name, ZipOutputStream zip)
            throws SQLException, IOException {
        zip.putNextEntry(new ZipEntry(name));
        copyManager.copyOut(copy, zip);
        zip.closeEntry();
    }

    /**
     * Replaces the tables with those of a dump, and gives this node the identity of the node that wrote the dump. The
     * connection must use the owner role and be in a transaction. Throws IllegalStateException if the dump has a
     * different schema version.
     */
    public static void read(Connection connection, InputStream in) throws SQLException, IOException {
        Sql.run(connection, NO_LIMIT);
        Sql.run(connection, "TRUNCATE directory.session, directory.lock, "
                + TABLES.stream().map("directory."::concat).collect(Collectors.joining(", ")));
        CopyManager copyManager = connection.unwrap(PGConnection.class).getCopyAPI();
        ZipInputStream zip = new ZipInputStream(in);
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            switch (entry.getName()) {
                case VERSION -> requireVersion(connection, text(zip));
                case NODE -> Sql.run(connection, SET_NODE, (Object[]) text(zip).replace("\\\\", "\\").split("\t"));
                default -> copyManager.copyIn("COPY directory." + table(entry.getName()) + " FROM STDIN", zip);
            }
        }
        PieceDeletions.postponeRestored(connection);
        Sql.rows(connection, SET_SEQUENCE.formatted("space", "space"), row -> row.getLong(1), 1);
        Sql.rows(connection, SET_SEQUENCE.formatted("entry", "entry"), row -> row.getLong(1), SKIPPED_ENTRIES);
        Sql.rows(connection, SET_SEQUENCE.formatted("change", "number"), row -> row.getLong(1), 1);
    }

    private static String table(String name) {
        if (!TABLES.contains(name)) {
            throw new IllegalStateException("The dump has a table that this build does not know. Use the build that "
                    + "wrote it.");
        }
        return name;
    }

    private static void requireVersion(Connection connection, String version) throws SQLException {
        String own = Sql.first(connection, "SELECT max(version) FROM directory.flyway_schema_history WHERE success",
                row -> row.getString(1)).orElseThrow();
        if (!own.equals(version)) {
            throw new IllegalStateException("The dump has schema version " + version + ", but this build has " + own
                    + ". Use the build that wrote it, and update afterwards.");
        }
    }

    private static String text(InputStream in) throws IOException {
        return new String(in.readAllBytes(), StandardCharsets.UTF_8).strip();
    }
}
