package apidrive.object.read;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_DAMAGED;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;

import apidrive.chunk.ChunkProblems;
import apidrive.chunk.ChunkStore;
import apidrive.common.job.Futures;
import apidrive.common.tree.TreeWalk.Leaf;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;

/**
 * Prefetches leaves in order, with two groups in flight at a time. Groups are as large as allowed, because each costs
 * a round trip to the database or to peers.
 */
public final class ReadAhead implements AutoCloseable {
    private static final int GROUPS = 2;
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** A leaf and its bytes. */
    public record Fetched(Leaf leaf, byte[] data) {
    }

    private record Group(List<Leaf> leaves, FutureTask<Map<ChunkId, Chunk>> fetching) {
    }

    private final RetryingReader reader;
    private final Iterator<Leaf> leaves;
    private final Executor executor;
    private final int groupSize;
    private final Deque<Group> groups = new ArrayDeque<>();
    private final Deque<Fetched> ready = new ArrayDeque<>();
    private volatile boolean isClosed;

    /** {@code executor} prefetches up to {@code max} leaves, and always at least one. */
    public ReadAhead(ChunkSource chunks, Iterator<Leaf> leaves, int max, Executor executor) {
        this.reader = new RetryingReader(chunks, () -> !isClosed);
        this.leaves = leaves;
        this.executor = executor;
        this.groupSize = Math.clamp(max / GROUPS, 1, ChunkStore.MAX_GET);
    }

    /** Waits until the next leaf is in memory; does nothing after the last one. Throws like {@link #next}. */
    void await() {
        fill();
        if (ready.isEmpty() && !groups.isEmpty()) {
            Group group = groups.remove();
            Map<ChunkId, Chunk> chunks = join(group.fetching());
            fill();
            group.leaves().forEach(leaf -> ready.add(new Fetched(leaf, verify(leaf, chunks).data())));
        }
    }

    /** Returns the next leaf; null after the last. Throws if it cannot be read. */
    public Fetched next() {
        await();
        return ready.poll();
    }

    /** Stops fetching. */
    @Override
    public void close() {
        isClosed = true;
    }

    private void fill() {
        while (groups.size() < GROUPS && leaves.hasNext()) {
            List<Leaf> group = new ArrayList<>();
            while (group.size() < groupSize && leaves.hasNext()) {
                group.add(leaves.next());
            }
            FutureTask<Map<ChunkId, Chunk>> fetching = new FutureTask<>(() -> reader.read(ids(group)));
            if (!groups.isEmpty()) {
                executor.execute(fetching);  // the first group is fetched on the reader's thread
            }
            groups.add(new Group(group, fetching));
        }
    }

    private static List<ChunkId> ids(List<Leaf> group) {
        return group.stream().map(leaf -> ChunkId.of(leaf.digest())).toList();
    }

    private static Chunk verify(Leaf leaf, Map<ChunkId, Chunk> chunks) {
        ChunkId id = ChunkId.of(leaf.digest());
        Chunk chunk = chunks.get(id);
        if (chunk == null || chunk.size() != leaf.size() || !chunk.digest().equals(leaf.digest())) {
            throw ChunkProblems.of(CHUNK_DAMAGED, id);
        }
        return chunk;
    }

    private static Map<ChunkId, Chunk> join(FutureTask<Map<ChunkId, Chunk>> fetching) {
        fetching.run();  // does nothing if another thread has already started the task
        try {
            return fetching.get();
        } catch (ExecutionException e) {
            throw Futures.cause(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BUSY.because("the node is stopping", RETRY, e);
        }
    }
}
