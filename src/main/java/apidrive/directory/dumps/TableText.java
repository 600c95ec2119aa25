package apidrive.directory.dumps;

import static apidrive.directory.dumps.DirectoryTables.qualified;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import com.google.common.primitives.Bytes;
import org.postgresql.PGConnection;
import org.postgresql.copy.PGCopyInputStream;

/** A table in a dump: a line with the names of its columns, separated by tabs, and its rows as COPY writes text. */
final class TableText {
    /** Makes the text of values independent of the server's settings, until the transaction ends. */
    static final String SETTINGS = "SET LOCAL bytea_output = hex; SET LOCAL IntervalStyle = postgres; "
            + "SET LOCAL TimeZone = 'UTC'";

    /** Triggers keep the rows of a statement in memory or in temporary files, so no COPY is much larger. */
    static final int BATCH_BYTES = 4 << 20;

    private static final String COLUMNS = """
            SELECT attname FROM pg_attribute
             WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum""";

    private TableText() {
    }

    /** Writes the table, and passes its rows to {@code fingerprint}. */
    static void write(Connection connection, String table, OutputStream out, Fingerprint fingerprint)
            throws SQLException, IOException {
        List<String> columns = Sql.rows(connection, COLUMNS, row -> row.getString(1), qualified(table));
        String header = String.join("\t", columns);
        out.write((header + "\n").getBytes(UTF_8));
        Consumer<byte[]> hash = fingerprint.beginTable(table, columns);
        try (PGCopyInputStream rows =
                new PGCopyInputStream(connection.unwrap(PGConnection.class), copy(table, header) + " TO STDOUT")) {
            for (byte[] row = rows.readFromCopy(); row != null; row = rows.readFromCopy()) {
                out.write(row);
                hash.accept(row);
            }
        }
    }

    /** Loads the rows of {@code in} into the empty table. If they are many, it builds the indexes afterwards. */
    static void load(Connection connection, String table, InputStream in) throws SQLException, IOException {
        String copy = copy(table, new String(restOfLine(in), UTF_8).stripTrailing()) + " FROM STDIN";
        byte[] batch = nextBatch(in);
        SetAside indexes = batch.length < BATCH_BYTES ? SetAside.NOTHING : SetAside.indexes(connection, table);
        for (; batch.length > 0; batch = nextBatch(in)) {
            connection.unwrap(PGConnection.class).getCopyAPI().copyIn(copy, new ByteArrayInputStream(batch));
        }
        indexes.putBack(connection);
    }

    private static byte[] nextBatch(InputStream in) throws IOException {
        return Bytes.concat(in.readNBytes(BATCH_BYTES), restOfLine(in));
    }

    /** Returns the bytes up to and including the next line feed. */
    private static byte[] restOfLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n') {
                break;
            }
        }
        return line.toByteArray();
    }

    private static String copy(String table, String header) {
        return Stream.of(header.split("\t")).map(DirectoryTables::quoted)
                .collect(joining(", ", "COPY " + qualified(table) + " (", ")"));
    }
}
