package apidrive.piece;

import static apidrive.directory.store.Location.MEMBERS;
import static apidrive.piece.SpaceWithStores.RESTORE_WINDOW;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;

import apidrive.common.problem.Problem;
import apidrive.directory.FileVersion;
import apidrive.directory.store.Layout;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Files leave a suspended store, and their other copies stay until they have. */
@Thorough
class SuspendedStoresIT {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Layout ONE_COPY = Layout.copies(MEMBERS, 1);
    private static final byte[] DATA = random(1_001);

    private final SpaceWithStores space = new SpaceWithStores(1);
    private final FaultyStore intruders = space.stores.get(0);
    private FileVersion file;

    @BeforeEach
    void put() {
        space.now = Instant.now();  // a suspension compares the time of a release with the database's clock
        file = space.put("file", DATA);
    }

    @AfterEach
    void close() {
        space.close();
    }

    @Test
    void a_file_with_a_fixed_layout_moves_to_the_servers_without_a_policy() {
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        loseChunks();
        space.suspend(intruders);
        assertThat(space.status().state()).isEqualTo(StorageStatus.State.DEGRADED);

        space.addServer();
        space.pass(MINUTE);
        intruders.isOff = true;

        assertThat(space.read(file)).isEqualTo(DATA);
        assertThat(space.report().isInSuspendedStore()).isFalse();
    }

    @Test
    void too_many_retired_pieces_pause_all_moves_except_out_of_a_suspended_store() {
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        space.database.execute("""
                UPDATE directory.space SET quota = 5000, used = 0 WHERE name = 'ada';
                INSERT INTO directory.piece (space, piece_set, stripe, number, size, sha256, is_damaged, verified_at)
                SELECT space, piece_set, generate_series(1, 40), 0, 1 << 20, root, true, now()
                  FROM directory.piece_set WHERE state = 'retired'""");
        FileVersion next = space.put("next", DATA);
        space.setPolicy(ONE_COPY);

        space.finish(space.job("piece-move"));
        assertThatThrownBy(() -> space.mover.moveNow(SpaceWithStores.NAME, next, ONE_COPY))
                .matches(Problem.QUOTA_EXCEEDED::matches);
        assertThat(intruders.keys()).hasSize(2);

        space.suspend(intruders);
        space.addServer();
        space.now = space.now.plus(MINUTE);
        space.finish(space.job("piece-move"));
        assertThat(space.report().isInSuspendedStore()).isFalse();
    }

    @Test
    void gets_no_new_pieces() {
        space.setPolicy(ONE_COPY);
        space.suspend(intruders);

        space.pass(MINUTE);

        assertThat(intruders.keys()).isEmpty();
    }

    @Test
    void the_chunks_stay_while_only_a_suspended_store_has_the_pieces() {
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        space.suspend(intruders);

        space.pass(RESTORE_WINDOW.multipliedBy(2));

        assertThat(space.isReleased(file)).isFalse();
    }

    @Test
    void a_scheduled_release_of_the_chunks_is_taken_back() {
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        space.pass(RESTORE_WINDOW);
        assertThat(space.isReleased(file)).isTrue();

        space.suspend(intruders);
        intruders.loseAll();
        space.pass(RESTORE_WINDOW);

        assertThat(space.isReleased(file)).isFalse();
        assertThat(space.read(file)).isEqualTo(DATA);
    }

    @Test
    void a_withheld_file_comes_back_from_the_store_that_had_it_before() {
        FaultyStore honest = space.addStore();
        intruders.isOff = true;
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);
        intruders.isOff = false;
        loseChunks();
        space.database.execute("UPDATE directory.store SET capacity = 0 WHERE store = '" + honest.id + "'");
        space.mover.moveNow(SpaceWithStores.NAME, file, ONE_COPY);

        space.suspend(intruders);
        intruders.loseAll();
        space.pass(RESTORE_WINDOW.multipliedBy(2));
        space.pass(MINUTE);
        space.addServer();
        space.pass(MINUTE);

        assertThat(space.read(file)).isEqualTo(DATA);
        assertThat(space.report().isInSuspendedStore()).isFalse();
    }

    private void loseChunks() {
        space.releaseChunks();
        space.database.execute("DELETE FROM directory.pending_release");
    }
}
