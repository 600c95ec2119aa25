package apidrive.object.read;

import java.util.Iterator;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Digest;

/** The chunks of an object. {@code executor} prefetches up to {@code readAhead} leaves for each reader. */
record ChunkTree(ChunkSource chunks, TreeNode root, TreeWalk.Nodes nodes, int readAhead, Executor executor) {
    /** Starts reading the range [{@code from}, {@code to}). {@code onLeaf} gets each leaf before the reader does. */
    RangeReader openRange(long from, long to, Consumer<byte[]> onLeaf) {
        ReadAhead leaves = new ReadAhead(chunks, leaves(from, to, _ -> { }), readAhead, executor);
        return new RangeReader(leaves::await, leaves::close, () -> {
            ReadAhead.Fetched next = leaves.next();
            if (next == null) {
                return null;
            }
            onLeaf.accept(next.data());
            return RangeReader.slice(next.data(), next.leaf().offset(), from, to);
        });
    }

    Iterator<TreeWalk.Leaf> leaves(long from, long to, Consumer<Digest> onNode) {
        return new TreeWalk(TreeShape.STANDARD, root, from, to, digest -> {
            onNode.accept(digest);
            return nodes.chunk(digest);
        });
    }
}
