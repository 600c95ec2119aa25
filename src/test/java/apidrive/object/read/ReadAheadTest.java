package apidrive.object.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.IntStream;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.problem.Problem;
import apidrive.common.tree.TreeWalk.Leaf;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.Test;

/** How the leaves of an object are prefetched: in which batches, by which thread, and when. */
class ReadAheadTest {
    private static final int MAX_AHEAD = 16;

    private final List<Chunk> chunks = IntStream.range(0, 40)
            .mapToObj(number -> Chunk.of(new byte[] {(byte) number})).toList();
    private final Queue<Runnable> scheduled = new ArrayDeque<>();
    private final List<Integer> fetched = new ArrayList<>();  // the size of each batch
    private Problem refusal;
    private final ReadAhead leaves = new ReadAhead(this::retrieve, all(), MAX_AHEAD, scheduled::add);

    @Test
    void the_reader_fetches_one_batch_and_schedules_the_next_ones() {
        leaves.await();

        assertThat(fetched).containsExactly(MAX_AHEAD / 2);
        assertThat(scheduled).hasSize(2);
        scheduled.forEach(Runnable::run);
        assertThat(fetched).containsExactly(MAX_AHEAD / 2, MAX_AHEAD / 2, MAX_AHEAD / 2);
    }

    @Test
    void returns_leaves_in_order_whichever_thread_fetches_them() {
        for (int number = 0; number < chunks.size(); number++) {
            if (number % 3 == 0 && !scheduled.isEmpty()) {
                scheduled.remove().run();
            }
            assertThat(leaves.next().data()).isEqualTo(chunks.get(number).data());
        }

        assertThat(leaves.next()).isNull();
        scheduled.forEach(Runnable::run);
        assertThat(fetched).as("none is fetched twice").containsExactly(8, 8, 8, 8, 8);
    }

    @Test
    void throws_only_when_the_reader_reaches_the_failed_leaf() {
        leaves.await();
        refusal = Problem.CHUNK_DAMAGED;
        scheduled.remove().run();

        chunks.subList(0, MAX_AHEAD / 2).forEach(chunk -> assertThat(leaves.next().data()).isEqualTo(chunk.data()));
        assertThatThrownBy(leaves::next).hasMessageContaining("do not match their digest");
    }

    @Test
    void tries_again_while_the_queue_of_retrievals_is_full() {
        ReadAhead delayed = new ReadAhead(ids -> {
            refusal = fetched.size() < 2 ? Problem.BUSY : null;
            return retrieve(ids);
        }, all(), MAX_AHEAD, scheduled::add);

        assertThat(delayed.next().data()).isEqualTo(chunks.get(0).data());
        assertThat(fetched).containsExactly(8, 8, 8);
    }

    @Test
    void another_chunk_in_place_of_a_leaf_is_refused() {
        Chunk other = chunks.get(1);
        Map<ChunkId, GetResult> answer = Map.of(chunks.get(0).id(),
                GetResult.found(new StoredChunk(other, 3, Instant.MAX, false)));
        ReadAhead mistaken = new ReadAhead(_ -> answer, all(), MAX_AHEAD, scheduled::add);

        assertThatThrownBy(mistaken::next).hasMessageContaining(chunks.get(0).id().toString());
    }

    @Test
    void stops_fetching_when_it_is_closed() {
        leaves.await();
        leaves.close();
        scheduled.forEach(Runnable::run);

        assertThat(fetched).containsExactly(MAX_AHEAD / 2);
    }

    private Map<ChunkId, GetResult> retrieve(Collection<ChunkId> ids) {
        fetched.add(ids.size());
        Map<ChunkId, GetResult> results = new HashMap<>();
        chunks.stream().filter(chunk -> ids.contains(chunk.id()))
                .forEach(chunk -> results.put(chunk.id(), refusal == null
                ? GetResult.found(new StoredChunk(chunk, 3, Instant.MAX, false)) : GetResult.refused(refusal)));
        return results;
    }

    private Iterator<Leaf> all() {
        return IntStream.range(0, chunks.size())
                .mapToObj(number -> new Leaf(chunks.get(number).digest(), number, 1)).iterator();
    }
}
