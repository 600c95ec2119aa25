package apidrive.common.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Migration of the schema, and the privileges of the node's role. */
class SchemaTest {
    private TestDatabase database = TestDatabase.migrated();

    @AfterEach
    void close() {
        database.close();
    }

    @Test
    void every_table_view_and_column_has_a_comment() {
        assertThat(database.texts("""
                SELECT format('%s %s', pg_class.oid::regclass, attname)
                  FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid AND attnum > 0 AND NOT attisdropped
                 WHERE relnamespace::regnamespace::text ~ '^(apidrive|directory)' AND relkind IN ('r', 'p', 'v')
                   AND NOT relispartition
                   AND (col_description(attrelid, attnum) IS NULL
                        OR obj_description(attrelid, 'pg_class') IS NULL)"""))
                   .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"directory", "apidrive"})
    void the_documentation_states_a_limit_for_every_table(String schema) throws IOException {
        String table = Files.readString(Path.of("src/site/markdown/reference/tables.md"))
                .split("Tables in the schema `" + schema + "`")[1].split("\n\n")[0];

        assertThat(database.texts("SELECT relname FROM pg_class WHERE relkind IN ('r', 'p') AND NOT relispartition "
                + "AND relnamespace = '" + schema + "'::regnamespace")).isNotEmpty()
                .filteredOn(name -> !table.contains("`" + name + "`")).as("undocumented tables").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "CREATE TABLE apidrive.mine (id integer)",
        "CREATE TABLE public.mine (id integer)",
        "CREATE SCHEMA mine",
        "DROP TABLE apidrive.chunk",
        "DROP SCHEMA apidrive CASCADE",
        "TRUNCATE apidrive.chunk",
        "TRUNCATE apidrive.chunk_data",
        "ALTER TABLE apidrive.chunk ADD COLUMN mine integer",
        "ALTER TABLE apidrive.chunk_data SET UNLOGGED",
        "CREATE INDEX ON apidrive.chunk (size)",
        "UPDATE apidrive.chunk_data SET data = ''",
        "DELETE FROM apidrive.slot_shard",
        "TRUNCATE apidrive.heal",
        "DROP TABLE apidrive.block_list",
        "DELETE FROM apidrive.expiry_partition",
        "DELETE FROM apidrive.table_part",
        "UPDATE apidrive.node SET id = gen_random_uuid()",
        "UPDATE apidrive.node SET key = NULL",
        "DELETE FROM apidrive.flyway_schema_history",
        "SELECT rolpassword FROM pg_authid",
        "CREATE ROLE mine",
        "SET ROLE test_owner",
        "COPY apidrive.chunk TO PROGRAM 'cat'"})
    void the_runner_is_denied_privileged_statements(String sql) {
        assertThatThrownBy(() -> run(sql)).isInstanceOfSatisfying(SqlFailure.class,
                failure -> assertThat(failure.is("42501")).as("%s: %s", sql, failure.getMessage()).isTrue());
    }

    @Test
    void the_runner_can_create_and_drop_only_expiry_partitions() {
        long expiryPartition =
                database.number("SELECT COALESCE(max(expiry_partition), 0) FROM apidrive.expiry_partition");
        run("SELECT apidrive.create_expiry_partition('2030-01-01Z', '2030-01-02Z')");
        long opened = database.number("SELECT max(expiry_partition) FROM apidrive.expiry_partition");
        assertThat(opened).isGreaterThan(expiryPartition);
        run("INSERT INTO apidrive.chunk_data_" + opened + " VALUES (gen_random_uuid(), " + opened + ", 'x')");
        run("SELECT apidrive.drop_expiry_partition(" + opened + ")");

        assertThat(database.number("SELECT count(*) FROM apidrive.expiry_partition WHERE expiry_partition = "
                + opened)).isZero();
        assertThatThrownBy(() -> run("DROP TABLE apidrive.chunk_data")).isInstanceOf(SqlFailure.class);
    }

    @ParameterizedTest
    @CsvSource({"apidrive.heal, attempts", "apidrive.block_list, version", "apidrive.object, file_name",
        "apidrive.pin, chunk", "apidrive.unreachable_owner, since", "apidrive.deferred_delete, expiry_partition",
        "directory.object_pin, ends_at", "directory.upload, expires_at", "directory.pending_release, due_at",
        "directory.unknown_pin, since", "directory.dtfc_tombstone, status", "directory.dtfc_name, sha512"})
    void the_runner_can_read_and_write_its_tables(String table, String column) {
        run("SELECT * FROM " + table);
        run("INSERT INTO " + table + " OVERRIDING SYSTEM VALUE SELECT * FROM " + table);
        run("UPDATE " + table + " SET " + column + " = " + column);
        run("DELETE FROM " + table);
    }

    @ParameterizedTest
    @EnumSource(Schema.class)
    void each_schema_stands_alone_in_a_database(Schema schema) {
        useEmpty();

        Migrations.of(schema).migrate(database.owner(), database.runner());

        assertThat(database.number("SELECT count(*) FROM pg_namespace WHERE nspname IN ('apidrive', 'directory')"))
                .isOne();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 9, -1})
    void refuses_copy_counts_outside_one_to_eight(int copies) {
        assertThatThrownBy(() -> run("""
                INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest, copies)
                VALUES (gen_random_uuid(), now(), now(), 1, 1, sha256('x'), %d)""".formatted(copies)))
                .isInstanceOfSatisfying(SqlFailure.class, failure -> assertThat(failure.is("23514")).isTrue());
    }

    @Test
    void a_chunk_has_three_copies_by_default() {
        run("""
                INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest)
                VALUES (gen_random_uuid(), now(), now(), 1, 1, sha256('x'))""");

        assertThat(database.number("SELECT copies FROM apidrive.chunk")).isEqualTo(3);
    }

    @Test
    void a_partition_that_a_chunk_still_needs_is_not_dropped() {
        run("SELECT apidrive.create_expiry_partition('2030-01-01Z', '2030-01-02Z')");
        database.execute("""
                INSERT INTO apidrive.chunk (id, stored_at, leased_until, expiry_partition, size, digest)
                SELECT gen_random_uuid(), now(), now(), max(expiry_partition), 1, sha256('x')
                FROM apidrive.expiry_partition""");
        run("SELECT apidrive.drop_expiry_partition((SELECT max(expiry_partition) FROM apidrive.expiry_partition))");

        assertThat(database.number(
                "SELECT count(*) FROM apidrive.expiry_partition WHERE ends_at = '2030-01-02Z'")).isOne();
    }

    @Test
    void nodes_that_migrate_one_database_at_once_take_turns() throws Exception {
        useEmpty();
        ExecutorService nodes = Executors.newFixedThreadPool(4);
        CountDownLatch start = new CountDownLatch(1);
        List<Future<?>> migrations = java.util.stream.IntStream.range(0, 4).<Future<?>>mapToObj(
                _ -> nodes.submit(() -> {
                    start.await();
                    Migrations.of(Schema.NODE).migrate(database.owner(), database.runner());
                    return null;
                })).toList();
        start.countDown();
        for (Future<?> migration : migrations) {
            migration.get();
        }
        nodes.shutdown();

        assertThat(database.number(
                "SELECT count(*) FROM apidrive.flyway_schema_history WHERE type = 'SQL_BASELINE'")).isOne();
        assertThat(database.number("SELECT count(*) FROM apidrive.node")).isOne();
    }

    @Test
    void on_a_migrated_database_the_runner_alone_is_enough() {
        Migrations.of(Schema.NODE).migrate(database.runner(), database.runner());
        run("SELECT count(*) FROM apidrive.chunk");
    }

    @Test
    void explains_that_the_runner_cannot_migrate_an_empty_database() {
        useEmpty();

        assertThatThrownBy(() -> Migrations.of(Schema.NODE).migrate(database.runner(), database.runner()))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("APIDRIVE_JDBC_OWNER", "may create tables")
                .hasNoCause();  // refused before Flyway, which would try for nine seconds
        assertThat(database.number("SELECT count(*) FROM pg_namespace WHERE nspname = 'apidrive'")).isZero();
    }

    private void useEmpty() {
        database.close();
        database = TestDatabase.empty();
    }

    private void run(String sql) {
        new Database(database.runner()).autocommit(connection -> {
            try (var statement = connection.createStatement()) {
                return statement.execute(sql);
            } catch (SQLException e) {
                throw new SqlFailure(e);
            }
        });
    }
}
