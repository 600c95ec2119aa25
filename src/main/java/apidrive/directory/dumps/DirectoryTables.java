package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import apidrive.common.sql.Sql;

/** Finds the tables of the directory in PostgreSQL's catalog, so that a dump cannot miss a new one. */
final class DirectoryTables {
    /** Caches, and tables whose rows lose their meaning when the directory goes back in time. No dump has them. */
    private static final Set<String> SHORT_LIVED = Set.of("copy_report", "weak_pin", "full_node",
            "heartbeat", "session", "sign_in_failure", "lock",
            "join_token", "unknown_pin", "deletion_pause", "dump_status", "revived_pin",
            "thumbnail", "moved_entry", "backup_status", "file_restore", "alert_queue", "alert_file");
    /** Tables that belong to the database, whichever dump is loaded into it. */
    private static final Set<String> UNTOUCHED = Set.of("flyway_schema_history", "job_lock", "running_time",
            "data_fingerprint", "guarded_clock");
    /** Tables that are filled from the others when a dump is loaded, or by a job afterwards. No dump has them. */
    private static final Set<String> DERIVED = Set.of("ledger", "ledger_difference", "leased_chunks", "changed_entry",
            "total", "search_name", "text_space", "text_queue", "text_file", "ledger_detail", "space_history",
            "changed_space");

    private static final String TABLES = """
            SELECT relname, ARRAY(SELECT parent.relname::text
                                    FROM pg_constraint JOIN pg_class AS parent ON parent.oid = confrelid
                                   WHERE conrelid = child.oid AND confrelid <> child.oid)
              FROM pg_class AS child
             WHERE relnamespace = 'directory'::regnamespace AND relkind = 'r'""";

    private DirectoryTables() {
    }

    /** Returns the names of the tables in a dump, each after the tables that its foreign keys refer to. */
    static List<String> dumped(Connection connection) throws SQLException {
        Map<String, List<String>> left = parentsByTable(connection);
        left.keySet().removeIf(table -> !isDumped(table));
        List<String> ordered = new ArrayList<>();
        while (!left.isEmpty()) {
            String next = left.keySet().stream().filter(table -> ordered.containsAll(left.get(table))).findFirst()
                    .orElseThrow(() -> new IllegalStateException("The foreign keys of these tables form a cycle, or "
                            + "refer to a table that is not dumped: " + left.keySet()));
            left.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    static boolean isDumped(String table) {
        return !SHORT_LIVED.contains(table) && !UNTOUCHED.contains(table) && !DERIVED.contains(table);
    }

    /** Returns the names of the tables that a restore or an adoption empties. */
    static List<String> shortLived(Connection connection) throws SQLException {
        return parentsByTable(connection).keySet().stream().filter(SHORT_LIVED::contains).toList();
    }

    /** Returns the names of the tables that loading a dump empties. */
    static List<String> emptiedByLoad(Connection connection) throws SQLException {
        return parentsByTable(connection).keySet().stream().filter(table -> !UNTOUCHED.contains(table)).toList();
    }

    /** Returns the name as a statement needs it. */
    static String qualified(String table) {
        return "directory." + quoted(table);
    }

    /** Returns the names as a statement needs them, separated by commas. */
    static String qualified(List<String> tables) {
        return tables.stream().map(DirectoryTables::qualified).collect(Collectors.joining(", "));
    }

    static String quoted(String identifier) {
        return "\"" + identifier.replace("\"", "\"\"") + "\"";
    }

    private static Map<String, List<String>> parentsByTable(Connection connection) throws SQLException {
        Map<String, List<String>> parents = new TreeMap<>();
        Sql.each(connection, TABLES, row -> parents.put(row.getString(1),
                List.of((String[]) row.getArray(2).getArray())));
        return parents;
    }
}
