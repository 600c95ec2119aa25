package apidrive.object.check;

import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.problem.ProblemException;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.ChunkId;
import apidrive.object.PinnedObjects;
import apidrive.object.read.ObjectReader;
import apidrive.object.read.OpenObject;

/** Collects the chunk ids for one page of a {@link TreeCheck}. Skips the subtree of an unreadable tree node. */
final class TreeScan {
    private static final TreeShape SHAPE = TreeShape.STANDARD;

    private final ObjectReader reader;
    private final int maxChunks;
    private final long limitNanos;
    private final long startNanos = System.nanoTime();
    private final Map<PinnedObjects.PinnedObject, Map<ChunkId, String>> byObject = new LinkedHashMap<>();
    private final Set<ChunkId> broken = new HashSet<>();
    private long checked;
    private long unknown;
    private ChunkId last;  // root or node that was read last

    /** Collects about {@code maxChunks} chunks, stopping early once {@code limit} has elapsed. */
    TreeScan(ObjectReader reader, int maxChunks, Duration limit) {
        this.reader = reader;
        this.maxChunks = maxChunks;
        this.limitNanos = limit.toNanos();
    }

    boolean hasRoom() {
        return checked < maxChunks && System.nanoTime() - startNanos < limitNanos;
    }

    /** The chunks of each object, each with a description of its position, such as "leaf 3". */
    Map<PinnedObjects.PinnedObject, Map<ChunkId, String>> byObject() {
        return byObject;
    }

    /** Roots and inner nodes that are invalid for their position in the tree; may include missing ones. */
    Set<ChunkId> broken() {
        return broken;
    }

    long checked() {
        return checked;
    }

    /** The number of tree nodes that could not be read, but are not known to be invalid or missing. */
    long unknown() {
        return unknown;
    }

    /** Adds chunks of the object, beginning at {@code cursor}, until the scan is full. Returns the new cursor. */
    TreeCursor add(PinnedObjects.PinnedObject pinned, TreeCursor cursor) {
        TreeCursor end = TreeCursor.afterObject(pinned.pin());
        long first = cursor.checkedLeaves(pinned.root());
        add(pinned, pinned.root(), "the root");
        last = pinned.root();
        try {
            OpenObject object = reader.openTree(pinned.root());
            long count = Math.ceilDiv(object.object().size(), SHAPE.leafBytes());
            long next = add(pinned, object, first, count);
            return next == count ? end : new TreeCursor(next, Optional.of(pinned.root()), cursor.after());
        } catch (ProblemException e) {
            fail(e);
            return end;
        }
    }

    /** Returns the number of the leaf at which the next call continues. */
    private long add(PinnedObjects.PinnedObject pinned, OpenObject object, long first, long count) {
        long leaf = first;
        Iterator<TreeWalk.Leaf> walk = null;
        while (leaf < count && (leaf == first || hasRoom())) {
            try {
                if (walk == null) {
                    walk = object.leaves(leaf * SHAPE.leafBytes(), node -> {
                        last = ChunkId.of(node);
                        add(pinned, last, "a node");
                    });
                }
                add(pinned, ChunkId.of(walk.next().digest()), "leaf " + leaf);
                leaf++;
            } catch (ProblemException e) {
                fail(e);
                walk = null;
                leaf = Math.min(count, (leaf / SHAPE.fanOut() + 1) * SHAPE.fanOut());
            }
        }
        return leaf;
    }

    private void add(PinnedObjects.PinnedObject pinned, ChunkId chunk, String position) {
        checked++;
        byObject.computeIfAbsent(pinned, _ -> new LinkedHashMap<>()).putIfAbsent(chunk, position);
    }

    private void fail(ProblemException failure) {
        if (failure.problem() == MALFORMED || failure.problem() == OBJECT_NOT_FOUND) {
            broken.add(last);
        } else if (failure.problem() != CHUNK_NOT_FOUND) {
            unknown++;
        }
    }
}
