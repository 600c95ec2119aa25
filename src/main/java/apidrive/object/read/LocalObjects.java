package apidrive.object.read;

import static apidrive.problem.Problem.CHUNK_DAMAGED;
import static apidrive.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.problem.Problem.OBJECT_NOT_FOUND;

import java.time.InstantSource;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;

import apidrive.chunk.Inventory;
import apidrive.manifest.StoredObject;
import apidrive.manifest.TreeWalk.Leaf;
import apidrive.problem.Problem;
import apidrive.problem.ProblemException;
import apidrive.wire.ChunkId;

/** Finds objects whose chunks are all on this node. Thread-safe. */
public final class LocalObjects {
    private static final int PAGE = 4_096;  // chunks in one query
    private static final Set<Problem> LACKING = Set.of(OBJECT_NOT_FOUND, CHUNK_NOT_FOUND, CHUNK_DAMAGED);

    private final ObjectReader reader;
    private final Inventory inventory;
    private final InstantSource clock;

    /** {@code reader} reads chunks of this node only. */
    public LocalObjects(ObjectReader reader, Inventory inventory, InstantSource clock) {
        this.reader = reader;
        this.inventory = inventory;
        this.clock = clock;
    }

    /**
     * Opens an object; empty if one of its chunks is missing on this node, or known to be damaged. The first read of
     * all bytes verifies their SHA-512.
     */
    public Optional<OpenObject> find(StoredObject stored) {
        try {
            OpenObject object = reader.open(stored, stored.digests().sha512());
            return areAllLocal(object.leaves()) ? Optional.of(object) : Optional.empty();
        } catch (ProblemException e) {
            if (LACKING.contains(e.problem())) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private boolean areAllLocal(Iterator<Leaf> leaves) {
        while (leaves.hasNext()) {
            Set<ChunkId> page = new HashSet<>();
            while (page.size() < PAGE && leaves.hasNext()) {
                page.add(ChunkId.of(leaves.next().digest()));
            }
            if (inventory.find(page, clock.instant()).size() < page.size()) {
                return false;
            }
        }
        return true;
    }
}
