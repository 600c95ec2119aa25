package apidrive.http.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.OptionalLong;

import apidrive.common.sql.Database;
import apidrive.http.limit.UsageReport.Consumer;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.Test;

class UsageReportTest {
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");

    @Test
    void lists_top_clients_and_those_with_their_own_limit() {
        try (TestDatabase database = TestDatabase.migrated()) {
            database.execute("""
                    INSERT INTO apidrive.client_usage (client, period_start, chunks) VALUES
                    ('192.0.2.1', '2026-11-21T12:00:00Z', 7), ('192.0.2.2', '2026-11-21T12:00:00Z', 9),
                    ('192.0.2.3', '2026-11-21T12:00:00Z', 1), ('192.0.2.4', '2026-11-20T12:00:00Z', 99)""");
            database.execute("INSERT INTO apidrive.client_limit (client, chunks) VALUES ('192.0.2.3', 5), "
                    + "('2001:db8::/64', NULL)");

            assertThat(new UsageReport(new Database(database.runner())).largest(NOON, 1)).containsExactly(
                    new Consumer("192.0.2.2/32", 9, false, OptionalLong.empty()),
                    new Consumer("192.0.2.3/32", 1, true, OptionalLong.of(5)),
                    new Consumer("2001:db8::/64", 0, true, OptionalLong.empty()));
        }
    }
}
