package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.MONTH;
import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static apidrive.chunk.ChunkStoreContract.get;
import static apidrive.chunk.ChunkStoreContract.peerCopy;
import static apidrive.chunk.ChunkStoreContract.puts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.IdPrefix;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every {@link Inventory} does; each implementation runs it on an empty store. */
public abstract class InventoryContract {
    private static final Instant END = NOON.plus(MONTH.lifetime());
    private static final List<IdPrefix> ALL = List.of(IdPrefix.ALL);
    private static final ChunkId FIRST = new ChunkId(IdPrefix.ALL.first());
    private static final List<ChunkId> IDS = IntStream.range(0, 500).mapToObj(i -> chunk("chunk " + i).id())
            .sorted().toList();

    private ChunkStore chunks;
    private Inventory inventory;

    /** An empty store that is ready for leases that begin at {@link ChunkStoreContract#NOON}. */
    public abstract ChunkStore emptyStore();

    /** The inventory of the store from {@link #emptyStore}. */
    public abstract Inventory inventory();

    @BeforeEach
    void start() {
        chunks = emptyStore();
        inventory = inventory();
    }

    @Test
    void lists_chunks_page_by_page_in_id_order() {
        putAll();
        List<InventoryEntry> first = inventory.list(ALL, FIRST, 300, NOON);
        List<InventoryEntry> second = inventory.list(ALL, first.get(299).id(), 300, NOON);

        assertThat(first).extracting(InventoryEntry::id).isEqualTo(IDS.subList(0, 300));
        assertThat(second).extracting(InventoryEntry::id).isEqualTo(IDS.subList(300, 500));
        assertThat(first.get(0)).isEqualTo(new InventoryEntry(IDS.get(0), 3, END));
        assertThat(inventory.list(ALL, IDS.get(499), 300, NOON)).isEmpty();
    }

    @Test
    void lists_only_the_requested_partitions() {
        putAll();
        List<IdPrefix> some = prefixes(6, 3, 17, 4, 63, 0, 40);
        List<ChunkId> expected = IDS.stream().filter(id -> some.contains(IdPrefix.of(id, 6))).toList();
        assertThat(expected).hasSizeGreaterThan(20);

        assertThat(inventory.list(some, FIRST, 1_000, NOON)).extracting(InventoryEntry::id).isEqualTo(expected);
        assertThat(inventory.list(some, expected.get(9), 5, NOON)).extracting(InventoryEntry::id)
                .isEqualTo(expected.subList(10, 15));
        assertThat(inventory.list(List.of(), FIRST, 5, NOON)).isEmpty();
    }

    @Test
    void omits_expired_chunks() {
        putAll();

        assertThat(inventory.list(ALL, FIRST, 10, END.minusSeconds(1))).hasSize(10);
        assertThat(inventory.list(ALL, FIRST, 10, END)).isEmpty();
        assertThat(inventory.find(IDS, END)).isEmpty();
        assertThat(inventory.summaries(ALL, 0, END)).isEmpty();
    }

    @Test
    void returns_entries_only_for_stored_ids() {
        put("kept", 5);

        assertThat(inventory.find(List.of(chunk("never").id(), chunk("kept").id()), NOON))
                .containsExactly(new InventoryEntry(chunk("kept").id(), 5, END));
    }

    @Test
    void summarizes_by_partition_and_wanted_copies() {
        putAll();
        put("two copies", 2);
        List<Summary> sums = inventory.summaries(ALL, 4, NOON);

        assertThat(sums).isSortedAccordingTo(Comparator.comparing(Summary::prefix).thenComparing(Summary::copies));
        assertThat(sums).filteredOn(sum -> sum.copies() == 2).extracting(Summary::prefix, Summary::count)
                .containsExactly(tuple(IdPrefix.of(chunk("two copies").id(), 4), 1L));
        for (IdPrefix partition : prefixes(4, LongStream.range(0, 16).toArray())) {
            assertThat(sums).filteredOn(sum -> sum.copies() == 3 && sum.prefix().equals(partition))
                    .extracting(Summary::count)
                    .containsExactly(IDS.stream().filter(partition::contains).count());
        }
        assertThat(inventory.summaries(ALL, 0, NOON)).filteredOn(sum -> sum.copies() == 3)
                .extracting(Summary::sum).containsExactly(sums.stream().filter(sum -> sum.copies() == 3)
                        .mapToLong(Summary::sum).reduce(0, (one, other) -> one ^ other));
    }

    @Test
    void a_summary_is_independent_of_other_requested_partitions() {
        putAll();
        for (int bits : List.of(6, 8, 9, 16, 17, 24, 48)) {
            List<Summary> all = inventory.summaries(ALL, bits, NOON);
            for (List<IdPrefix> some
                    : List.of(prefixes(6, 5), prefixes(6, 5, 6, 60), prefixes(6, LongStream.range(9, 50).toArray()))) {
                assertThat(inventory.summaries(some, bits, NOON)).as("%s bits of %s", bits, some).isNotEmpty()
                        .isEqualTo(all.stream()
                                .filter(sum -> some.contains(new IdPrefix(6, sum.prefix().value() >> bits - 6)))
                                .toList());
            }
            assertThat(all.stream().mapToLong(Summary::count).sum()).isEqualTo(500);
            all.forEach(sum -> assertThat(IDS).anyMatch(sum.prefix()::contains));
        }
        assertThat(inventory.summaries(List.of(), 8, NOON)).isEmpty();
    }

    @Test
    void adding_a_chunk_changes_a_summary_and_removing_restores_it() {
        putAll();
        List<Summary> before = inventory.summaries(ALL, 4, NOON);
        put("one more", 3);
        IdPrefix partition = IdPrefix.of(chunk("one more").id(), 4);

        assertThat(inventory.summaries(ALL, 4, NOON)).filteredOn(sum -> !before.contains(sum))
                .extracting(Summary::prefix).containsExactly(partition);
        release(List.of(chunk("one more").id()));
        assertThat(inventory.summaries(ALL, 4, NOON)).isEqualTo(before);
    }

    @Test
    void merging_only_raises_lease_and_copy_count() {
        put("shorter", 3);
        put("longer", 3);
        inventory.merge(List.of(new InventoryEntry(chunk("shorter").id(), 2, END.plusSeconds(1)),
                new InventoryEntry(chunk("longer").id(), 4, END.minusSeconds(1)),
                new InventoryEntry(chunk("unknown").id(), 8, END)), NOON);

        assertThat(inventory.find(List.of(chunk("shorter").id(), chunk("longer").id(), chunk("unknown").id()), NOON))
                .containsExactlyInAnyOrder(new InventoryEntry(chunk("shorter").id(), 3, END.plusSeconds(1)),
                        new InventoryEntry(chunk("longer").id(), 4, END));
    }

    @Test
    void merging_does_not_revive_an_expired_chunk() {
        put("gone", 3);
        inventory.merge(List.of(new InventoryEntry(chunk("gone").id(), 3, END.plusSeconds(60))), END);

        assertThat(inventory.find(List.of(chunk("gone").id()), END)).isEmpty();
    }

    @Test
    void released_chunks_free_their_slots_and_can_be_stored_again() {
        putAll();
        put("kept", 3);

        List<InventoryEntry> held = inventory.find(IDS, NOON);
        assertThat(inventory.release(held)).isEqualTo(500);
        assertThat(inventory.release(held)).isZero();
        assertThat(chunks.slots().used()).isEqualTo(1);
        assertThat(get(chunks, chunk("kept").id(), NOON)).isPresent();
        assertThat(chunks.put(List.of(peerCopy(chunk("chunk 7"), 3, END, Set.of())), MONTH.from(NOON)).get(0)
                .refusal()).isEmpty();
        assertThat(get(chunks, chunk("chunk 7").id(), NOON)).isPresent();
    }

    @Test
    void does_not_release_chunks_that_changed_since_the_listing() {
        put("as it was", 3);
        put("renewed", 3);
        put("wanted more", 3);
        List<InventoryEntry> listed = inventory.list(ALL, FIRST, 10, NOON);
        chunks.renew(List.of(chunk("renewed").id()), MONTH.from(NOON.plus(MONTH.step()).plusSeconds(1)), false);
        put("wanted more", 4);

        assertThat(inventory.release(listed)).isEqualTo(1);
        assertThat(get(chunks, chunk("as it was").id(), NOON)).isEmpty();
        assertThat(chunks.slots().used()).isEqualTo(2);
    }

    @Test
    void accepts_empty_lists() {
        inventory.merge(List.of(), NOON);

        assertThat(inventory.release(List.of())).isZero();
        assertThat(inventory.find(List.of(), NOON)).isEmpty();
    }

    private void putAll() {
        for (int from = 0; from < 500; from += ChunkStore.MAX_PUT) {
            chunks.put(puts(IntStream.range(from, Math.min(500, from + ChunkStore.MAX_PUT))
                    .mapToObj(i -> chunk("chunk " + i)).toArray(Chunk[]::new)), MONTH.from(NOON));
        }
    }

    private void put(String text, int copies) {
        chunks.put(List.of(Put.leased(chunk(text), copies, List.of())), MONTH.from(NOON));
    }

    private int release(List<ChunkId> ids) {
        return inventory.release(inventory.find(ids, NOON));
    }

    private static List<IdPrefix> prefixes(int bits, long... values) {
        return LongStream.of(values).mapToObj(value -> new IdPrefix(bits, value)).toList();
    }
}
