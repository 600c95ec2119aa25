package apidrive.chunk;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.ID_TAKEN;
import static apidrive.common.problem.Problem.NO_FREE_SLOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

import apidrive.cluster.replication.replica.HealQueue;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What every {@link ChunkStore} does; each implementation runs it on an empty store. */
public abstract class ChunkStoreContract {
    public static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");
    public static final Lease MONTH = new Lease(Duration.ofDays(30));
    public static final int SLOTS = 2_000;
    /** So few slots that transactions must add chunks one after another. */
    private static final int FEW = 20;
    private static final NodeId NEAR = new NodeId(new UUID(1, 1));
    private static final NodeId FAR = new NodeId(new UUID(2, 2));

    private ChunkStore chunks;

    /** An empty store with this number of slots, ready for leases that begin at {@link #NOON} and later. */
    public abstract ChunkStore emptyStore(int slots);

    /** The heal queue that receives the hints of the store. */
    public abstract HealQueue heals();

    /** Stores different bytes under the chunk's id, to simulate a collision of SHA-256 prefixes. */
    public abstract void injectCollision(Chunk chunk);

    public static Chunk chunk(String text) {
        return Chunk.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** A copy that a peer sends. */
    public static Put peerCopy(Chunk chunk, int copies, Instant leasedUntil, Set<UUID> pins) {
        return new Put(chunk, copies, false, leasedUntil, List.of(), pins, Optional.empty(), Set.of());
    }

    /** Returns a client's put for each chunk. */
    public static List<Put> puts(Chunk... chunks) {
        return puts(List.of(chunks));
    }

    public static List<Put> puts(List<Chunk> chunks) {
        return chunks.stream().map(chunk -> Put.leased(chunk, 3, List.of())).toList();
    }

    /** Reads one chunk; throws CHUNK_DAMAGED. */
    public static Optional<StoredChunk> get(ChunkStore store, ChunkId id, Instant now) {
        return Optional.ofNullable(store.get(List.of(id), now).get(id)).map(result -> result.orThrow(id));
    }

    @BeforeEach
    void start() {
        chunks = emptyStore(SLOTS);
    }

    @Test
    void returns_the_stored_bytes_until_the_lease_ends() {
        PutResult result = put(chunk("a"), NOON);

        assertThat(result.refusal()).isEmpty();
        assertThat(result.leasedUntil()).isEqualTo(NOON.plus(MONTH.lifetime()));
        StoredChunk found = get(chunks, chunk("a").id(), result.leasedUntil().minusMillis(1)).orElseThrow();
        assertThat(found.chunk().data()).isEqualTo(chunk("a").data());
        assertThat(found.leasedUntil()).isEqualTo(result.leasedUntil());
        assertThat(get(chunks, chunk("a").id(), result.leasedUntil())).isEmpty();
    }

    @Test
    void stores_the_smallest_and_the_largest_chunk() {
        byte[] largest = new byte[Chunk.MAX_BYTES];
        new Random(7).nextBytes(largest);
        for (Chunk chunk : List.of(Chunk.of(new byte[0]), Chunk.of(largest))) {
            put(chunk, NOON);
            assertThat(get(chunks, chunk.id(), NOON).orElseThrow().chunk().data()).isEqualTo(chunk.data());
        }
    }

    @Test
    void does_not_find_a_chunk_that_was_never_stored() {
        assertThat(get(chunks, chunk("never").id(), NOON)).isEmpty();
        assertThat(chunks.info(chunk("never").id(), NOON)).isEmpty();
        assertThat(chunks.renew(List.of(chunk("never").id()), MONTH.from(NOON), false)).isEmpty();
    }

    @Test
    void reads_several_chunks_and_omits_unknown_ones() {
        Instant later = NOON.plus(Duration.ofDays(3));
        put(chunk("today's"), NOON);
        createPartitions(later);
        put(chunk("later"), later);
        Map<ChunkId, GetResult> found = chunks.get(List.of(chunk("later").id(), chunk("never").id(),
                chunk("today's").id()), later);

        assertThat(found).containsOnlyKeys(chunk("today's").id(), chunk("later").id());
        found.forEach((id, result) -> assertThat(result.orThrow(id).chunk().id()).isEqualTo(id));
        assertThat(found.get(chunk("today's").id()).stored().leasedUntil()).isEqualTo(NOON.plus(MONTH.lifetime()));
    }

    @Test
    void describes_a_chunk_without_its_bytes() {
        put(chunk("told"), NOON);
        ChunkInfo info = chunks.info(chunk("told").id(), NOON).orElseThrow();

        assertThat(info).isEqualTo(new ChunkInfo(chunk("told").id(), chunk("told").digest(), 4,
                Optional.of(NOON.plus(MONTH.lifetime()))));
    }

    @Test
    void identical_chunks_use_one_slot() {
        chunks.put(puts(chunk("same"), chunk("other"), chunk("same")), MONTH.from(NOON));
        put(chunk("same"), NOON.plusSeconds(1));

        assertThat(chunks.slots()).isEqualTo(new Slots(SLOTS, 2));
    }

    @Test
    void returns_results_in_the_order_of_the_puts() {
        put(chunk("old"), NOON);
        Instant later = NOON.plusSeconds(30);
        List<PutResult> results = chunks.put(puts(chunk("z"), chunk("old"), chunk("a")), MONTH.from(later));

        assertThat(results).extracting(PutResult::leasedUntil).containsExactly(later.plus(MONTH.lifetime()),
                NOON.plus(MONTH.lifetime()), later.plus(MONTH.lifetime()));
    }

    @Test
    void storing_again_after_a_minute_restarts_the_lease() {
        put(chunk("again"), NOON);
        Instant atOnce = NOON.plusSeconds(60);
        Instant later = NOON.plusSeconds(61);

        assertThat(put(chunk("again"), atOnce).leasedUntil()).isEqualTo(NOON.plus(MONTH.lifetime()));
        assertThat(put(chunk("again"), later).leasedUntil()).isEqualTo(later.plus(MONTH.lifetime()));
        assertThat(get(chunks, chunk("again").id(), later).orElseThrow().leasedUntil())
                .isEqualTo(later.plus(MONTH.lifetime()));
    }

    @Test
    void renews_at_most_once_a_day() {
        put(chunk("hot"), NOON);
        Instant soon = NOON.plus(Duration.ofHours(23));
        Instant nextDay = NOON.plus(Duration.ofHours(25));

        assertThat(renew("hot", soon)).isEqualTo(NOON.plus(MONTH.lifetime()));
        assertThat(renew("hot", nextDay)).isEqualTo(nextDay.plus(MONTH.lifetime()));
        assertThat(get(chunks, chunk("hot").id(), NOON.plus(MONTH.lifetime()))).isPresent();
    }

    @Test
    void does_not_renew_an_expired_lease() {
        put(chunk("gone"), NOON);

        assertThat(chunks.renew(List.of(chunk("gone").id()), MONTH.from(NOON.plus(MONTH.lifetime())),
                false)).isEmpty();
    }

    @Test
    void storing_an_expired_chunk_again_renews_it() {
        put(chunk("again"), NOON);
        Instant later = NOON.plus(MONTH.lifetime()).plusSeconds(1);
        createPartitions(later);
        PutResult result = put(chunk("again"), later);

        assertThat(result.leasedUntil()).isEqualTo(later.plus(MONTH.lifetime()));
        assertThat(get(chunks, chunk("again").id(), later).orElseThrow().chunk().data())
                .isEqualTo(chunk("again").data());
        assertThat(chunks.slots().used()).isEqualTo(1);
    }

    @Test
    void refuses_only_the_chunk_whose_id_collides() {
        injectCollision(chunk("mine"));
        List<PutResult> results = chunks.put(puts(chunk("before"), chunk("mine"), chunk("after")), MONTH.from(NOON));

        assertThat(results).extracting(result -> result.refusal().orElse(null)).containsExactly(null, ID_TAKEN, null);
    }

    @Test
    void a_full_store_refuses_new_chunks_but_still_renews() {
        chunks = emptyStore(2);
        chunks.put(puts(chunk("1"), chunk("2")), MONTH.from(NOON));
        List<PutResult> results = chunks.put(puts(chunk("3"), chunk("1")), MONTH.from(NOON.plus(Duration.ofDays(2))));

        assertThat(results.get(0).refusal()).contains(NO_FREE_SLOT);
        assertThat(results.get(1).leasedUntil()).isEqualTo(NOON.plus(Duration.ofDays(32)));
        assertThat(chunks.slots()).isEqualTo(new Slots(2, 2));
        assertThat(get(chunks, chunk("3").id(), NOON)).isEmpty();
    }

    @Test
    void pinned_chunks_share_a_slot_that_a_leased_one_takes_alone() {
        chunks = emptyStore(2);
        put(chunk("leased"), NOON);
        List<Put> pinned = IntStream.range(10, 50)
                .mapToObj(i -> Put.pinned(chunk("file " + i), 3, List.of(), new UUID(3, i), Optional.empty()))
                .toList();

        chunks.put(pinned.subList(0, 1), MONTH.from(NOON));

        assertThat(chunks.slots()).isEqualTo(new Slots(2, 2));
        assertThat(put(chunk("another"), NOON).refusal()).contains(NO_FREE_SLOT);
        assertThat(chunks.put(pinned, MONTH.from(NOON))).filteredOn(result -> result.refusal().isEmpty())
                .as("7 bytes and 2 KiB each").hasSize(31);
        assertThat(put(chunk("file 10"), NOON).refusal()).as("a lease needs no more room").isEmpty();
        assertThat(chunks.slots()).isEqualTo(new Slots(2, 2));
    }

    @ParameterizedTest(name = "of {0} slots")
    @ValueSource(ints = {FEW, SLOTS})
    void a_copy_brings_its_copy_count_and_a_capped_lease(int slots) {
        chunks = emptyStore(slots);
        Instant end = NOON.plus(Duration.ofDays(11));
        List<PutResult> results = chunks.put(List.of(peerCopy(chunk("own"), 5, end, Set.of()),
                peerCopy(chunk("too long"), 1, NOON.plus(Duration.ofDays(900)), Set.of())), MONTH.from(NOON));

        assertThat(results).containsExactly(PutResult.stored(end), PutResult.stored(NOON.plus(MONTH.lifetime())));
        StoredChunk own = get(chunks, chunk("own").id(), end.minusMillis(1)).orElseThrow();
        assertThat(own.copies()).isEqualTo(5);
        assertThat(own.leasedUntil()).isEqualTo(end);
        assertThat(own.chunk().data()).isEqualTo(chunk("own").data());
        assertThat(get(chunks, chunk("own").id(), end)).isEmpty();
        assertThat(get(chunks, chunk("too long").id(), NOON).orElseThrow().copies()).isEqualTo(1);
    }

    @Test
    void refuses_a_copy_whose_lease_has_expired() {
        List<PutResult> results = chunks.put(List.of(peerCopy(chunk("over"), 3, NOON, Set.of()),
                peerCopy(chunk("alive"), 3, NOON.plusSeconds(1), Set.of())), MONTH.from(NOON));

        assertThat(results.get(0).refusal()).contains(CHUNK_NOT_FOUND);
        assertThat(results.get(1).refusal()).isEmpty();
        assertThat(chunks.put(List.of(peerCopy(chunk("over"), 3, Instant.EPOCH, Set.of())), MONTH.from(NOON))
                .get(0).refusal())
                .contains(CHUNK_NOT_FOUND);
        assertThat(chunks.slots().used()).isEqualTo(1);
    }

    @ParameterizedTest(name = "of {0} slots")
    @ValueSource(ints = {FEW, SLOTS})
    void a_second_copy_only_raises_lease_and_copy_count(int slots) {
        chunks = emptyStore(slots);
        Instant middle = NOON.plus(Duration.ofDays(10));
        chunks.put(List.of(peerCopy(chunk("a"), 3, middle, Set.of()), peerCopy(chunk("b"), 3, middle, Set.of())),
                MONTH.from(NOON));
        List<PutResult> results = chunks.put(List.of(peerCopy(chunk("a"), 2, middle.plusSeconds(1), Set.of()),
                peerCopy(chunk("b"), 4, middle.minusSeconds(1), Set.of())), MONTH.from(NOON));

        assertThat(results).containsExactly(PutResult.stored(middle.plusSeconds(1)), PutResult.stored(middle));
        assertThat(get(chunks, chunk("a").id(), NOON).orElseThrow().copies()).isEqualTo(3);
        assertThat(get(chunks, chunk("b").id(), NOON).orElseThrow().copies()).isEqualTo(4);
        assertThat(get(chunks, chunk("a").id(), NOON).orElseThrow().leasedUntil()).isEqualTo(middle.plusSeconds(1));
        assertThat(chunks.slots().used()).isEqualTo(2);
    }

    @Test
    void a_client_can_raise_but_not_lower_the_copy_count() {
        chunks.put(List.of(Put.leased(chunk("a"), 3, List.of())), MONTH.from(NOON));
        PutResult raised = chunks.put(List.of(Put.leased(chunk("a"), 5, List.of())),
                MONTH.from(NOON.plusSeconds(1))).get(0);
        chunks.put(List.of(Put.leased(chunk("a"), 1, List.of())), MONTH.from(NOON.plusSeconds(2)));

        assertThat(get(chunks, chunk("a").id(), NOON).orElseThrow().copies()).isEqualTo(5);
        assertThat(get(chunks, chunk("a").id(), NOON).orElseThrow().leasedUntil()).isEqualTo(raised.leasedUntil());
    }

    @ParameterizedTest(name = "of {0} slots")
    @ValueSource(ints = {FEW, SLOTS})
    void stores_a_mixed_batch_across_several_expiry_partitions(int slots) {
        chunks = emptyStore(slots);
        put(chunk("known"), NOON);
        List<Put> mixed = new ArrayList<>(puts(chunk("a user's"), chunk("known"), chunk("both's")));
        for (int day = 1; day <= 6; day++) {
            mixed.add(peerCopy(chunk("day " + day), 2, NOON.plus(Duration.ofDays(4 * day)), Set.of()));
        }
        mixed.add(peerCopy(chunk("both's"), 7, NOON.plus(Duration.ofDays(2)), Set.of()));
        List<PutResult> results = chunks.put(mixed, MONTH.from(NOON));

        assertThat(results).extracting(PutResult::refusal).allMatch(Optional::isEmpty);
        for (int i = 0; i < mixed.size(); i++) {
            StoredChunk found = get(chunks, mixed.get(i).chunk().id(), NOON).orElseThrow();
            assertThat(found.chunk().data()).isEqualTo(mixed.get(i).chunk().data());
            assertThat(found.leasedUntil()).isEqualTo(results.get(i).leasedUntil());
        }
        assertThat(results.get(2)).isEqualTo(results.get(9)).isEqualTo(PutResult.stored(NOON.plus(MONTH.lifetime())));
        assertThat(get(chunks, chunk("both's").id(), NOON).orElseThrow().copies()).isEqualTo(7);
        assertThat(chunks.slots().used()).isEqualTo(9);
    }

    @ParameterizedTest(name = "of {0} slots")
    @ValueSource(ints = {FEW, SLOTS})
    void records_each_hint_once_and_with_a_delay(int slots) {
        chunks = emptyStore(slots);
        put(chunk("known"), NOON);
        for (int i = 0; i < 2; i++) {
            chunks.put(List.of(Put.leased(chunk("new"), 3, List.of(NEAR, FAR)),
                    Put.leased(chunk("known"), 3, List.of(FAR)),
                    Put.leased(chunk("nothing"), 1, List.of())), MONTH.from(NOON));
        }
        Instant due = NOON.plus(Put.HINT_DELAY);

        assertThat(heals().claim(due.minusMillis(1), 10, Put.HINT_DELAY)).isEmpty();
        assertThat(heals().claim(due, 10, Put.HINT_DELAY)).extracting(HealQueue.Task::hint).containsExactlyInAnyOrder(
                new HealQueue.Hint(chunk("new").id(), NEAR, Set.of()),
                new HealQueue.Hint(chunk("new").id(), FAR, Set.of()),
                new HealQueue.Hint(chunk("known").id(), FAR, Set.of()));
    }

    @ParameterizedTest(name = "of {0} slots")
    @ValueSource(ints = {0, SLOTS})
    void records_no_hint_for_a_refused_chunk(int slots) {
        chunks = emptyStore(slots);
        injectCollision(chunk("mine"));
        List<PutResult> results = chunks.put(List.of(Put.leased(chunk("mine"), 3, List.of(NEAR)),
                Put.leased(chunk("another"), 3, List.of(FAR))), MONTH.from(NOON));

        assertThat(results.get(0).refusal()).contains(ID_TAKEN);
        assertThat(results.get(1).refusal()).isEqualTo(slots == 0 ? Optional.of(NO_FREE_SLOT) : Optional.empty());
        assertThat(heals().backlog(NOON).hints()).isEqualTo(slots == 0 ? 0 : 1);
    }

    @Test
    void frees_only_the_slots_of_expired_chunks() {
        put(chunk("old"), NOON);
        createPartitions(NOON.plus(Duration.ofDays(3)));
        put(chunk("young"), NOON.plus(Duration.ofDays(3)));
        sweepAll(NOON.plus(Duration.ofDays(31)));

        assertThat(chunks.slots().used()).isEqualTo(1);
        assertThat(get(chunks, chunk("young").id(), NOON.plus(Duration.ofDays(31)))).isPresent();
        assertThat(get(chunks, chunk("old").id(), NOON)).isEmpty();
    }

    private PutResult put(Chunk chunk, Instant now) {
        return chunks.put(puts(chunk), MONTH.from(now)).get(0);
    }

    private Instant renew(String text, Instant now) {
        Map<ChunkId, Instant> renewed = chunks.renew(List.of(chunk(text).id()), MONTH.from(now), true);
        return renewed.get(chunk(text).id());
    }

    @Test
    void counts_expired_chunks_until_they_are_swept() {
        put(chunk("old"), NOON);
        Instant later = NOON.plus(Duration.ofDays(40));
        createPartitions(later);
        assertThat(chunks.due(NOON)).isZero();
        assertThat(chunks.due(later)).isEqualTo(1);
        sweepAll(later);
        assertThat(chunks.due(later)).isZero();
    }

    private void sweepAll(Instant now) {
        while (chunks.sweep(now)) {
            assertThat(chunks.slots().used()).isNotNegative();
        }
    }

    /** Creates the expiry partitions for leases that begin at {@code now}, if the store needs any. */
    public void createPartitions(Instant now) {
        assertThat(now).isAfter(NOON);
    }
}
