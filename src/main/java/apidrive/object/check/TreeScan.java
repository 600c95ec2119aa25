package apidrive.object.check;

import static apidrive.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.problem.Problem.MALFORMED;
import static apidrive.problem.Problem.OBJECT_NOT_FOUND;

import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.manifest.TreeShape;
import apidrive.manifest.TreeWalk;
import apidrive.object.PinnedObjects;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;
import apidrive.problem.ProblemException;
import apidrive.wire.ChunkId;

/** The chunks of some trees, as many as one call checks. Chunks below a node that cannot be read are skipped. */
final class TreeScan {
    private static final TreeShape SHAPE = TreeShape.STANDARD;

    private final ObjectReader reader;
    private final int most;
    private final long limitNanos;
    private final long begunNanos = System.nanoTime();
    private final Map<PinnedObjects.Kept, Map<ChunkId, String>> byObject = new LinkedHashMap<>();
    private final Set<ChunkId> broken = new HashSet<>();
    private long checked;
    private long unknown;
    private ChunkId last;  // root or node that was read last

    /** Collects about {@code most} chunks, and begins no further ones after {@code limit}. */
    TreeScan(ObjectReader reader, int most, Duration limit) {
        this.reader = reader;
        this.most = most;
        this.limitNanos = limit.toNanos();
    }

    boolean hasRoom() {
        return checked < most && System.nanoTime() - begunNanos < limitNanos;
    }

    /** The chunks of each object, and the place of each chunk in the tree, in words. */
    Map<PinnedObjects.Kept, Map<ChunkId, String>> byObject() {
        return byObject;
    }

    /** Chunks that are not the root or node that the tree should have in this place; some may be missing instead. */
    Set<ChunkId> broken() {
        return broken;
    }

    long checked() {
        return checked;
    }

    /** Number of nodes that could not be read for other reasons. */
    long unknown() {
        return unknown;
    }

    /** Adds chunks of the object, beginning at {@code place}, until there is no more room. Returns the new place. */
    TreeCursor add(PinnedObjects.Kept kept, TreeCursor place) {
        TreeCursor behind = TreeCursor.behind(kept.pin());
        long first = place.leafOf(kept.root());
        add(kept, kept.root(), "the root");
        last = kept.root();
        try {
            OpenObject object = reader.open(kept.root());
            long count = (object.object().size() + SHAPE.leafBytes() - 1) / SHAPE.leafBytes();
            long next = add(kept, object, first, count);
            return next == count ? behind : new TreeCursor(next, Optional.of(kept.root()), place.after());
        } catch (ProblemException e) {
            fail(e);
            return behind;
        }
    }

    /** Returns the number of the leaf at which the next call continues. */
    private long add(PinnedObjects.Kept kept, OpenObject object, long first, long count) {
        long leaf = first;
        Iterator<TreeWalk.Leaf> walk = null;
        while (leaf < count && (leaf == first || hasRoom())) {
            try {
                if (walk == null) {
                    walk = object.leaves(leaf * SHAPE.leafBytes(), node -> {
                        last = ChunkId.of(node);
                        add(kept, last, "a node");
                    });
                }
                add(kept, ChunkId.of(walk.next().digest()), "leaf " + leaf);
                leaf++;
            } catch (ProblemException e) {
                fail(e);
                walk = null;
                leaf = Math.min(count, (leaf / SHAPE.fanOut() + 1) * SHAPE.fanOut());
            }
        }
        return leaf;
    }

    private void add(PinnedObjects.Kept kept, ChunkId chunk, String what) {
        checked++;
        byObject.computeIfAbsent(kept, one -> new LinkedHashMap<>()).putIfAbsent(chunk, what);
    }

    private void fail(ProblemException failure) {
        if (failure.problem() == MALFORMED || failure.problem() == OBJECT_NOT_FOUND) {
            broken.add(last);
        } else if (failure.problem() != CHUNK_NOT_FOUND) {
            unknown++;
        }
    }
}
