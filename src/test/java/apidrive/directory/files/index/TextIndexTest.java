package apidrive.directory.files.index;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class TextIndexTest {
    private static final String QUEUE = """
            INSERT INTO directory.text_queue (space, entry, due_at)
            SELECT 1, entry, now() FROM generate_series(%d, %d) AS entry""";

    @Test
    void counts_a_short_queue_and_estimates_a_long_one() {
        try (TestDatabase database = TestDatabase.migrated()) {
            TextIndex index = new TextIndex(new Database(database.runner()));
            database.execute(QUEUE.formatted(1, 1_234));
            assertThat(index.status().waiting()).isEqualTo(1_234);

            database.execute(QUEUE.formatted(1_235, 300_000));

            assertThat(index.status().waiting()).isCloseTo(300_000, withinPercentage(20));  // nine standard deviations
        }
    }
}
