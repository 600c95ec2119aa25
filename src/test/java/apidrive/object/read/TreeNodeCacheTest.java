package apidrive.object.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.chunk.GetResult;
import apidrive.chunk.StoredChunk;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import org.junit.jupiter.api.Test;

/** Reads short ranges, one after another, of an object whose tree has inner nodes. */
class TreeNodeCacheTest {
    private static final TreeShape SHAPE = TreeShape.STANDARD;
    private static final int LEAVES = SHAPE.fanOut() + 10;
    private static final Digest LEAF = Digest.of(new byte[] {1});

    private final Map<ChunkId, Chunk> stored = new HashMap<>();
    private final List<ChunkId> requested = new ArrayList<>();
    private final TreeNode root = root();
    private long nanos;
    private final TreeNodeCache nodes = new TreeNodeCache(ids -> {
        Map<ChunkId, GetResult> results = new HashMap<>();
        ids.forEach(id -> results.put(id, GetResult.found(new StoredChunk(stored.get(id), 3, Instant.MAX, false))));
        requested.addAll(ids);
        return results;
    }, () -> nanos);

    @Test
    void caches_a_tree_node_for_one_minute() {
        read(0);
        read(5);
        read(SHAPE.fanOut() - 1);
        assertThat(requested).containsExactly(ChunkId.of(root.child(0)));
        read(SHAPE.fanOut() + 3);
        assertThat(requested).containsExactly(ChunkId.of(root.child(0)), ChunkId.of(root.child(1)));

        nanos = Duration.ofMinutes(1).toNanos();
        read(0);
        assertThat(requested).hasSize(3);
    }

    @Test
    void neither_accepts_nor_caches_a_node_with_the_wrong_digest() {
        ChunkId first = ChunkId.of(root.child(0));
        Chunk right = stored.put(first, stored.get(ChunkId.of(root.child(1))));
        assertThatThrownBy(() -> read(0)).hasMessageContaining("parent");

        stored.put(first, right);
        read(0);
        assertThat(requested).containsExactly(first, first);
    }

    @Test
    void refuses_a_cached_node_at_the_wrong_position() {
        read(0);
        byte[] children = new byte[2 * Digest.BYTES];
        System.arraycopy(root.child(1).bytes(), 0, children, 0, Digest.BYTES);
        System.arraycopy(root.child(0).bytes(), 0, children, Digest.BYTES, Digest.BYTES);
        byte[] swapped = rootChunk();
        System.arraycopy(children, 0, swapped, swapped.length - children.length, children.length);

        assertThatThrownBy(() ->
                new TreeWalk(SHAPE, TreeNode.decodeRoot(SHAPE, swapped), root.bytes() - 1, root.bytes(), nodes).next())
                .hasMessageContaining("belong");
    }

    /** Reads one byte of a leaf. */
    private void read(int leaf) {
        long from = (long) leaf * SHAPE.leafBytes();
        assertThat(new TreeWalk(SHAPE, root, from, from + 1, nodes).next())
                .isEqualTo(new TreeWalk.Leaf(LEAF, from, SHAPE.leafBytes()));
    }

    private TreeNode root() {
        return TreeNode.decodeRoot(SHAPE, rootChunk());
    }

    private byte[] rootChunk() {
        TreeBuilder tree = new TreeBuilder(SHAPE, node -> stored.put(Chunk.of(node).id(), Chunk.of(node)));
        for (int leaf = 0; leaf < LEAVES; leaf++) {
            tree.leaf(LEAF, SHAPE.leafBytes());
        }
        return tree.root(ObjectDigests.of(new byte[20], new byte[32], new byte[64]));
    }
}
