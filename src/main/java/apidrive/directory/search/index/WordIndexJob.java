package apidrive.directory.search.index;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the index of words when it is much larger than its documents need. A GIN index never deletes a key, not
 * even in VACUUM (PostgreSQL's src/backend/access/gin/README), so it would keep every word that any document ever had.
 * Searches in contents wait during a rebuild: only the table's owner could run REINDEX CONCURRENTLY.
 */
public final class WordIndexJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(WordIndexJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration MAX_REBUILD = Duration.ofHours(6);
    private static final int REST_FACTOR = 10;  // so searches can run for nine tenths of the time
    /** A new index has about twice the counted bytes if all words differ, and two pages if there are none. */
    private static final String IS_BLOATED = """
            SELECT pg_relation_size('directory.text_file_by_word')
                   > CASE WHEN sum(bytes) > 0 THEN 4 * sum(bytes) + pg_size_bytes('16 MB')
                          ELSE 2 * current_setting('block_size')::integer END
              FROM directory.text_space""";
    private static final String REBUILD = "SELECT directory.rebuild_word_index()";

    private final Database database;

    public WordIndexJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "word-index";
    }

    @Override
    public String description() {
        return "Rebuilds the index for search in contents, when the words of deleted documents take most of it";
    }

    @Override
    public Duration step(Instant now) {
        if (!database.first(IS_BLOATED, row -> row.getBoolean(1)).orElseThrow()) {
            return INTERVAL;
        }
        LOG.info("rebuilding the index of words; searches in contents wait");
        long start = System.nanoTime();
        database.inTransaction(connection ->
                TimeLimit.extend(connection, MAX_REBUILD, same -> Sql.first(same, REBUILD, row -> true)));
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        LOG.info("rebuilt the index of words took_ms={}", took.toMillis());
        return INTERVAL.plus(took.multipliedBy(REST_FACTOR));
    }
}
