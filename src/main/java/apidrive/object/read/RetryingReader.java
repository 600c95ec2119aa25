package apidrive.object.read;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;
import static apidrive.common.problem.Problem.NOT_READY;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.BooleanSupplier;

import apidrive.chunk.GetResult;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import com.google.common.collect.Maps;

/** Retrieves chunks of an object that is being read. Retries for a few seconds if servers are busy or down. */
public final class RetryingReader {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofMillis(500);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final ChunkSource chunks;
    private final BooleanSupplier isWanted;

    /** {@code isWanted} returns whether the reader still needs the chunks. */
    RetryingReader(ChunkSource chunks, BooleanSupplier isWanted) {
        this.chunks = chunks;
        this.isWanted = isWanted;
    }

    /** Returns up to {@link apidrive.chunk.ChunkStore#MAX_GET} chunks; throws if any cannot be retrieved. */
    Map<ChunkId, Chunk> read(Collection<ChunkId> ids) {
        return new HashMap<>(Maps.transformValues(results(ids), result -> result.stored().chunk()));
    }

    /** Reads like {@link #read}, and returns the results of the source. */
    Map<ChunkId, GetResult> results(Collection<ChunkId> ids) {
        Map<ChunkId, GetResult> found = new HashMap<>();
        long start = System.nanoTime();
        long pause = FIRST_PAUSE.toMillis();
        while (isWanted.getAsBoolean()) {
            List<ChunkId> missing = ids.stream().filter(id -> !found.containsKey(id)).distinct().toList();
            ProblemException refused = retrieve(missing, found);
            if (refused == null) {
                return found;
            }
            boolean isTemporary = refused.problem() == BUSY || refused.problem() == NOT_READY
                    || refused.problem() == CHUNK_UNAVAILABLE;
            if (!isTemporary || System.nanoTime() - start > TIMEOUT.toNanos()) {
                throw refused;
            }
            if (!Threads.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextLong(pause / 2, pause + 1)))) {
                throw BUSY.because("the node is stopping", RETRY);
            }  // random, to spread retries
            pause = Math.min(2 * pause, MAX_PAUSE.toMillis());
        }
        return found;
    }

    /** Adds the retrieved chunks to {@code found}. Returns the first failure, or null if there was none. */
    private ProblemException retrieve(List<ChunkId> ids, Map<ChunkId, GetResult> found) {
        try {
            ProblemException first = null;
            for (Map.Entry<ChunkId, GetResult> result : chunks.retrieve(ids).entrySet()) {
                if (result.getValue().refusal().isEmpty()) {
                    found.put(result.getKey(), result.getValue());
                } else if (first == null) {
                    first = result.getValue().failure(result.getKey()).orElseThrow();
                }
            }
            return first;
        } catch (ProblemException refused) {
            return refused;
        }
    }

    /** Returns the bytes of a tree node; throws if its chunk cannot be read. */
    public static byte[] node(ChunkSource chunks, Digest digest) {
        ChunkId id = ChunkId.of(digest);
        return new RetryingReader(chunks, () -> true).read(List.of(id)).get(id).data();
    }
}
