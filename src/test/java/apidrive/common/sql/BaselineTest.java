package apidrive.common.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

/** A new drive and an upgraded one have the same schemas, down to the names that later migrations rely on. */
class BaselineTest {
    private static final int FIRST_RELEASE = 1;
    private static final String BASELINES = """
            SELECT count(*) FROM (TABLE apidrive.flyway_schema_history UNION ALL TABLE directory.flyway_schema_history)
                AS history WHERE type = 'SQL_BASELINE'""";
    /** Leaves out the names of NOT NULL constraints, which only PostgreSQL 18 has, and the layout of functions. */
    private static final String DEFINITIONS = """
            WITH own AS (SELECT * FROM pg_namespace WHERE nspname ~ '^(apidrive|directory)'),
                 relation AS (SELECT pg_class.*, pg_class.oid::regclass AS name
                                FROM pg_class JOIN own ON own.oid = relnamespace)
            SELECT (nspname, nspacl, obj_description(oid, 'pg_namespace'))::text FROM own
             UNION ALL
            SELECT (name, relkind, relpersistence, relreplident, reloptions, relacl, obj_description(oid, 'pg_class'),
                    (SELECT reloptions FROM pg_class WHERE oid = relation.reltoastrelid), pg_get_partkeydef(oid),
                    pg_get_expr(relpartbound, oid), pg_get_indexdef(oid), pg_get_viewdef(oid))::text
              FROM relation
             UNION ALL
            SELECT (name, rank() OVER (PARTITION BY name ORDER BY attnum), attname, format_type(atttypid, atttypmod),
                    attcollation::regcollation, attnotnull, attidentity, attgenerated, pg_get_expr(adbin, adrelid),
                    attstorage, attstattarget, attacl, col_description(attrelid, attnum))::text
              FROM relation JOIN pg_attribute ON attrelid = relation.oid AND attnum > 0 AND NOT attisdropped
              LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
             WHERE relkind NOT IN ('i', 'I')
             UNION ALL
            SELECT (name, conname, pg_get_constraintdef(pg_constraint.oid))::text
              FROM relation JOIN pg_constraint ON conrelid = relation.oid AND contype <> 'n'
             UNION ALL
            SELECT (pg_get_triggerdef(pg_trigger.oid), tgenabled)::text
              FROM relation JOIN pg_trigger ON tgrelid = relation.oid AND NOT tgisinternal
             UNION ALL
            SELECT (pg_proc.oid::regprocedure, proacl, obj_description(pg_proc.oid, 'pg_proc'),
                    CASE prokind WHEN 'a' THEN (SELECT pg_aggregate.*::text FROM pg_aggregate
                                                 WHERE aggfnoid = pg_proc.oid)
                                 ELSE regexp_replace(pg_get_functiondef(pg_proc.oid), '\\s+', ' ', 'g') END)::text
              FROM pg_proc JOIN own ON own.oid = pronamespace
             UNION ALL
            SELECT (pg_type.oid::regtype, typtype)::text FROM pg_type JOIN own ON own.oid = typnamespace
             UNION ALL
            SELECT pg_sequences.*::text FROM pg_sequences JOIN own ON nspname = schemaname""";
    private static final String TABLES = """
            SELECT schemaname || '.' || tablename FROM pg_tables
             WHERE schemaname IN ('apidrive', 'directory') AND tablename <> 'flyway_schema_history'""";
    private static final String RANDOM_ID = "\\w{8}-\\w{4}-4\\w{3}-\\w{4}-\\w{12}";
    private static final String PRESENT_TIME = "2\\d{3}-\\d\\d-\\d\\d [\\d:.+-]+";

    @Test
    void the_baseline_equals_the_first_release_with_all_migrations() {
        try (TestDatabase created = TestDatabase.migrated(); TestDatabase upgraded = TestDatabase.empty()) {
            for (Schema schema : Schema.values()) {
                Migrations migrations = Migrations.of(schema);
                new Database(upgraded.owner()).run(connection -> migrations.applyUpTo(connection, FIRST_RELEASE));
                migrations.migrate(upgraded.owner(), upgraded.runner());
            }

            assertThat(created.number(BASELINES)).isEqualTo(Schema.values().length);
            assertThat(upgraded.number(BASELINES)).isZero();
            assertSameLines(created.texts(DEFINITIONS), upgraded.texts(DEFINITIONS));
            assertSameLines(rows(created), rows(upgraded));
        }
    }

    private static List<String> rows(TestDatabase database) {
        return database.texts(TABLES).stream().flatMap(table -> database
                .texts("SELECT seeded::text FROM " + table + " AS seeded").stream()
                .map(row -> table + row.replaceAll(RANDOM_ID, "id").replaceAll(PRESENT_TIME, "now"))).toList();
    }

    /** Reports only the lines that differ, because there are thousands. */
    private static void assertSameLines(List<String> created, List<String> upgraded) {
        assertThat(without(created, upgraded)).containsExactlyElementsOf(without(upgraded, created));
    }

    private static List<String> without(List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        return rest;
    }
}
