package apidrive.object.write;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.TOO_FEW_SERVERS;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.cluster.replication.write.WriteConcern;
import apidrive.cluster.replication.write.WriteResult;
import apidrive.common.job.Futures;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.tree.StoredObject;
import apidrive.common.wire.Chunk;
import apidrive.object.Uploader;

/**
 * Stores the chunks of one object, several at a time. If the network is slower than the client, {@link #put} waits. If
 * servers are briefly busy, the chunk is retried, so that an hours-long upload does not fail.
 */
public final class ChunkUploader implements ChunkSink {
    private static final int MAX_IN_FLIGHT = 32;  // chunks that are being stored: 2 MiB for each upload
    private static final Duration STORE_TIMEOUT = Duration.ofSeconds(40);
    private static final Duration RETRY_PERIOD = Duration.ofSeconds(30);  // for one chunk, while servers are busy
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** {@code chunk} is cleared once it is stored, so an upload that waits for its client holds no chunks. */
    private record PendingChunk(AtomicReference<Chunk> chunk, Optional<StoredObject> object,
            CompletableFuture<WriteResult> stored) {
        PendingChunk {
            stored.thenRun(() -> chunk.set(null));
        }
    }

    private final ReplicatedChunks chunks;
    private final WriteConcern writeConcern;
    private final Runnable admission;
    private final UUID pin;
    private final Optional<Uploader> uploader;
    private final Deque<PendingChunk> inFlight = new ArrayDeque<>();
    private long sent;
    private boolean hasStoredAny;

    /**
     * All chunks get {@code pin}. {@code admission} runs before each, and throws if the client exceeds a limit. If the
     * object is new, {@code uploader} may change its label later.
     */
    public ChunkUploader(ReplicatedChunks chunks, WriteConcern writeConcern, Runnable admission, UUID pin,
            Optional<Uploader> uploader) {
        this.uploader = uploader;
        this.chunks = chunks;
        this.writeConcern = writeConcern;
        this.admission = admission;
        this.pin = pin;
    }

    @Override
    public void put(Chunk chunk, Optional<StoredObject> object) {
        admission.run();
        sent++;
        while (inFlight.size() == MAX_IN_FLIGHT || !inFlight.isEmpty() && chunks.hasBacklog()) {
            await(inFlight.remove());
        }
        inFlight.add(submit(chunk, object.map(root ->
                uploader.map(client -> root.withUploader(client.labelProof(root.id()))).orElse(root))));
    }

    /** Returns when all chunks are durable on as many servers as the client asked for. */
    @Override
    public void drain() {
        while (!inFlight.isEmpty()) {
            await(inFlight.remove());
        }
    }

    /** Returns how many chunks may have got the pin. */
    public long sent() {
        return sent;
    }

    /** Waits until the chunks that are being sent are stored or have failed. */
    void abandon() {
        for (PendingChunk pending = inFlight.poll(); pending != null; pending = inFlight.poll()) {
            try {
                pending.stored().get(STORE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException _) {
                continue;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private PendingChunk submit(Chunk chunk, Optional<StoredObject> object) {
        long start = System.nanoTime();
        while (true) {
            try {
                return new PendingChunk(new AtomicReference<>(chunk), object,
                        chunks.submit(chunk, writeConcern, Optional.of(pin), object));
            } catch (ProblemException refused) {
                requireRetryable(refused, start);
                if (inFlight.isEmpty()) {
                    pause();
                } else {
                    await(inFlight.remove());
                }
            }
        }
    }

    private void await(PendingChunk pending) {
        long start = System.nanoTime();
        PendingChunk attempt = pending;
        while (true) {
            try {
                attempt.stored().get(STORE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
                hasStoredAny = true;
                return;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ProblemException refused)) {
                    throw Futures.cause(e);
                }
                requireRetryable(refused, start);
                pause();
                attempt = submit(pending.chunk().get(), pending.object());
            } catch (TimeoutException e) {
                throw BUSY.because("a chunk was not committed in time", RETRY, e);
            } catch (InterruptedException e) {
                throw stopping(e);
            }
        }
    }

    /** Throws the refusal, unless it is temporary and {@link #RETRY_PERIOD} has not passed yet. */
    private void requireRetryable(ProblemException refused, long start) {
        Problem problem = refused.problem();
        boolean hasLostServers = hasStoredAny && problem == TOO_FEW_SERVERS;
        boolean isTemporary = problem == BUSY || problem == NOT_READY || hasLostServers;
        if (!isTemporary || System.nanoTime() - start > RETRY_PERIOD.toNanos()) {
            throw refused;
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE);
        } catch (InterruptedException e) {
            throw stopping(e);
        }
    }

    private static ProblemException stopping(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return BUSY.because("the node is stopping", RETRY, cause);
    }
}
