package apidrive.http.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.sql.Database;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class UploadQuotaTest {
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");
    private static final Duration DAY = Duration.ofDays(1);
    private static final String CLIENT = "192.0.2.1/32";

    private final TestDatabase database = TestDatabase.migrated();
    private Instant now = NOON;

    @AfterEach
    void stop() {
        database.close();
    }

    @Test
    void two_wars_share_a_count_after_saving_it() {
        UploadQuota one = quota(5);
        UploadQuota other = quota(5);
        one.tryAcquire(CLIENT, 2);
        other.tryAcquire(CLIENT, 2);
        one.step(now);
        other.step(now);

        assertThat(other.tryAcquire(CLIENT, 2).orElseThrow().granted()).isFalse();
        assertThat(other.tryAcquire(CLIENT, 1).orElseThrow().remaining()).isZero();
        assertThat(database.number("SELECT chunks FROM apidrive.client_usage")).isEqualTo(4);
    }

    @Test
    void does_not_count_refused_chunks() {
        UploadQuota quota = quota(3);

        assertThat(quota.tryAcquire(CLIENT, 4).orElseThrow().granted()).isFalse();
        assertThat(quota.tryAcquire(CLIENT, 3).orElseThrow().granted()).isTrue();
    }

    @Test
    void starts_each_period_at_zero_and_deletes_old_rows() {
        UploadQuota quota = quota(1);
        quota.tryAcquire(CLIENT, 1);
        quota.step(now);
        assertThat(quota.tryAcquire(CLIENT, 1).orElseThrow().granted()).isFalse();
        now = NOON.plus(DAY);
        assertThat(quota.tryAcquire(CLIENT, 1).orElseThrow().granted()).isTrue();
        now = NOON.plus(DAY.multipliedBy(9));
        quota.step(now);
        quota.step(now);

        assertThat(database.number("SELECT count(*) FROM apidrive.client_usage")).isZero();
    }

    @Test
    void counts_chunks_even_without_a_limit() {
        UploadQuota quota = quota(0);

        assertThat(quota.tryAcquire(CLIENT, 1_000_000)).isEmpty();
        quota.step(now);
        assertThat(database.number("SELECT chunks FROM apidrive.client_usage")).isEqualTo(1_000_000);
    }

    @Test
    void an_override_replaces_the_default_limit_on_every_war() {
        UploadQuota quota = quota(5);
        database.execute(
                "INSERT INTO apidrive.client_limit (client, chunks) VALUES ('192.0.2.1', 7), ('192.0.2.2', NULL), "
                + "('2001:db8::/64', 0)");
        assertThat(quota.tryAcquire("192.0.2.2/32", 6).orElseThrow().granted()).isFalse();
        quota.step(now);

        assertThat(quota.tryAcquire(CLIENT, 7).orElseThrow().granted()).isTrue();
        assertThat(quota.tryAcquire(CLIENT, 1).orElseThrow().granted()).isFalse();
        assertThat(quota.tryAcquire("192.0.2.2/32", 1_000)).isEmpty();
        assertThat(quota.tryAcquire("2001:db8::/64", 1).orElseThrow().granted()).isFalse();
        assertThat(quota.tryAcquire("192.0.2.3/32", 6).orElseThrow().limit()).isEqualTo(5);
    }

    private UploadQuota quota(long limit) {
        Database own = new Database(database.runner());
        return new UploadQuota(own, () -> now, new ClientLimits(own, limit), DAY);
    }
}
