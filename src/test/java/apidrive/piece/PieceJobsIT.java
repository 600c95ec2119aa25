package apidrive.piece;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static apidrive.common.problem.Problem.TOO_FEW_STORES;
import static apidrive.directory.features.store.Location.MEMBERS;
import static apidrive.piece.SpaceWithStores.REPAIR_DELAY;
import static apidrive.piece.SpaceWithStores.RESTORE_WINDOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.cluster.release.DeletionPause;
import apidrive.common.job.Background;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.directory.features.store.ChunkReleases;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.files.version.FileVersion;
import apidrive.testing.TestClient;
import apidrive.testing.TestThreads;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Moving, reading, repairing and deleting pieces, with time as an argument. */
class PieceJobsIT {
    private static final int MIB = 1 << 20;
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Layout FOUR_PLUS_TWO = new Layout(MEMBERS, 4, 2);
    private static final Layout TWO_COPIES = Layout.copies(MEMBERS, 2);
    private static final byte[] SMALL = bytes(1_001);

    private SpaceWithStores space;

    @AfterEach
    void close() {
        space.close();
    }

    @Test
    void the_report_follows_each_change_of_the_policy_at_once() {
        space = new SpaceWithStores(6);
        space.put("small", SMALL);
        space.put("large", bytes(MIB));
        long all = MIB + SMALL.length;
        assertThat(space.report().chunks()).isEqualTo(17);

        space.setPolicy(new StoragePolicy(FOUR_PLUS_TWO, MIB, Duration.ZERO));
        assertThat(space.report().waitingBytes()).isEqualTo(all);
        space.pass(MINUTE);
        assertThat(space.report()).extracting("waitingBytes", "movedBytes", "chunkBytes").containsExactly(0L, all, 0L);

        space.setPolicy(new StoragePolicy(FOUR_PLUS_TWO, 0, Duration.ZERO));
        assertThat(space.report().waitingBytes()).isEqualTo(SMALL.length);
        space.delete("small");
        assertThat(space.report().layouts()).containsExactly(FOUR_PLUS_TWO);
    }

    @Test
    void four_plus_two_takes_half_as_much_again_and_serves_any_range() {
        byte[] data = bytes(4 * MIB + 4_003);
        FileVersion file = moved(6, FOUR_PLUS_TWO, data);

        assertThat(space.report().stores()).allSatisfy(share -> assertThat(share.bytes()).isEqualTo(MIB + 1_001));
        assertThat(space.read(file)).isEqualTo(data);
        for (int from : List.of(0, MIB - 1, 4 * MIB - 1, 4 * MIB + 1_000, data.length - 3)) {
            assertThat(space.read(file, from, from + 3)).isEqualTo(Arrays.copyOfRange(data, from, from + 3));
        }
    }

    @Test
    void reads_without_any_two_stores_but_not_without_three() {
        FileVersion file = moved(6, FOUR_PLUS_TWO, SMALL);

        for (FaultyStore first : space.stores) {
            for (FaultyStore second : space.stores) {
                space.stores.forEach(store -> store.isOff = store == first || store == second);
                assertThat(space.read(file)).isEqualTo(SMALL);
            }
        }
        space.stores.subList(0, 2).forEach(store -> store.isOff = true);
        space.pass(MINUTE);

        assertFails(STORE_UNAVAILABLE, () -> space.read(file));
        assertThat(space.report().unreadable()).isOne();
    }

    @ParameterizedTest
    @CsvSource({"false, 16", "true, 128"})
    void few_downloads_at_a_time_wait_in_stores_that_stall(boolean isPieceMissing, int mebibytesEach) {
        FileVersion file = moved(6, FOUR_PLUS_TWO, SMALL);
        space.storeOfFirstPiece().isOff = isPieceMissing;
        int permits = (int) Math.max(4, Runtime.getRuntime().maxMemory() / MIB / mebibytesEach);
        Semaphore stall = new Semaphore(0);
        space.stores.forEach(store -> store.afterGet = stall::acquireUninterruptibly);

        CompletableFuture<List<Integer>> downloads = Background.supply(() ->
                TestClient.concurrently(permits + 1, _ -> space.read(file).length));
        releaseWhenOneWaits(stall);

        assertThat(downloads.join()).containsOnly(SMALL.length);
    }

    @Test
    void few_uploads_at_a_time_wait_in_stores_that_stall() {
        moved(2, TWO_COPIES, SMALL);
        int permits = (int) Math.max(4, Runtime.getRuntime().maxMemory() / MIB / 128);
        List<FileVersion> files = IntStream.rangeClosed(0, permits).mapToObj(n -> space.put("f" + n, SMALL)).toList();
        Semaphore stall = new Semaphore(0);
        space.stores.forEach(store -> store.afterPut = stall::acquireUninterruptibly);

        CompletableFuture<List<Integer>> uploads = Background.supply(() ->
                TestClient.concurrently(files.size(), number -> {
                    space.mover.moveNow(SpaceWithStores.NAME, files.get(number), TWO_COPIES);
                    return number;
                }));
        releaseWhenOneWaits(stall);

        assertThat(uploads.join()).hasSameSizeAs(files);
    }

    @Test
    void a_damaged_piece_is_never_served_and_is_replaced() {
        FileVersion file = moved(6, FOUR_PLUS_TWO, SMALL);
        space.stores.subList(0, 2).forEach(FaultyStore::damageAll);

        assertThat(space.read(file)).isEqualTo(SMALL);
        space.pass(StoreScrub.VERIFY_INTERVAL.plus(MINUTE));

        space.stores.subList(2, 4).forEach(FaultyStore::loseAll);
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void stores_that_delete_nothing_get_no_further_pieces_until_they_do() {
        moved(2, TWO_COPIES, SMALL);
        space.put("next", SMALL);
        space.database.execute("""
                UPDATE directory.piece SET is_damaged = true WHERE number = 0;
                INSERT INTO directory.piece_deletion (store, key, due_at)
                SELECT store, gen_random_uuid(), 'infinity' FROM directory.store, generate_series(1, 500001)""");
        space.restartJobs();

        Stream.of("piece-move", "piece-repair").map(space::job).forEach(space::finish);
        assertThat(space.keys()).hasSize(2);

        space.database.execute("TRUNCATE directory.piece_deletion");
        space.restartJobs();
        Stream.of("piece-move", "piece-repair").map(space::job).forEach(space::finish);
        assertThat(space.keys()).hasSize(5);
    }

    @Test
    void the_monthly_scrub_reaches_every_store_of_a_space() {
        moved(6, FOUR_PLUS_TWO, SMALL);
        space.stores.forEach(FaultyStore::damageAll);

        space.pass(StoreScrub.VERIFY_INTERVAL.plus(MINUTE));

        assertThat(space.stores).extracting(space::intactPieces).containsOnly(0L);
    }

    @Test
    void one_damaged_piece_has_its_whole_store_verified_at_once() {
        FileVersion file = moved(2, TWO_COPIES, bytes(2 * MIB + 1));
        space.pass(MINUTE);
        FaultyStore damaged = space.storeOfFirstPiece();
        damaged.damageAll();

        space.read(file, 0, 1);
        space.finish(space.job("piece-repair"));
        assertThat(space.report().degraded()).isZero();
        assertThat(space.status().state()).isEqualTo(StorageStatus.State.DEGRADED);
        space.restartJobs();
        space.pass(MINUTE);

        assertThat(space.status().state()).isEqualTo(StorageStatus.State.SAFE);
        space.stores.forEach(store -> store.isOff = store != damaged);
        assertThat(space.read(file)).isEqualTo(bytes(2 * MIB + 1));
    }

    @Test
    void the_daily_listing_finds_an_emptied_store() {
        FileVersion file = moved(2, TWO_COPIES, SMALL);
        space.stores.get(0).loseAll();

        space.pass(Duration.ofDays(1));

        space.stores.get(1).isOff = true;
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void rebuilds_only_the_lost_piece_and_only_after_the_delay() {
        FileVersion file = moved(6, FOUR_PLUS_TWO, SMALL);
        List<UUID> before = space.keys();
        FaultyStore spare = space.addStore();
        space.stores.get(0).isOff = true;

        space.pass(MINUTE);
        assertThat(space.report().degraded()).isOne();
        assertThat(spare.keys()).isEmpty();
        space.pass(REPAIR_DELAY);

        assertThat(space.report().degraded()).isZero();
        assertThat(space.keys()).containsAll(before).hasSize(7);
        space.stores.subList(1, 3).forEach(store -> store.isOff = true);
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void an_outage_of_all_stores_loses_nothing() {
        FileVersion file = moved(2, TWO_COPIES, SMALL);
        space.addStore();
        space.stores.subList(0, 2).forEach(store -> store.isOff = true);
        space.pass(MINUTE);
        space.pass(Duration.ofDays(400));

        space.stores.forEach(store -> store.isOff = false);
        space.pass(MINUTE);
        space.pass(Duration.ofDays(400));

        assertThat(space.read(file)).isEqualTo(SMALL);
        assertThat(space.keys()).hasSize(2);
    }

    @Test
    void a_removed_store_keeps_its_pieces_until_another_has_them() {
        FileVersion file = moved(2, TWO_COPIES, SMALL);
        FaultyStore removed = space.stores.get(0);
        space.remove(removed);
        space.pass(Duration.ofDays(90));
        assertThat(removed.keys()).hasSize(1);

        space.addStore();
        space.pass(MINUTE);
        space.pass(RESTORE_WINDOW);
        space.pass(MINUTE);

        assertThat(removed.keys()).isEmpty();
        assertThat(space.report().stores()).hasSize(2);
        space.stores.get(1).isOff = true;
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void releases_the_chunks_after_the_restore_window() {
        FileVersion file = written(2, TWO_COPIES, SMALL);

        space.pass(RESTORE_WINDOW.minus(MINUTE));
        assertThat(space.isReleased(file)).isFalse();
        space.pass(MINUTE);

        assertThat(space.isReleased(file)).isTrue();
    }

    @Test
    void a_full_node_still_keeps_the_chunks_until_the_next_dumps() {
        FileVersion file = written(2, TWO_COPIES, SMALL);
        space.isLowOnSpace = true;

        space.pass(Duration.ofMinutes(119));
        assertThat(space.isReleased(file)).isFalse();
        space.pass(MINUTE);

        assertThat(space.isReleased(file)).isTrue();
    }

    @Test
    void keeps_the_chunks_while_no_dump_succeeds() {
        FileVersion file = written(2, TWO_COPIES, SMALL);
        space.database.execute("INSERT INTO directory.dump_status (changed_at) VALUES (now() - interval '2 hours')");

        space.pass(Duration.ofDays(90));

        assertThat(space.isReleased(file)).isFalse();
    }

    @Test
    void keeps_the_chunks_until_the_daily_dump_knows_the_pieces() {
        FileVersion file = written(2, TWO_COPIES, SMALL);
        space.database.execute("INSERT INTO directory.dump_status (checked_at) VALUES ('2000-01-01Z')");

        space.pass(RESTORE_WINDOW);
        assertThat(space.isReleased(file)).isFalse();
        space.database.execute("UPDATE directory.dump_status SET checked_at = now()");
        space.pass(MINUTE);

        assertThat(space.isReleased(file)).isTrue();
    }

    @Test
    void an_open_network_waits_for_no_dump() {
        written(2, TWO_COPIES, SMALL);
        space.database.execute("INSERT INTO directory.dump_status (changed_at) VALUES (now() - interval '2 hours')");
        ChunkReleases releases = new ChunkReleases(new Database(space.database.runner()), Duration.ZERO, false);

        assertThat(releases.releaseDue(Instant.parse("2100-01-01T00:00:00Z"), false, 10)).isOne();
    }

    @Test
    void keeps_the_chunks_while_a_store_is_failing() {
        FileVersion file = written(2, TWO_COPIES, SMALL);
        space.stores.forEach(store -> store.isOff = true);

        space.pass(Duration.ofDays(90));

        assertThat(space.isReleased(file)).isFalse();
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void moves_again_from_the_chunks_if_all_new_pieces_are_lost() {
        FileVersion file = written(2, TWO_COPIES, SMALL);
        space.stores.forEach(FaultyStore::loseAll);

        space.pass(RESTORE_WINDOW);
        assertThat(space.isReleased(file)).isFalse();
        space.pass(MINUTE);

        space.releaseChunks();
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void replaces_a_piece_that_a_working_store_cannot_read() {
        FileVersion file = moved(2, TWO_COPIES, SMALL);
        space.addStore();
        space.stores.get(0).hasBadSectors = true;

        space.pass(StoreScrub.VERIFY_INTERVAL);

        space.stores.get(1).isOff = true;
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void a_failed_read_shows_in_the_report_without_waiting_for_the_scrub() {
        FileVersion file = moved(2, TWO_COPIES, SMALL);
        space.stores.forEach(store -> store.hasBadSectors = true);

        assertFails(STORE_UNAVAILABLE, () -> space.read(file));
        space.pass(MINUTE);
        assertThat(space.report().unreadable()).isOne();

        space.stores.forEach(store -> store.hasBadSectors = false);
        assertThat(space.read(file)).isEqualTo(SMALL);
        space.pass(MINUTE);
        space.pass(MINUTE);
        assertThat(space.report().unreadable() + space.report().degraded()).isZero();
    }

    @Test
    void stores_that_invent_keys_cannot_fill_the_directory() {
        space = new SpaceWithStores(2);
        space.stores.forEach(store -> store.inventsKeys = true);

        space.pass(MINUTE);
        space.pass(Duration.ofDays(1));

        assertThat(space.database.number("SELECT count(*) FROM directory.piece_deletion"))
                .isEqualTo(StoreScrub.MAX_UNKNOWN_KEYS);
    }

    @Test
    void a_store_that_sleeps_during_a_move_only_delays_it() {
        byte[] data = bytes(MIB + 1);
        FileVersion file = interruptedAfterOneStripe(data);
        List<UUID> written = space.keys();
        space.now = space.now.plus(Duration.ofMinutes(3));
        space.stores.get(0).isOff = true;
        SpaceMove move = space.newMove();
        for (int step = 0; step < 3; step++) {  // scan, begin, and fail to verify the first stripe
            move.step(space.now);
        }

        space.stores.get(0).isOff = false;
        space.pass(MINUTE);

        space.releaseChunks();
        assertThat(space.read(file)).isEqualTo(data);
        assertThat(space.keys()).containsAll(written);
    }

    @Test
    void a_store_that_only_pretends_to_write_gets_no_file() {
        space = new SpaceWithStores(2);
        space.setPolicy(TWO_COPIES);
        FileVersion file = space.put("file", SMALL);
        space.stores.get(0).isLying = true;

        space.pass(MINUTE);
        space.pass(RESTORE_WINDOW);

        assertThat(space.isReleased(file)).isFalse();
        assertThat(space.report().waitingBytes()).isEqualTo(SMALL.length);
        assertThat(space.report().error().orElseThrow()).contains("store 1", "does not return it");
        assertThat(space.keys()).isEmpty();
    }

    @Test
    void deletes_the_pieces_of_a_deleted_file_after_the_restore_window() {
        moved(2, TWO_COPIES, SMALL);
        FileVersion other = space.put("other", SMALL);
        space.pass(MINUTE);

        space.delete("file");
        space.pass(RESTORE_WINDOW.minus(MINUTE));
        assertThat(space.keys()).hasSize(4);
        space.pass(MINUTE);

        assertThat(space.keys()).hasSize(2);
        space.releaseChunks();
        assertThat(space.read(other)).isEqualTo(SMALL);
    }

    @Test
    void a_replaced_or_just_started_directory_deletes_nothing() {
        moved(2, TWO_COPIES, SMALL);
        space.delete("file");

        space.restartJobs();
        space.pass(RESTORE_WINDOW);
        space.isReplaced = true;
        space.pass(RESTORE_WINDOW);
        assertThat(space.keys()).hasSize(2);

        space.isReplaced = false;
        space.pass(MINUTE);
        assertThat(space.keys()).isEmpty();
    }

    @Test
    void no_piece_is_deleted_during_a_pause_or_without_the_lock() {
        moved(2, TWO_COPIES, SMALL);
        DeletionPause pause = new DeletionPause(new Database(space.database.runner()));
        UUID backup = pause.beginBackup(Duration.ofHours(1));
        space.delete("file");
        space.pass(RESTORE_WINDOW);
        space.pass(RESTORE_WINDOW);
        assertThat(space.keys()).hasSize(2);

        pause.end(backup);
        space.hasLostLock = true;
        assertThatThrownBy(() -> space.pass(MINUTE)).isInstanceOf(ProblemException.class);
        assertThat(space.keys()).hasSize(2);

        space.hasLostLock = false;
        space.restartJobs();
        space.pass(MINUTE);
        space.pass(MINUTE);
        assertThat(space.keys()).isEmpty();
    }

    @Test
    void a_file_deleted_during_its_move_leaves_no_pieces() {
        space = new SpaceWithStores(2);
        space.setPolicy(TWO_COPIES);
        space.put("file", SMALL);
        space.stores.get(0).afterPut = () -> space.delete("file");

        space.pass(MINUTE);
        space.pass(RESTORE_WINDOW);

        assertThat(space.keys()).isEmpty();
        assertThat(space.database.number("SELECT count(*) FROM directory.piece_set")).isZero();
    }

    @Test
    void a_piece_deleted_by_a_clock_jump_is_not_recorded() {
        space = new SpaceWithStores(2);
        space.setPolicy(TWO_COPIES);
        FileVersion file = space.put("file", SMALL);
        space.job("piece-deletion").step(space.now);
        int[] puts = {0};
        space.stores.forEach(store -> store.afterPut = () -> {
            if (++puts[0] == 2) {  // the first piece is written and verified by now
                space.stores.forEach(other -> other.isOff = other == store);
                space.now = space.now.plus(Duration.ofDays(1));
                space.job("piece-deletion").step(space.now);
                store.isOff = false;
            }
        });

        space.pass(MINUTE);
        assertThat(space.report().movedBytes()).isZero();
        space.pass(MINUTE);

        space.releaseChunks();
        for (FaultyStore off : space.stores) {
            space.stores.forEach(store -> store.isOff = store == off);
            assertThat(space.read(file)).isEqualTo(SMALL);
        }
    }

    @Test
    void resumes_an_interrupted_move() {
        byte[] data = bytes(MIB + 1);
        FileVersion file = interruptedAfterOneStripe(data);
        List<UUID> written = space.keys();

        space.pass(Duration.ofMinutes(3));

        space.releaseChunks();
        assertThat(space.read(file)).isEqualTo(data);
        assertThat(space.keys()).containsAll(written).hasSize(4);
    }

    @Test
    void starts_a_move_again_if_its_first_pieces_are_gone() {
        byte[] data = bytes(MIB + 1);
        FileVersion file = interruptedAfterOneStripe(data);
        space.stores.forEach(FaultyStore::loseAll);

        space.pass(Duration.ofMinutes(3));
        space.pass(MINUTE);

        space.releaseChunks();
        assertThat(space.read(file)).isEqualTo(data);
    }

    @Test
    void deletes_an_unknown_key_only_after_a_month() {
        FileVersion file = moved(2, TWO_COPIES, SMALL);
        space.stores.get(0).put(UUID.randomUUID(), SMALL);

        space.pass(Duration.ofDays(1));
        space.pass(PieceDeletions.UNKNOWN_KEY_RETENTION.minus(MINUTE));
        assertThat(space.keys()).hasSize(3);
        space.pass(MINUTE);

        assertThat(space.keys()).hasSize(2);
        assertThat(space.read(file)).isEqualTo(SMALL);
    }

    @Test
    void never_deletes_a_key_that_a_piece_refers_to() {
        moved(2, TWO_COPIES, SMALL);
        space.database.execute("INSERT INTO directory.piece_deletion SELECT store, key, 'epoch' FROM directory.piece");

        space.pass(MINUTE);

        assertThat(space.keys()).hasSize(2);
    }

    @Test
    void a_new_policy_moves_files_again_except_those_with_their_own_layout() {
        FileVersion file = moved(6, TWO_COPIES, SMALL);
        FileVersion fixed = space.put("fixed", SMALL);
        space.mover.moveNow(SpaceWithStores.NAME, fixed, Layout.copies(MEMBERS, 1));
        space.releaseChunks();

        space.setPolicy(FOUR_PLUS_TWO);
        space.pass(MINUTE);
        space.pass(RESTORE_WINDOW);

        assertThat(space.keys()).hasSize(6 + 1);
        assertThat(space.report().waitingBytes()).isZero();
        assertThat(List.of(space.read(file), space.read(fixed))).containsExactly(SMALL, SMALL);
    }

    @Test
    void young_files_wait_and_small_files_get_copies() {
        space = new SpaceWithStores(6);
        space.setPolicy(new StoragePolicy(FOUR_PLUS_TWO, SMALL.length + 1, Duration.ofDays(1)));
        space.put("file", SMALL);

        space.pass(Duration.ofHours(23));
        assertThat(space.keys()).isEmpty();
        space.pass(Duration.ofHours(1));

        assertThat(space.keys()).hasSize(3);
    }

    @Test
    void refuses_a_policy_that_needs_more_stores() {
        space = new SpaceWithStores(5);

        assertFails(TOO_FEW_STORES, () -> space.setPolicy(FOUR_PLUS_TWO));
    }

    /** Returns a file that is only in stores. */
    private FileVersion moved(int stores, Layout layout, byte[] data) {
        FileVersion file = written(stores, layout, data);
        space.releaseChunks();
        return file;
    }

    /** Returns a file that is in stores, and still has its chunks. */
    private FileVersion written(int stores, Layout layout, byte[] data) {
        space = new SpaceWithStores(stores);
        space.setPolicy(layout);
        FileVersion file = space.put("file", data);
        space.pass(MINUTE);
        return file;
    }

    private FileVersion interruptedAfterOneStripe(byte[] data) {
        space = new SpaceWithStores(2);
        space.setPolicy(TWO_COPIES);
        FileVersion file = space.put("file", data);
        SpaceMove move = space.newMove();
        for (int step = 0; step < 3; step++) {  // scan, begin, first stripe
            move.step(space.now);
        }
        assertThat(space.keys()).hasSize(2);
        space.restartJobs();
        return file;
    }

    private static void assertFails(Problem problem, Runnable action) {
        assertThatThrownBy(action::run).isInstanceOfSatisfying(ProblemException.class,
                failure -> assertThat(failure.problem()).isEqualTo(problem));
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    private static void releaseWhenOneWaits(Semaphore stall) {
        try {
            Awaitility.await().until(() -> stall.hasQueuedThreads() && !TestThreads.in("Bulkhead.acquire").isEmpty());
        } finally {
            stall.release(1_000_000);
        }
    }
}
