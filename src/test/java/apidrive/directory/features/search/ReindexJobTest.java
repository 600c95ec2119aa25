package apidrive.directory.features.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;

import apidrive.common.sql.Database;
import apidrive.directory.files.index.ReindexJob;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class ReindexJobTest {
    private static final String SIZE = "SELECT pg_relation_size('directory.text_file_by_word')";
    private static final String FILE = "SELECT pg_relation_filenode('directory.text_file_by_word')";
    /** Adds 30 documents, each with 10,000 words of its own. */
    private static final String FILL = """
            INSERT INTO directory.text_file (space, entry, bytes, tag, format, text, words)
            SELECT 1, word / 10000, 1000000, '', 'PLAIN', '', array_to_tsvector(array_agg(md5(word::text)))
              FROM generate_series(0, 299999) AS word GROUP BY 2;
            INSERT INTO directory.text_space (space, bytes) VALUES (1, 30000000)""";
    /** Adds 12 random names, each so often that its trigrams get whole pages. That is quicker without the index. */
    private static final String FILL_NAMES = """
            DROP INDEX directory.search_name_by_trigram;
            WITH names AS MATERIALIZED (
                SELECT string_agg(chr(97 + floor(26 * random())::integer), '') AS name
                  FROM generate_series(1, 3000) AS letter GROUP BY letter % 12)
            INSERT INTO directory.search_name (space, entry, parent, modified, name, words)
            SELECT 1, row_number() OVER (), 0, 0, name, name FROM names, generate_series(1, 2800)""";

    @Test
    void rebuilds_the_index_of_names_when_frequent_names_are_gone() {
        String size = "SELECT pg_relation_size('directory.search_name_by_trigram')";
        try (TestDatabase database = TestDatabase.migrated()) {
            ReindexJob job = new ReindexJob(new Database(database.runner()));
            database.execute(FILL_NAMES);
            database.execute("SELECT directory.create_trigram_index()");
            job.step(Instant.EPOCH);
            assertThat(database.number(size)).isGreaterThan(16 << 20);

            database.execute("DELETE FROM directory.search_name");

            await().untilAsserted(() -> {
                database.execute("VACUUM directory.search_name");
                job.step(Instant.EPOCH);
                assertThat(database.number(size)).isLessThan(1 << 20);
            });
        }
    }

    @Test
    void rebuilds_the_index_only_after_most_documents_are_gone() {
        try (TestDatabase database = TestDatabase.migrated()) {
            ReindexJob job = new ReindexJob(new Database(database.runner()));
            database.execute(FILL);
            long fullSize = database.number(SIZE);
            long file = database.number(FILE);

            job.step(Instant.EPOCH);
            assertThat(database.number(FILE)).isEqualTo(file);

            database.execute("DELETE FROM directory.text_file WHERE entry > 0");
            database.execute("UPDATE directory.text_space SET bytes = 1000000");
            database.execute("VACUUM directory.text_file");
            database.reportDiskRoom(1_000_000);
            job.step(Instant.EPOCH);
            assertThat(database.number(FILE)).as("while the disk has no room").isEqualTo(file);
            assertThat(database.number(SIZE)).isGreaterThanOrEqualTo(fullSize);

            database.reportDiskRoom(10_000_000);
            await().untilAsserted(() -> {  // a snapshot of autovacuum can keep the deleted rows in one rebuild
                job.step(Instant.EPOCH);
                assertThat(database.number(SIZE)).isLessThan(fullSize / 10);
            });
        }
    }
}
