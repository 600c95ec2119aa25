package apidrive.chunk.postgres;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static apidrive.chunk.ChunkStoreContract.puts;
import static apidrive.common.problem.Problem.OBJECT_DELETED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import apidrive.chunk.Inventory;
import apidrive.chunk.InventoryEntry;
import apidrive.chunk.Lease;
import apidrive.chunk.Put;
import apidrive.chunk.PutResult;
import apidrive.chunk.Releases;
import apidrive.common.fsck.Check;
import apidrive.common.fsck.Finding;
import apidrive.common.job.Background;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.testing.Rounds;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Pins protect the chunks of an object until they are released. */
class PinsTest {
    private static final UUID ONE = new UUID(1, 1);
    private static final UUID OTHER = new UUID(2, 2);
    private static final UUID FIRST = new UUID(0, 0);
    private static final Instant END = NOON.plus(MONTH.lifetime());
    /** Long after every lease has ended. */
    private static final Instant YEARS_LATER = NOON.plus(Duration.ofDays(2_000));
    private static final Chunk A = chunk("a");
    private static final Chunk B = chunk("b");
    private static final Chunk C = chunk("c");
    private static final int PAGE = 100;
    /** Returns 0 if the slot counters and each chunk's pin flag and checksum are correct. */
    private static final String WRONG = "SELECT (" + TestDatabase.SLOT_MISMATCH + ")" + """
                 + (SELECT count(*) FROM apidrive.chunk CROSS JOIN LATERAL (
                        SELECT count(*) > 0 AS has_pins,
                               COALESCE(apidrive.bit_xor(
                                   ('x' || right(replace(pin::text, '-', ''), 16))::bit(64)::bigint), 0) AS checksum
                          FROM apidrive.pin WHERE pin.chunk = chunk.id) AS known
                     WHERE (is_pinned, pins) IS DISTINCT FROM (has_pins, checksum))""";

    private final TestDatabase tenant = TestDatabase.withPartitions(NOON);
    private final Database database = new Database(tenant.runner());
    private final PostgresChunkStore store = new PostgresChunkStore(database, 10_000, MONTH);
    private final Inventory inventory = new PostgresInventory(database);
    private final PostgresPins pins = new PostgresPins(database);
    private final Releases releases = new PostgresReleases(database);

    @BeforeEach
    void open() {
        store.createPartitionsAhead(NOON);
    }

    @AfterEach
    void close() {
        tenant.close();
    }

    @Test
    void a_pinned_chunk_outlives_leases_without_being_rewritten() {
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));
        store.put(puts(B), MONTH.from(NOON));
        sweepAll(YEARS_LATER);

        assertThat(get(store, A.id(), YEARS_LATER).orElseThrow().chunk().data()).isEqualTo(A.data());
        assertThat(get(store, B.id(), YEARS_LATER)).isEmpty();
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data_0")).isOne();
    }

    @Test
    void deletes_the_chunk_when_its_last_pin_is_released() {
        store.put(List.of(pinned(A, ONE), pinned(B, ONE)), MONTH.from(NOON));

        assertThat(release(ONE)).containsExactlyInAnyOrder(A.id(), B.id());
        assertThat(get(store, A.id(), NOON)).isEmpty();
        assertThat(store.slots().used()).isZero();
        assertThat(new DeferredDeletes(database).delete(PAGE)).isEqualTo(2);
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data")).isZero();
        assertThat(tenant.number(WRONG)).isZero();
    }

    @Test
    void chunks_are_stored_while_others_delete_the_same_ones() throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        List<Future<?>> all = new ArrayList<>();
        for (int thread = 0; thread < 8; thread++) {
            long own = 100 + thread;
            all.add(threads.submit(() -> {
                for (int i = 0; i < 40; i++) {
                    UUID pin = new UUID(own, i);
                    assertThat(store.put(List.of(pinned(A, pin), pinned(B, pin), pinned(C, pin)), MONTH.from(NOON)))
                            .allMatch(result -> result.refusal().isEmpty());
                    assertThat(get(store, A.id(), NOON)).isPresent();
                    release(pin);
                }
            }));
        }
        for (Future<?> one : all) {
            one.get();
        }
        threads.shutdown();
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk")).isZero();
        assertThat(tenant.number(WRONG)).isZero();
    }

    @Test
    void pins_a_chunk_that_is_deleted_and_stored_again_during_the_put() throws Exception {
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));
        try (Connection other = tenant.superuser().getConnection()) {
            other.setAutoCommit(false);
            Sql.run(other, "SELECT FROM apidrive.chunk FOR UPDATE");
            Future<?> put = Background.run(() -> store.put(List.of(pinned(A, OTHER)), MONTH.from(NOON)));
            Awaitility.await().until(() -> tenant.number("""
                    SELECT count(*) FROM pg_stat_activity
                     WHERE datname = current_database() AND cardinality(pg_blocking_pids(pid)) > 0""") > 0);
            Sql.run(other, """
                    CREATE TEMP TABLE chunks AS TABLE apidrive.chunk; CREATE TEMP TABLE pins AS TABLE apidrive.pin;
                    DELETE FROM apidrive.pin; DELETE FROM apidrive.chunk;
                    INSERT INTO apidrive.chunk TABLE chunks; INSERT INTO apidrive.pin TABLE pins""");
            other.commit();
            put.get();
        }

        release(ONE);

        assertThat(get(store, A.id(), NOON)).isPresent();
    }

    @Test
    void a_shared_chunk_stays_until_both_pins_are_released() {
        store.put(List.of(pinned(A, ONE), pinned(A, OTHER)), MONTH.from(NOON));
        assertThat(inventory.pins(List.of(A.id()), FIRST, PAGE)).containsEntry(A.id(), Set.of(ONE, OTHER));

        assertThat(release(ONE)).isEmpty();
        assertThat(get(store, A.id(), YEARS_LATER)).isPresent();
        assertThat(release(OTHER)).containsExactly(A.id());
    }

    @Test
    void an_unpinned_chunk_stays_until_its_lease_ends() {
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));
        store.put(puts(A), MONTH.from(NOON));

        assertThat(release(ONE)).isEmpty();
        sweepAll(END.minusSeconds(1));
        assertThat(get(store, A.id(), END.minusSeconds(1))).isPresent();
        assertThat(get(store, A.id(), END)).isEmpty();
        sweepAll(END.plus(Duration.ofDays(2)));
        assertThat(store.slots().used()).isZero();
        assertThat(tenant.number(WRONG)).isZero();
    }

    @Test
    void a_chunk_pinned_later_survives_its_expiry_partition() {
        store.put(puts(A), MONTH.from(NOON));
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));
        sweepAll(YEARS_LATER);

        assertThat(get(store, A.id(), YEARS_LATER).orElseThrow().chunk().data()).isEqualTo(A.data());
        assertThat(tenant.number("SELECT expiry_partition FROM apidrive.chunk")).isZero();
    }

    @Test
    void only_an_explicit_renewal_leases_a_pinned_chunk() {
        store.put(List.of(pinned(A, ONE), pinned(B, ONE)), MONTH.from(NOON));

        assertThat(store.renew(List.of(A.id()), MONTH.from(NOON), true)).isEmpty();
        assertThat(store.renew(List.of(B.id()), MONTH.from(NOON), false)).containsEntry(B.id(), END);
        assertThat(release(ONE)).containsExactly(A.id());
        assertThat(get(store, B.id(), NOON)).isPresent();
    }

    @Test
    void the_database_refuses_to_delete_a_pinned_chunk() {
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));

        assertThatThrownBy(() -> tenant.execute("DELETE FROM apidrive.chunk")).rootCause()
                .hasMessageContaining("foreign key");
    }

    @Test
    void a_released_pin_is_refused_for_good() {
        releases.add(List.of(ONE), NOON);

        assertThat(store.put(List.of(pinned(A, ONE)), MONTH.from(NOON)).get(0).refusal()).contains(OBJECT_DELETED);
        assertThat(store.put(List.of(copy(A, ONE)), MONTH.from(NOON)).get(0).refusal()).contains(OBJECT_DELETED);
        assertThat(store.put(List.of(copy(A, ONE, OTHER)), MONTH.from(NOON)).get(0).refusal()).isEmpty();
        assertThat(inventory.pin(Map.of(A.id(), Set.of(ONE)))).containsExactly(A.id());
        assertThat(inventory.pins(List.of(A.id()), FIRST, PAGE)).containsEntry(A.id(), Set.of(OTHER));
    }

    @Test
    void a_released_pin_does_not_affect_the_rest_of_its_batch() {
        store.put(List.of(pinned(A, OTHER)), MONTH.from(NOON));
        releases.add(List.of(ONE), NOON);

        assertThat(store.put(List.of(pinned(A, ONE), pinned(B, OTHER)), MONTH.from(NOON)))
                .extracting(PutResult::refusal).containsExactly(Optional.of(OBJECT_DELETED), Optional.empty());

        assertThat(inventory.pins(List.of(A.id(), B.id()), FIRST, PAGE))
                .isEqualTo(Map.of(A.id(), Set.of(OTHER), B.id(), Set.of(OTHER)));
        assertThat(tenant.number(WRONG)).isZero();
    }

    @Test
    void a_repeated_release_does_not_affect_newer_objects() {
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));
        release(ONE);
        store.put(List.of(pinned(A, OTHER)), MONTH.from(NOON));
        release(ONE);

        assertThat(get(store, A.id(), YEARS_LATER)).isPresent();
        assertThat(tenant.texts("SELECT pin::text FROM apidrive.released_pin")).containsExactly(ONE.toString());
    }

    @Test
    void adds_pins_from_peers_only_to_existing_chunks() {
        store.put(puts(A), MONTH.from(NOON));

        assertThat(inventory.pin(Map.of(A.id(), Set.of(ONE), B.id(), Set.of(ONE)))).containsExactly(A.id());
        assertThat(inventory.find(List.of(A.id()), NOON).get(0).pins()).isEqualTo(ONE.getLeastSignificantBits());
        assertThat(pins.lacking(ONE, List.of(A.id(), B.id()))).isEmpty();
        assertThat(pins.lacking(OTHER, List.of(A.id(), B.id()))).containsExactly(A.id());
        assertThat(pins.after(FIRST, PAGE)).containsExactly(ONE);
    }

    @Test
    void lists_each_pin_once() {
        store.put(List.of(pinned(A, ONE), pinned(B, ONE), pinned(A, OTHER)), MONTH.from(NOON));

        assertThat(pins.after(FIRST, PAGE)).containsExactly(ONE, OTHER);
        assertThat(pins.after(FIRST, 1)).containsExactly(ONE);
        assertThat(pins.after(ONE, PAGE)).containsExactly(OTHER);
    }

    @Test
    void does_not_release_a_copy_pinned_since_the_listing() {
        store.put(List.of(pinned(A, ONE), pinned(B, ONE)), MONTH.from(NOON));
        List<InventoryEntry> listed = inventory.find(List.of(A.id(), B.id()), NOON);
        store.put(List.of(pinned(A, OTHER)), MONTH.from(NOON));

        assertThat(inventory.release(listed)).isOne();
        assertThat(get(store, A.id(), NOON)).isPresent();
        assertThat(tenant.number(WRONG)).isZero();
    }

    @Test
    void damaged_bytes_are_repaired_and_keep_their_pins() {
        store.put(List.of(pinned(A, ONE)), MONTH.from(NOON));
        tenant.execute("UPDATE apidrive.chunk SET damaged_at = now(), size = 7");
        tenant.execute("UPDATE apidrive.slot_shard SET room = room + 6, bytes = bytes + 6 WHERE shard = 0");
        store.put(List.of(pinned(A, OTHER)), MONTH.from(NOON));

        assertThat(inventory.pins(List.of(A.id()), FIRST, PAGE)).containsEntry(A.id(), Set.of(ONE, OTHER));
        assertThat(tenant.number(WRONG)).isZero();
    }

    @Test
    void repairs_wrong_pin_flags_and_checksums_without_deleting_chunks() {
        store.put(List.of(pinned(A, ONE), pinned(C, ONE)), MONTH.from(NOON));
        store.put(puts(B), MONTH.from(NOON));
        tenant.execute("UPDATE apidrive.chunk SET is_pinned = NOT is_pinned WHERE id <> '" + C.id() + "'");
        tenant.execute("UPDATE apidrive.chunk SET pins = 7 WHERE id = '" + C.id() + "'");
        Check check = new PinCheck(database, MONTH, () -> NOON);
        List<Finding> found = check.check("").findings();

        assertThat(found).extracting(Finding::kind)
                .containsExactly(Finding.Kind.PIN_MARK_WRONG, Finding.Kind.PIN_MARK_WRONG,
                Finding.Kind.PIN_MARK_WRONG);
        found.forEach(one -> one.repair().orElseThrow().run());
        assertThat(check.check("").findings()).isEmpty();
        assertThat(tenant.number(WRONG)).isZero();
        assertThat(inventory.find(List.of(A.id(), B.id(), C.id()), NOON)).hasSize(3);
    }

    @Test
    void searches_three_times_for_rows_of_a_released_pin() {
        store.put(List.of(pinned(A, OTHER)), MONTH.from(NOON));
        releases.add(List.of(ONE), NOON);
        for (Duration since : List.of(Duration.ZERO, PostgresReleases.SEARCH_SOON, PostgresReleases.SEARCH_AGAIN)) {
            Instant now = NOON.plus(since);
            // simulates the late commit of a transaction that began before the release
            tenant.execute("INSERT INTO apidrive.pin (pin, chunk) VALUES ('" + ONE + "', '" + A.id() + "')");
            assertThat(releases.due(now, PAGE)).containsExactly(ONE);
            releases.free(ONE, PAGE, now);
            assertThat(pins.after(FIRST, PAGE)).doesNotContain(ONE);
            assertThat(releases.due(now, PAGE)).isEmpty();
        }
        assertThat(releases.due(YEARS_LATER, PAGE)).isEmpty();
    }

    @Test
    void released_pins_are_forgotten_after_60_days() {
        releases.add(List.of(ONE, OTHER), NOON);

        Instant later = NOON.plus(Duration.ofDays(60));
        assertThat(releases.purge(later, PAGE)).as("before their rows were searched for").isZero();
        List.of(ONE, OTHER).forEach(pin -> releases.free(pin, PAGE, later));
        assertThat(releases.purge(later, PAGE)).isEqualTo(2);
    }

    @Test
    void processes_a_release_after_the_clock_goes_back() {
        releases.add(List.of(ONE), YEARS_LATER);
        assertThat(releases.due(NOON, PAGE)).isEmpty();

        assertThat(releases.purge(NOON, PAGE)).isZero();
        assertThat(releases.due(NOON, PAGE)).containsExactly(ONE);
    }

    @Test
    void an_owner_stays_marked_unreachable_until_it_answers() {
        Instant later = NOON.plusSeconds(1);
        List.of(ONE, OTHER).forEach(pin -> assertThat(pins.markUnreachable(pin, NOON)).isEqualTo(NOON));
        pins.markReachable(List.of(new UUID(OTHER.getMostSignificantBits(), 7)));

        assertThat(pins.markUnreachable(ONE, later)).isEqualTo(NOON);
        assertThat(pins.markUnreachable(OTHER, later)).isEqualTo(later);
    }

    @Test
    void remembers_the_last_checked_pin() {
        assertThat(pins.lastChecked()).isEqualTo(new UUID(0, 0));

        pins.saveLastChecked(ONE);

        assertThat(pins.lastChecked()).isEqualTo(ONE);
    }

    @Test
    void a_chunk_stored_during_its_last_release_survives() throws Exception {
        ExecutorService executor = Executors.newFixedThreadPool(2);
        CyclicBarrier start = new CyclicBarrier(2);
        Random random = new Random(5);
        for (int round = 0; round < 60; round++) {
            UUID old = new UUID(3, round);
            UUID fresh = new UUID(4, round);
            List<Chunk> chunks = IntStream.range(0, 12).mapToObj(_ -> chunk("raced " + random.nextLong())).toList();
            store.put(chunks.stream().map(one -> pinned(one, old)).toList(), MONTH.from(NOON));
            boolean hasLease = round % 3 == 0;
            long pause = random.nextInt(3_000);
            Future<List<PutResult>> putting = executor.submit(() -> {
                start.await();
                TimeUnit.MICROSECONDS.sleep(pause);
                return store.put(hasLease ? puts(chunks) : chunks.stream().map(one -> pinned(one, fresh)).toList(),
                        MONTH.from(NOON.plusSeconds(1)));
            });
            Future<Set<ChunkId>> releasing = executor.submit(() -> {
                start.await();
                return release(old);
            });
            releasing.get();
            assertThat(putting.get()).allSatisfy(result -> assertThat(result.refusal()).isEmpty());

            assertThat(inventory.find(chunks.stream().map(Chunk::id).toList(), NOON)).hasSize(chunks.size());
            if (!hasLease) {
                assertThat(release(fresh)).hasSize(chunks.size());
            }
        }
        executor.shutdown();
        assertThat(tenant.number(WRONG)).isZero();
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk_data"))
                .isEqualTo(tenant.number("SELECT count(*) FROM apidrive.chunk")
                + tenant.number("SELECT count(*) FROM apidrive.deferred_delete"));
    }

    @Test
    void counters_and_pin_flags_stay_correct_under_random_operations() {
        Random random = new Random(11);
        List<UUID> objects = new ArrayList<>();
        Instant now = NOON;
        for (int i = 0; i < Rounds.of(200, 400); i++) {
            now = now.plus(Duration.ofHours(random.nextInt(5)));
            Lease.Term term = MONTH.from(now);
            store.createPartitionsAhead(now);
            Chunk some = chunk("x".repeat(random.nextInt(40)));
            switch (random.nextInt(7)) {
                case 0, 1, 2 -> {
                    objects.add(new UUID(9, i));
                    store.put(IntStream.range(0, 1 + random.nextInt(6)).mapToObj(
                            _ -> pinned(chunk("x".repeat(random.nextInt(40))), objects.getLast()))
                            .toList(), term);
                }
                case 3 -> store.put(puts(some), term);
                case 4 -> {
                    if (!objects.isEmpty()) {
                        UUID pin = objects.remove(random.nextInt(objects.size()));
                        releases.add(List.of(pin), now);
                        releases.free(pin, PAGE, now);
                    }
                }
                case 5 -> inventory.release(inventory.find(List.of(some.id()), now));
                default -> store.sweep(now);
            }
            assertThat(tenant.number(WRONG)).as("after step %d", i).isZero();
        }
        assertThat(tenant.number("SELECT count(*) FROM apidrive.chunk")).isPositive();
    }

    /** Returns the chunks that were deleted. */
    private Set<ChunkId> release(UUID pin) {
        releases.add(List.of(pin), NOON);
        return releases.free(pin, PAGE, NOON).chunks();
    }

    private void sweepAll(Instant now) {
        for (int steps = 0; store.sweep(now); steps++) {
            assertThat(steps).as("a sweep comes to an end").isLessThan(10_000);
        }
    }

    private static Put pinned(Chunk chunk, UUID pin) {
        return Put.pinned(chunk, 3, List.of(), pin, Optional.empty());
    }

    private static Put copy(Chunk chunk, UUID... pins) {
        return peerCopy(chunk, 3, Instant.EPOCH, Set.of(pins));
    }
}
