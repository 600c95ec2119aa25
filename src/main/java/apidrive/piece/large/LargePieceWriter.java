package apidrive.piece.large;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import apidrive.common.job.Futures;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.directory.features.store.Piece;

/**
 * Writes one piece while its bytes arrive: in one request if it is small, otherwise in parts, several at a time. If
 * the store is slower than the caller, {@link #add} waits. Methods throw STORE_UNAVAILABLE, STORE_FULL and BUSY. For
 * one thread, which must close it.
 */
final class LargePieceWriter implements AutoCloseable {
    static final int PART_BYTES = 8 << 20;  // S3 wants at least 5 MiB
    private static final int MAX_IN_FLIGHT = 4;  // parts: with the one being filled, 40 MiB of temporary files
    private static final long DELAY_SECONDS = 3;

    private record Sending(PartFile file, CompletableFuture<String> tag) {
    }

    private final LargeStore store;
    private final Piece.Place place;
    private final Executor executor;
    private final Runnable onDelay;
    private final Deque<Sending> inFlight = new ArrayDeque<>();
    private final List<String> tags = new ArrayList<>();
    private final List<Digest> leaves = new ArrayList<>();
    private final List<Digest> blocks = new ArrayList<>();
    private PartFile filling = new PartFile();
    private String upload;  // null before the second part
    private int size;

    /** {@code onDelay} runs every few seconds while the store keeps this waiting, and may give up by throwing. */
    LargePieceWriter(LargeStore store, Piece.Place place, Executor executor, Runnable onDelay) {
        this.store = store;
        this.place = place;
        this.executor = executor;
        this.onDelay = onDelay;
    }

    /** Adds the next bytes, unless the piece {@link #isFull}. Each leaf but the last has 64 KiB. */
    void add(Chunk leaf) {
        if (filling.size() == PART_BYTES) {
            sendPart();
            filling = nextFile();
        }
        if (leaves.size() == BlockHash.LEAVES) {
            endBlock();
        }
        filling.append(leaf.data());
        leaves.add(leaf.digest());
        size += leaf.size();
    }

    boolean isFull() {
        return size == Piece.MAX_LARGE_BYTES;
    }

    /** Returns the piece once the store has confirmed all its bytes. At least one leaf must have been added. */
    Piece finish() {
        if (upload == null) {
            await(CompletableFuture.runAsync(() -> store.put(place.key(), filling.body()), executor));
        } else {
            sendPart();
            inFlight.forEach(part -> tags.add(await(part.tag())));
            store.completeUpload(place.key(), upload, tags);
        }
        return piece();
    }

    /** Returns the piece with the bytes so far, which the store may not have yet. No leaf may be added afterwards. */
    Piece piece() {
        if (!leaves.isEmpty()) {
            endBlock();
        }
        return Piece.ofBlocks(size, blocks).at(place);
    }

    /** Deletes the temporary files, which also ends the requests that still read them. */
    @Override
    public void close() {
        filling.close();
        inFlight.forEach(part -> part.file().close());
    }

    private void endBlock() {
        blocks.add(BlockHash.of(leaves));
        leaves.clear();
    }

    private void sendPart() {
        if (upload == null) {
            upload = store.beginUpload(place.key());
        }
        int number = tags.size() + inFlight.size() + 1;
        LargeStore.Body body = filling.body();
        inFlight.add(new Sending(filling,
                CompletableFuture.supplyAsync(() -> store.putPart(place.key(), upload, number, body), executor)));
    }

    /** Returns the file of the oldest part once that is stored, or a new one while few parts are being sent. */
    private PartFile nextFile() {
        Sending oldest = inFlight.element();
        if (inFlight.size() <= MAX_IN_FLIGHT && !oldest.tag().isDone()) {
            return new PartFile();
        }
        tags.add(await(oldest.tag()));
        inFlight.remove();
        oldest.file().clear();
        return oldest.file();
    }

    private <T> T await(CompletableFuture<T> request) {
        while (true) {
            try {
                return request.get(DELAY_SECONDS, TimeUnit.SECONDS);
            } catch (TimeoutException _) {
                onDelay.run();
            } catch (ExecutionException e) {
                throw Futures.cause(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw STORE_UNAVAILABLE.because("the upload was interrupted", e);
            }
        }
    }
}
