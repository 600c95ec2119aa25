package apidrive.directory.files.index;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.job.Job;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rebuilds the index of words or of names when it is much larger than its rows need. A GIN index never deletes a
 * key, not even in VACUUM (PostgreSQL's src/backend/access/gin/README), and keeps a whole page for one that was
 * frequent. Its table is locked during a rebuild: before PostgreSQL 17, only the owner can run REINDEX CONCURRENTLY.
 * A rebuild waits until the disk has room for the new index, and for its copy in the write-ahead log.
 */
public final class ReindexJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(ReindexJob.class);
    private static final Duration INTERVAL = Duration.ofMinutes(1);
    private static final Duration MAX_REBUILD = Duration.ofHours(6);
    private static final int REST_FACTOR = 10;  // so searches can run for nine tenths of the time
    /** A new index has about twice the counted bytes if all words differ, and two pages if there are none. */
    private static final String WORDS_ARE_BLOATED = """
            SELECT pg_relation_size('directory.text_file_by_word')
                   > CASE WHEN sum(bytes) > 0 THEN 4 * sum(bytes) + pg_size_bytes('16 MB')
                          ELSE 2 * current_setting('block_size')::integer END
                   AND 4 * COALESCE(sum(bytes), 0) <= directory.disk_room()
              FROM directory.text_space""";
    /** NULL without pg_trgm. */
    private static final String NAMES_BYTES =
            "SELECT pg_relation_size(to_regclass('directory.search_name_by_trigram'))";
    /** With usual names, a new index is smaller than its table. */
    private static final String NAMES_ARE_BLOATED = NAMES_BYTES
            + " > GREATEST(4 * pg_table_size('directory.search_name'), 2 * ?) + pg_size_bytes('16 MB')"
            + " AND 4 * pg_table_size('directory.search_name') <= directory.disk_room()";
    private static final String REBUILD_WORDS = "SELECT directory.rebuild_word_index()";
    private static final String REBUILD_NAMES = "SELECT directory.rebuild_name_index()";

    private final Database database;
    /** After the last rebuild. Random names need a large index, and must not cause one rebuild after another. */
    private volatile long namesBytes;

    public ReindexJob(Database database) {
        this.database = database;
    }

    @Override
    public String name() {
        return "word-index";
    }

    @Override
    public String description() {
        return "Rebuilds the indexes for search, when the names or words of deleted files take most of them";
    }

    @Override
    public Duration step(Instant now) {
        if (database.first(NAMES_ARE_BLOATED, row -> row.getBoolean(1), namesBytes).orElseThrow()) {
            LOG.info("rebuilding the index of names; searches and change feeds wait");
            Duration rest = rebuild("names", connection -> {
                NameIndex.pauseUpdates(connection);
                return Sql.exists(connection, REBUILD_NAMES);
            });
            namesBytes = database.first(NAMES_BYTES, row -> row.getLong(1)).orElseThrow();
            return rest;
        }
        if (database.first(WORDS_ARE_BLOATED, row -> row.getBoolean(1)).orElseThrow()) {
            LOG.info("rebuilding the index of words; searches in contents wait");
            return rebuild("words", connection -> Sql.exists(connection, REBUILD_WORDS));
        }
        return INTERVAL;
    }

    /** Returns the time until the next step. */
    private Duration rebuild(String index, Database.Work<Boolean> work) {
        long start = System.nanoTime();
        database.inTransaction(connection -> TimeLimit.extend(connection, MAX_REBUILD, work));
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        LOG.info("rebuilt the index of {} took_ms={}", index, took.toMillis());
        return INTERVAL.plus(took.multipliedBy(REST_FACTOR));
    }
}
