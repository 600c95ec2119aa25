package apidrive.common.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    private static final String INSERT = "INSERT INTO note VALUES (1)";
    private static final String SELECT = "SELECT FROM note";
    private static final String BACKEND = "SELECT pg_backend_pid()";
    private static TestDatabase server;

    private final AtomicInteger writes = new AtomicInteger();
    private final Database database =
            new Database(server.runner()).withListener(hasWritten -> writes.addAndGet(hasWritten ? 1 : 0));

    @BeforeAll
    static void create() {
        server = TestDatabase.empty();
        server.execute("CREATE TABLE note AS SELECT 1 AS number; GRANT ALL ON note TO PUBLIC");
    }

    @AfterAll
    static void drop() {
        server.close();
    }

    @Test
    void reports_each_committed_write_once() {
        database.update(INSERT);
        database.first(INSERT + " RETURNING number", _ -> true);
        database.run(connection -> {
            Sql.run(connection, INSERT);
            Sql.run(connection, SELECT);
        });

        assertThat(writes).hasValue(3);
    }

    @Test
    void work_beyond_its_time_limit_is_rolled_back() {
        assertThatThrownBy(() -> database.run(connection -> TimeLimit.run(connection, Duration.ofMillis(50), _ -> {
            Sql.run(connection, "INSERT INTO note SELECT 25 FROM pg_sleep(0.06)");
            return Sql.run(connection, SELECT);
        }))).matches(thrown -> thrown instanceof SqlFailure failure && failure.is(SqlFailure.QUERY_CANCELED));

        assertThat(database.rows(SELECT + " WHERE number = 25", _ -> true)).isEmpty();
    }

    @Test
    void a_statement_without_caching_leaves_no_plan_in_the_server() {
        database.run(connection -> {
            for (int i = 0; i < 10; i++) {
                Sql.each(connection, "SELECT 'cached'", _ -> { });
                Sql.eachWithoutCaching(connection, "SELECT 'not cached'", _ -> { });
            }

            assertThat(Sql.rows(connection, "SELECT statement FROM pg_prepared_statements", row -> row.getString(1)))
                    .contains("SELECT 'cached'").doesNotContain("SELECT 'not cached'");
        });
    }

    @Test
    void reports_no_write_unless_the_last_transaction_has_committed_one() {
        database.rows(SELECT, _ -> true);
        database.update("DELETE FROM note WHERE number = 2");
        database.autocommit(connection -> Sql.run(connection, INSERT) + Sql.run(connection, SELECT));
        database.run(_ -> new Database(server.runner()).update(INSERT));
        assertThatThrownBy(() -> database.run(connection -> {
            Sql.run(connection, INSERT);
            Sql.run(connection, "SELECT 1 / 0");
        })).isInstanceOf(SqlFailure.class);

        assertThat(writes).hasValue(0);
    }

    @Test
    void a_notice_is_no_unknown_outcome() {
        assertThat(database.update("DROP TABLE IF EXISTS missing")).isZero();
        assertThat(database.update("DO $$ BEGIN RAISE NOTICE duplicate_object; END $$")).isZero();
    }

    @Test
    void gives_up_a_connection_whose_server_has_become_read_only() {
        AtomicInteger readOnly = new AtomicInteger();

        assertThatThrownBy(() -> database.autocommit(connection -> {
            readOnly.set(Sql.first(connection, BACKEND, row -> row.getInt(1)).orElseThrow());
            Sql.run(connection, "SET default_transaction_read_only = on");
            return Sql.run(connection, INSERT);
        })).matches(SqlFailure::isUnavailable);

        assertThat(database.first(BACKEND, row -> row.getInt(1)).orElseThrow()).isNotEqualTo(readOnly.get());
    }
}
