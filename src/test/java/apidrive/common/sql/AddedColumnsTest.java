package apidrive.common.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/**
 * This build must keep working when a later one adds columns. A star can prevent that: in a UNION or an INSERT, or
 * before a column that is read by its position. The test covers SQL functions, and constants with a whole statement.
 */
class AddedColumnsTest {
    private static final Path SOURCES = Path.of("src/main/java");
    private static final Pattern STAR = Pattern.compile("[ .]\\*");
    private static final Pattern STATEMENT = Pattern.compile("\\s*\\(?(SELECT|WITH|INSERT|UPDATE|DELETE)\\s");
    private static final String ADD_COLUMNS = """
            SELECT format('ALTER TABLE %s ADD later_%s point', oid::regclass, oid) FROM pg_class
             WHERE relnamespace::regnamespace::text IN ('apidrive', 'directory') AND relkind IN ('r', 'p')
               AND NOT relispartition""";
    private static final String FUNCTIONS = """
            SELECT pg_get_functiondef(oid) FROM pg_proc
             WHERE pronamespace::regnamespace::text IN ('apidrive', 'directory') AND prokind = 'f'""";

    @Test
    void statements_stay_valid_and_their_columns_keep_their_positions() throws Exception {
        Map<String, String> statements = statementsWithStars();
        try (TestDatabase database = TestDatabase.migrated()) {
            Map<String, String> before = resultColumns(database, statements);

            database.execute(String.join(";", database.texts(ADD_COLUMNS)));

            Map<String, String> after = resultColumns(database, statements);
            assertThat(before.keySet()).hasSizeGreaterThan(50)
                    .filteredOn(name -> !after.containsKey(name) || !after.get(name).startsWith(before.get(name)))
                    .isEmpty();
            database.execute(String.join(";", database.texts(FUNCTIONS)));
        }
    }

    /** Returns the names of the columns for each statement that PostgreSQL can parse. */
    private static Map<String, String> resultColumns(TestDatabase database, Map<String, String> statements)
            throws SQLException {
        Map<String, String> columns = new TreeMap<>();
        try (Connection connection = database.owner().getConnection()) {
            statements.forEach((name, sql) -> describe(connection, sql).ifPresent(names -> columns.put(name, names)));
        }
        return columns;
    }

    private static Optional<String> describe(Connection connection, String sql) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            ResultSetMetaData result = statement.getMetaData();
            StringBuilder names = new StringBuilder();
            for (int column = 1; result != null && column <= result.getColumnCount(); column++) {
                names.append(result.getColumnLabel(column)).append(' ');
            }
            return Optional.of(names.toString());
        } catch (SQLException invalid) {
            return Optional.empty();
        }
    }

    private static Map<String, String> statementsWithStars() throws IOException, ReflectiveOperationException {
        Map<String, String> statements = new TreeMap<>();
        for (Class<?> type : classesWithSql()) {
            for (Field field : type.getDeclaredFields()) {
                field.setAccessible(true);
                if (Modifier.isStatic(field.getModifiers()) && field.get(null) instanceof String sql
                        && STATEMENT.matcher(sql).lookingAt() && STAR.matcher(sql).find()) {
                    statements.put(type.getName() + "." + field.getName(), sql);
                }
            }
        }
        return statements;
    }

    private static List<Class<?>> classesWithSql() throws IOException, ClassNotFoundException {
        List<Class<?>> classes = new ArrayList<>();
        try (Stream<Path> all = Files.walk(SOURCES)) {
            for (Path file : all.filter(path -> path.getFileName().toString().matches("\\w+\\.java")).toList()) {
                if (Files.readString(file).contains("SELECT")) {
                    String name = SOURCES.relativize(file).toString().replace(".java", "");
                    classes.add(Class.forName(name.replace(File.separatorChar, '.')));
                }
            }
        }
        return classes;
    }
}
