package apidrive.object.owner;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

import apidrive.cluster.replication.SmallNetwork;
import apidrive.cluster.status.Capacity;
import apidrive.common.owner.Owner;
import apidrive.directory.RowCountJob;
import apidrive.directory.RowsOnly;
import apidrive.directory.Spaces;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OverQuotaJobTest extends RowsOnly {
    private static final long MB = 1_000_000;
    private static final long QUOTA = 100 * MB;
    private static final String REFUSAL = "short of room";

    private Capacity capacity;
    private final OverQuotaJob job = new OverQuotaJob(runner, () -> true, () -> capacity);
    private final OwnerLimits limits = new OwnerLimits(
            new StrangersShare(Optional.of(10), () -> true, any -> false, () -> 1_000 * MB), null,
            new PeerUploads(new SmallNetwork(), null), new OwnerUsage(runner),
            new DeletedDataJob(runner, () -> true, null, () -> capacity, Optional::empty), job, () -> true);

    @BeforeEach
    void setQuotas() {
        new Spaces(runner).setQuota("ada", Optional.of(QUOTA), ADMIN);
        new Spaces(runner).setQuota("bob", Optional.of(QUOTA), ADMIN);
    }

    @Test
    void history_may_exceed_the_quota_only_by_what_is_free() {
        put(ada, "ada/a", 90 * MB, 80 * MB);
        put(bob, "bob/a", 90 * MB);
        leaveFree(71 * MB);
        upload("ada", 1).close();

        leaveFree(69 * MB);

        assertThatThrownBy(() -> upload("ada", 1)).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> limits.reserve(Owner.ofAccount(ada.account().orElseThrow()), 1))
                .hasMessageContaining(REFUSAL);
        upload("bob", 1).close();
    }

    @Test
    void running_uploads_count_until_they_end() {
        put(ada, "ada/a", 90 * MB);
        try (Reservation running = upload("ada", 80 * MB)) {
            leaveFree(50 * MB);

            assertThatThrownBy(() -> running.add(1)).hasMessageContaining(REFUSAL);
        }
        leaveFree(50 * MB);
        upload("ada", 1).close();
    }

    @Test
    void running_uploads_and_single_chunks_outside_the_space_count() {
        try (Reservation outside = limits.reserve(ada.owner(), -1)) {
            outside.add(40 * MB);
            put(ada, "ada/a", 90 * MB);
            database.update("INSERT INTO directory.leased_chunks VALUES (?, 500)", ada.owner().id());  // 33 MB
            leaveFree(50 * MB);

            assertThatThrownBy(() -> upload("ada", 1)).hasMessageContaining(REFUSAL);
        }
        leaveFree(50 * MB);

        upload("ada", 1).close();
    }

    @Test
    void the_rows_of_tiny_files_count() {
        put(ada, "ada/a", 1);
        database.update("UPDATE directory.row_usage SET counted = ?", 90 * MB);

        leaveFree(200 * MB);

        assertThatThrownBy(() -> upload("ada", 1)).hasMessageContaining(REFUSAL);
    }

    @Test
    void deleted_rows_soon_stop_counting_against_a_refused_space() {
        RowCountJob counter = new RowCountJob(runner, job::spaces);
        put(ada, "ada/a", 90 * MB);
        database.update("UPDATE directory.row_usage SET added = ?", 2 * MB);
        counter.step(Instant.EPOCH);
        database.update("UPDATE directory.row_usage SET counted = ?", 20 * MB);  // as if deleted since that count
        leaveFree(50 * MB);
        assertThatThrownBy(() -> upload("ada", 1)).hasMessageContaining(REFUSAL);

        counter.step(Instant.EPOCH.plus(Duration.ofMinutes(9)));  // other spaces wait for over ten
        leaveFree(50 * MB);

        upload("ada", 1).close();
    }

    @Test
    void only_a_client_whose_own_spaces_together_exceed_their_quotas_by_what_is_free_stops() {
        put(ada, "ada/a", 90 * MB, 50 * MB);
        put(bob, "bob/a", 90 * MB, 50 * MB);
        upload("ada", 90 * MB).close();
        try (Reservation backup = limits.reserveIn(Owner.ofSpace("bob"), bob.owner(), QUOTA, () -> QUOTA)) {
            backup.add(90 * MB);
        }
        limits.reserveIn(Owner.ofSpace("ada"), bob.owner(), QUOTA, () -> QUOTA).add(1);  // does not cause its excess
        leaveFree(81 * MB);
        upload("bob", 50 * MB).close();

        leaveFree(79 * MB);

        assertThatThrownBy(() -> upload("bob", 1)).hasMessageContaining(REFUSAL);
        assertThatThrownBy(() -> limits.admitTransfer(Owner.ofSpace("bob"), Owner.OPERATOR))
                .hasMessageContaining(REFUSAL);
        limits.reserveIn(Owner.ofSpace("bob"), bob.owner(), QUOTA, () -> QUOTA).add(1);
    }

    @Test
    void uploads_also_count_in_the_spaces_to_which_their_client_has_moved_files() {
        put(ada, "ada/a", 90 * MB, 50 * MB);
        put(bob, "bob/a", 90 * MB, 50 * MB);
        upload("ada", 90 * MB).close();
        limits.admitTransfer(Owner.ofSpace("bob"), Owner.OPERATOR);

        leaveFree(79 * MB);

        assertThatThrownBy(() -> upload("ada", 1)).hasMessageContaining(REFUSAL);
    }

    @Test
    void the_uploads_of_strangers_count_only_in_their_space() {
        Owner stranger = Owner.ofAddress("192.0.2.1/32", false);
        Consumer<String> drop = space ->
                limits.reserveIn(Owner.ofSpace(space), stranger, QUOTA, () -> QUOTA).add(8 * MB);
        put(ada, "ada/a", 90 * MB, 50 * MB);
        put(bob, "bob/a", 90 * MB, 50 * MB);
        drop.accept("ada");

        leaveFree(79 * MB);

        assertThatThrownBy(() -> drop.accept("ada")).hasMessageContaining(REFUSAL);
        drop.accept("bob");
    }

    private void leaveFree(long bytes) {
        capacity = new Capacity(1_000 * MB, bytes);
        job.step(Instant.now());
    }

    private Reservation upload(String space, long bytes) {
        Reservation reserved = limits.reserveIn(Owner.ofSpace(space), Owner.OPERATOR, QUOTA, () -> QUOTA);
        reserved.add(bytes);
        return reserved;
    }
}
