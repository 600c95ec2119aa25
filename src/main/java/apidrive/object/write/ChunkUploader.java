package apidrive.object.write;

import static apidrive.problem.Problem.BUSY;
import static apidrive.problem.Problem.NOT_READY;
import static apidrive.problem.Problem.TOO_FEW_SERVERS;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import apidrive.manifest.StoredObject;
import apidrive.problem.Problem;
import apidrive.problem.ProblemException;
import apidrive.replication.ReplicatedChunks;
import apidrive.replication.write.WriteConcern;
import apidrive.replication.write.WriteResult;
import apidrive.wire.Chunk;

/**
 * Stores the chunks of one object, several at a time. If the network is slower than the client, {@link #put} waits. If
 * servers are busy for a moment, a chunk is sent again, so that an upload of hours does not fail.
 */
public final class ChunkUploader {
    private static final int UNDER_WAY = 32;  // chunks that are being stored: 2 MiB for each upload
    private static final Duration LONGEST_STORE = Duration.ofSeconds(40);
    private static final Duration PATIENCE = Duration.ofSeconds(30);  // for one chunk, while servers are busy
    private static final Duration PAUSE = Duration.ofMillis(100);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private record Errand(Chunk chunk, Optional<StoredObject> object, CompletableFuture<WriteResult> stored) {
    }

    private final ReplicatedChunks chunks;
    private final WriteConcern writeConcern;
    private final Runnable admission;
    private final UUID pin;
    private final Deque<Errand> underWay = new ArrayDeque<>();
    private boolean isBegun;

    /**
     * {@code admission} runs before each chunk, and throws if the client exceeds its limits; all chunks get {@code
     * pin}.
     */
    public ChunkUploader(ReplicatedChunks chunks, WriteConcern writeConcern, Runnable admission, UUID pin) {
        this.chunks = chunks;
        this.writeConcern = writeConcern;
        this.admission = admission;
        this.pin = pin;
    }

    /** Begins to store a chunk. Throws if this chunk or an earlier one could not be stored. */
    void put(Chunk chunk) {
        put(chunk, Optional.empty());
    }

    /** Begins to store a chunk, with the object whose root it is. Throws like {@link #put(Chunk)}. */
    void put(Chunk chunk, Optional<StoredObject> object) {
        admission.run();
        if (underWay.size() == UNDER_WAY) {
            settle(underWay.remove());
        }
        underWay.add(submitted(chunk, object));
    }

    /** Returns when all chunks are durable on as many servers as the client asked for. */
    void drain() {
        while (!underWay.isEmpty()) {
            settle(underWay.remove());
        }
    }

    /** Waits until the chunks that are being sent are stored or have failed. */
    void abandon() {
        for (Errand errand = underWay.poll(); errand != null; errand = underWay.poll()) {
            try {
                errand.stored().get(LONGEST_STORE.toSeconds(), TimeUnit.SECONDS);
            } catch (ExecutionException | TimeoutException e) {
                continue;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    private Errand submitted(Chunk chunk, Optional<StoredObject> object) {
        long begun = System.nanoTime();
        while (true) {
            try {
                return new Errand(chunk, object, chunks.submit(chunk, writeConcern, Optional.of(pin), object));
            } catch (ProblemException refused) {
                requirePatience(refused, begun);
                if (underWay.isEmpty()) {
                    pause();
                } else {
                    settle(underWay.remove());
                }
            }
        }
    }

    private void settle(Errand errand) {
        long begun = System.nanoTime();
        Errand now = errand;
        while (true) {
            try {
                now.stored().get(LONGEST_STORE.toSeconds(), TimeUnit.SECONDS);
                isBegun = true;
                return;
            } catch (ExecutionException e) {
                if (!(e.getCause() instanceof ProblemException refused)) {
                    throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
                }
                requirePatience(refused, begun);
                pause();
                now = submitted(errand.chunk(), errand.object());
            } catch (TimeoutException e) {
                throw BUSY.because("a chunk was not committed in time", RETRY, e);
            } catch (InterruptedException e) {
                throw stopping(e);
            }
        }
    }

    /** Throws the refusal, unless it is temporary and {@link #PATIENCE} has not passed yet. */
    private void requirePatience(ProblemException refused, long begun) {
        Problem problem = refused.problem();
        boolean passes = problem == BUSY || problem == NOT_READY || isBegun && problem == TOO_FEW_SERVERS;
        if (!passes || System.nanoTime() - begun > PATIENCE.toNanos()) {
            throw refused;
        }
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(PAUSE.toMillis());
        } catch (InterruptedException e) {
            throw stopping(e);
        }
    }

    private static ProblemException stopping(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return BUSY.because("the node is stopping", RETRY, cause);
    }
}
