package apidrive.directory.dumps;

import static apidrive.directory.dumps.DirectoryTables.qualified;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;
import org.postgresql.PGConnection;

/** A table in a dump: a line with the names of its columns, separated by tabs, and its rows as COPY writes text. */
final class TableText {
    /** Makes the text of values independent of the server's settings, until the transaction ends. */
    static final String SETTINGS = "SET LOCAL bytea_output = hex; SET LOCAL IntervalStyle = postgres; "
            + "SET LOCAL TimeZone = 'UTC'";

    private static final String COLUMNS = """
            SELECT attname FROM pg_attribute
             WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped AND attgenerated = '' ORDER BY attnum""";

    private TableText() {
    }

    static void write(Connection connection, String table, OutputStream out) throws SQLException, IOException {
        String header = String.join("\t", Sql.rows(connection, COLUMNS, row -> row.getString(1), qualified(table)));
        out.write((header + "\n").getBytes(UTF_8));
        connection.unwrap(PGConnection.class).getCopyAPI().copyOut(copy(table, header) + " TO STDOUT", out);
    }

    /** Adds the rows of {@code in} to the table. */
    static void load(Connection connection, String table, InputStream in) throws SQLException, IOException {
        ByteArrayOutputStream header = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0 && next != '\n'; next = in.read()) {
            header.write(next);
        }
        connection.unwrap(PGConnection.class).getCopyAPI()
                .copyIn(copy(table, header.toString(UTF_8)) + " FROM STDIN", in);
    }

    private static String copy(String table, String header) {
        return Stream.of(header.split("\t")).map(DirectoryTables::quoted)
                .collect(joining(", ", "COPY " + qualified(table) + " (", ")"));
    }
}
