package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

import apidrive.common.sql.Schema;
import apidrive.common.sql.Sql;
import apidrive.common.sql.WriteCounter;
import apidrive.common.wire.Digest;

/** Finds out whether the dumped tables have changed, without triggers that would slow down every write. */
final class Changes {
    /** Columns that reading, checking and folding update. They are dumped, but are no reason for a dump. */
    private static final List<String> IGNORED =
            List.of("used_at", "verified_at", "checked_at", "healthy_at", "position", "files");
    private static final String COLUMNS = """
            SELECT string_agg(quote_ident(attname), ', ' ORDER BY attnum) FROM pg_attribute
             WHERE attrelid = ?::regclass AND attnum > 0 AND NOT attisdropped AND attname <> ALL (?)""";
    /** The node adds them up. For a large table, sum() would send nothing until the socket has timed out. */
    private static final String HASHES = "SELECT hashtextextended(ROW(%s)::text, 0) FROM %s";

    private Changes() {
    }

    /** Returns the {@link WriteCounter} of the dumped tables. It also changes for an ignored column. */
    static String writeCounter(Connection connection) throws SQLException {
        return WriteCounter.of(connection, Schema.DIRECTORY, DirectoryTables.dumped(connection));
    }

    /** Returns a hash of all rows. The connection must be in a snapshot. */
    static String fingerprint(Connection connection) throws SQLException {
        StringBuilder hashes = new StringBuilder();
        for (String name : DirectoryTables.dumped(connection)) {
            String table = DirectoryTables.qualified(name);
            String columns = Sql.first(connection, COLUMNS, row -> row.getString(1), table,
                    IGNORED.toArray(String[]::new)).orElseThrow();
            LongAdder sum = new LongAdder();  // does not depend on the order of the rows
            Sql.eachInBatches(connection, HASHES.formatted(columns, table), row -> sum.add(row.getLong(1)));
            hashes.append(sum).append(' ');
        }
        return Digest.ofText(hashes.toString()).toString();
    }
}
