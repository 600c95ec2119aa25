package apidrive.chunk;

import static apidrive.chunk.ChunkStoreContract.NOON;
import static apidrive.chunk.ChunkStoreContract.chunk;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every {@link BlockList} does; each implementation runs it on an empty list. */
public abstract class BlockListContract {
    private static final ChunkId A = chunk("a").id();
    private static final ChunkId B = chunk("b").id();

    private BlockList blocks;

    public abstract BlockList emptyList();

    @BeforeEach
    void start() {
        blocks = emptyList();
    }

    @Test
    void blocks_a_chunk_until_it_is_unblocked() {
        blocks.change(A, true, NOON);
        assertThat(blocks.isBlocked(A)).isTrue();
        assertThat(blocks.isBlocked(B)).isFalse();

        blocks.change(A, false, NOON);
        assertThat(blocks.isBlocked(A)).isFalse();
    }

    @Test
    void versions_increase_even_if_the_clock_goes_back() {
        long first = blocks.change(A, true, NOON).version();
        long second = blocks.change(A, false, NOON.minusSeconds(3_600)).version();

        assertThat(second).isGreaterThan(first);
    }

    @Test
    void an_older_entry_that_arrives_late_changes_nothing() {
        BlockList.Entry old = blocks.change(A, true, NOON);
        blocks.change(A, false, NOON.plusSeconds(1));
        blocks.merge(List.of(old), NOON.plusSeconds(2));

        assertThat(blocks.isBlocked(A)).isFalse();
    }

    @Test
    void merging_ignores_the_order_and_repetition_of_entries() {
        Random random = new Random(1);
        List<BlockList.Entry> entries = new ArrayList<>(IntStream.range(0, 60)
                .mapToObj(i -> new BlockList.Entry(chunk("chunk " + i % 7).id(), random.nextInt(3),
                        random.nextBoolean(), i % 3, "ab".repeat(i % 3))).toList());
        blocks.merge(entries, NOON);
        List<BlockList.Entry> expected = blocks.after(ChunkId.LOWEST, 100);

        for (int round = 0; round < 20; round++) {
            Collections.shuffle(entries, random);
            BlockList other = new MemoryBlockList();
            entries.forEach(entry -> other.merge(List.of(entry, entry), NOON));
            assertThat(other.after(ChunkId.LOWEST, 100)).isEqualTo(expected);
            blocks.merge(entries.subList(0, 30), NOON);
            assertThat(blocks.after(ChunkId.LOWEST, 100)).isEqualTo(expected);
        }
    }

    @Test
    void lists_entries_page_by_page_in_the_order_of_ids() {
        List<ChunkId> ids = IntStream.range(0, 25).mapToObj(i -> chunk("chunk " + i).id()).sorted().toList();
        ids.forEach(id -> blocks.change(id, true, NOON));

        assertThat(blocks.after(ChunkId.LOWEST, 10)).extracting(BlockList.Entry::id).isEqualTo(ids.subList(0, 10));
        assertThat(blocks.after(ids.get(19), 10)).extracting(BlockList.Entry::id).isEqualTo(ids.subList(20, 25));
    }
}
