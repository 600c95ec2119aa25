package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Instant;

import apidrive.common.sql.Sql;
import apidrive.directory.RowsOnly;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SparseIndexJobTest extends RowsOnly {
    private static final String SIZE = "SELECT pg_relation_size('directory.wide')";
    private static final String INVALID = "SELECT count(*) FROM pg_index WHERE NOT indisvalid";
    /** Few rows fill many pages of this index. Those at the start of the table are spread over all of them. */
    private static final String FILL = """
            CREATE INDEX wide ON directory.full_node (member_urls);
            INSERT INTO directory.full_node SELECT gen_random_uuid(), repeat(md5(i::text), 14)
              FROM generate_series(1, 50000) AS i""";

    private final SparseIndexJob job = new SparseIndexJob(runner);

    @BeforeEach
    void requireMaintain() {
        assumeTrue(database.number("SHOW server_version_num") >= 170_000, "the job needs PostgreSQL 17");
    }

    @Test
    void rebuilds_an_index_when_most_rows_are_gone() {
        database.execute(FILL);
        long full = database.number(SIZE);
        job.step(Instant.EPOCH);
        assertThat(database.number(SIZE)).isEqualTo(full);

        database.execute("DELETE FROM directory.full_node WHERE ctid > '(200,0)'");

        await().untilAsserted(() -> {
            database.execute("VACUUM directory.full_node");
            job.step(Instant.EPOCH);
            assertThat(database.number(SIZE)).isLessThan(full / 10);
        });
    }

    @Test
    void drops_what_an_interrupted_rebuild_has_left() {
        runner.run(writer -> {
            Sql.run(writer, "LOCK directory.entry IN ROW EXCLUSIVE MODE");
            assertThatThrownBy(() -> runner.autocommit(connection -> {
                Sql.run(connection, "SET lock_timeout = '1s'");
                return Sql.run(connection, "REINDEX TABLE CONCURRENTLY directory.entry");
            })).hasMessageContaining("lock timeout");
            assertThatThrownBy(() -> job.step(Instant.EPOCH)).hasMessageContaining("lock timeout");
            assertThat(database.number(INVALID)).isPositive();
        });

        job.step(Instant.EPOCH);

        assertThat(database.number(INVALID + " AND indrelid = 'directory.entry'::regclass")).isZero();
        put(ada, "ada/file", 1);
    }
}
