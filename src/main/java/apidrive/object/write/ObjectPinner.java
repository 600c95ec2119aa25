package apidrive.object.write;

import static apidrive.common.problem.Problem.CHUNK_UNAVAILABLE;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;
import static apidrive.common.problem.Problem.TOO_LARGE;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.UUID;

import apidrive.cluster.replication.ReplicatedChunks;
import apidrive.common.text.Formats;
import apidrive.common.tree.Label;
import apidrive.common.tree.StoredObject;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.ChunkId;
import apidrive.object.read.OpenObject;

/** Adds a pin to an existing object, so that it survives the release of its other pins. Thread-safe. */
public final class ObjectPinner {
    private static final int PAGE = 128;  // chunks locked at once; a batch of other uploads may wait for one of them
    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ReplicatedChunks chunks;
    private final long maxBytes;

    /** For objects of at most {@code maxBytes} bytes. */
    public ObjectPinner(ReplicatedChunks chunks, long maxBytes) {
        this.chunks = chunks;
        this.maxBytes = maxBytes;
    }

    /**
     * Pins all chunks of the object. Throws OBJECT_NOT_FOUND if a chunk is missing, CHUNK_UNAVAILABLE if that is not
     * certain, and TOO_LARGE.
     */
    public UncommittedObject pin(OpenObject object, Label label, NewPin pin) {
        StoredObject found = object.object();
        if (found.size() > maxBytes) {
            throw TOO_LARGE.because("an object may have at most " + Formats.bytes(maxBytes) + " here");
        }
        try {
            Set<ChunkId> page = new HashSet<>(Set.of(found.id()));
            Iterator<TreeWalk.Leaf> leaves = object.leaves(0, node -> page.add(ChunkId.of(node)));
            while (leaves.hasNext()) {
                page.add(ChunkId.of(leaves.next().digest()));
                if (page.size() >= PAGE) {
                    pin(page, pin.id());
                    page.clear();
                }
            }
            pin(page, pin.id());
        } catch (RuntimeException | Error e) {
            pin.releaseAfter(e, found.size());  // it may be the only pin by now
            throw e;
        }
        return new UncommittedObject(new StoredObject(found.root(), found.size(), found.digests(), label), pin,
                found.size());
    }

    private void pin(Collection<ChunkId> page, UUID pin) {
        Set<ChunkId> missing = chunks.pin(page, pin);
        if (!missing.isEmpty()) {
            ChunkId id = missing.iterator().next();
            throw chunks.info(id).isPresent()
                    ? CHUNK_UNAVAILABLE.because("chunk " + id + " of the object could not be pinned", RETRY)
                    : OBJECT_NOT_FOUND.because("chunk " + id + " of the object is missing on all servers");
        }
    }
}
