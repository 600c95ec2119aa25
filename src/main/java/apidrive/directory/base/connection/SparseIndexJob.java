package apidrive.directory.base.connection;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the B-tree indexes of the directory that are much larger than their tables. A B-tree reuses only empty
 * pages, so a client that keeps one of every hundred new folders leaves one row on each page (PostgreSQL's manual,
 * "Routine Reindexing"). Readers and writers go on meanwhile. Does nothing without the privilege MAINTAIN, which
 * exists since PostgreSQL 17.
 */
public final class SparseIndexJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(SparseIndexJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration REST_AFTER_FAILURE = Duration.ofHours(1);
    /** A new index is smaller than its table. The order is random, so that one that always fails blocks no other. */
    private static final String SPARSE = """
            SELECT indexrelid::regclass::text
              FROM pg_index JOIN pg_class ON pg_class.oid = indexrelid JOIN pg_am ON pg_am.oid = relam
             WHERE CASE WHEN relnamespace = 'directory'::regnamespace AND amname = 'btree' AND indisvalid
                         AND current_setting('server_version_num')::integer >= 170000
                        THEN has_table_privilege(indrelid, 'MAINTAIN')
                         AND 2 * pg_table_size(indrelid) <= directory.disk_room()
                         AND pg_relation_size(indexrelid) > 2 * pg_table_size(indrelid) + pg_size_bytes('16 MB') END
             ORDER BY random() LIMIT 1""";
    private static final String DROP_UNFINISHED = "SELECT directory.drop_unfinished_indexes()";

    private final Database database;
    private Instant restsUntil = Instant.MIN;

    /** {@code database} must allow statements outside a transaction, so it cannot be that of the job lock. */
    public SparseIndexJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "sparse-indexes";
    }

    @Override
    public String description() {
        return "Rebuilds the indexes of the directory that deleted files have left almost empty";
    }

    @Override
    public Duration step(Instant now) {
        database.first(DROP_UNFINISHED, _ -> true);
        if (now.isAfter(restsUntil)) {
            database.first(SPARSE, row -> row.getString(1)).ifPresent(index -> rebuild(index, now));
        }
        return INTERVAL;
    }

    /** If this fails, as it does after the minute that a statement has, the retry of the step only cleans up. */
    private void rebuild(String index, Instant now) {
        restsUntil = now.plus(REST_AFTER_FAILURE);
        database.autocommit(connection -> Sql.run(connection, "REINDEX INDEX CONCURRENTLY " + index));
        restsUntil = Instant.MIN;
        LOG.info("rebuilt a sparse index name={}", index);
    }
}
