package apidrive.directory.features.search;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import apidrive.common.sql.Sql;

/** A piece of SQL, with the values that are bound to its question marks. */
record Fragment(String sql, List<Object> values) {
    /** Takes one argument for each question mark. A fragment is inserted in its place; any other value is bound. */
    static Fragment of(String template, Object... arguments) {
        String[] texts = template.split("\\?", -1);
        StringBuilder sql = new StringBuilder(texts[0]);
        List<Object> values = new ArrayList<>();
        for (int i = 1; i < texts.length; i++) {
            Fragment argument = arguments[i - 1] instanceof Fragment fragment ? fragment
                    : new Fragment("?", List.of(arguments[i - 1]));
            sql.append(argument.sql).append(texts[i]);
            values.addAll(argument.values);
        }
        return new Fragment(sql.toString(), values);
    }

    /** Joins conditions, none of which has a bare OR, with AND. */
    static Fragment all(Stream<Fragment> conditions) {
        return conditions.reduce((left, right) -> of("? AND ?", left, right)).orElse(of("true"));
    }

    /** Runs the fragment as a query, which PostgreSQL plans for these values. */
    <T> List<T> rows(Connection connection, Sql.Reader<T> reader) throws SQLException {
        List<T> rows = new ArrayList<>();
        Sql.eachWithoutCaching(connection, sql, row -> rows.add(reader.read(row)), values.toArray());
        return rows;
    }
}
