package apidrive.common.tree;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.NoSuchElementException;

import apidrive.common.wire.Digest;

/**
 * Iterates in order over the leaves that hold a byte range of an object. Each node on the way is fetched once and
 * verified: it must have the hash that its parent lists, and the level and size that its position implies. This
 * guarantees that the walk ends.
 */
public final class TreeWalk implements Iterator<TreeWalk.Leaf> {
    /**
     * A data chunk of the object.
     *
     * @param digest SHA-256 of its chunk
     * @param offset the position of its first byte in the object
     * @param size   its length in bytes
     */
    public record Leaf(Digest digest, long offset, int size) {
    }

    /** The source of tree nodes. Its exceptions propagate to the caller of the walk. */
    @FunctionalInterface
    public interface Nodes {
        /** The chunk with this SHA-256. */
        byte[] chunk(Digest digest);

        /** Fetches and decodes an inner node; throws MALFORMED if the hash is wrong or it is not an inner node. */
        default TreeNode node(TreeShape shape, Digest digest) {
            byte[] chunk = chunk(digest);
            if (!Digest.of(chunk).equals(digest)) {
                throw MALFORMED.because("a node of an object's tree is not the one that its parent names");
            }
            return TreeNode.decodeInner(shape, chunk);
        }
    }

    /** A node on the path to the next leaf, with the offset of its first byte and the next child to visit. */
    private static final class Step {
        private final TreeNode node;
        private final long offset;
        private int next;

        private Step(TreeNode node, long offset, int next) {
            this.node = node;
            this.offset = offset;
            this.next = next;
        }
    }

    private final TreeShape shape;
    private final Nodes nodes;
    private final long to;
    private final Deque<Step> path = new ArrayDeque<>();
    private long position;  // of the next leaf, or of the first byte wanted

    /** Walks the bytes from {@code from} (inclusive) to {@code to} (exclusive), which must be within the object. */
    public TreeWalk(TreeShape shape, TreeNode root, long from, long to, Nodes nodes) {
        if (from < 0 || from > to || to > root.bytes()) {
            throw new IllegalArgumentException("bytes " + from + " to " + to + " are outside an object of size "
                    + root.bytes());
        }
        this.shape = shape;
        this.nodes = nodes;
        this.to = to;
        this.position = from;
        enter(root, 0);
    }

    @Override
    public boolean hasNext() {
        return position < to;
    }

    /** The next leaf; throws MALFORMED if a node on the path to it is invalid. */
    @Override
    public Leaf next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        while (path.peek().next == path.peek().node.count()) {
            path.pop();
        }
        while (true) {
            Step step = path.peek();
            TreeNode node = step.node;
            int child = step.next++;
            long offset = step.offset + child * shape.capacity(node.level() - 1);
            if (node.level() == 1) {
                int size = (int) node.childBytes(child);
                position = offset + size;
                return new Leaf(node.child(child), offset, size);
            }
            enter(child(node, child), offset);
        }
    }

    private TreeNode child(TreeNode parent, int child) {
        return nodes.node(shape, parent.child(child)).require(parent.level() - 1, parent.childBytes(child));
    }

    private void enter(TreeNode node, long offset) {
        path.push(new Step(node, offset, (int) ((position - offset) / shape.capacity(node.level() - 1))));
    }
}
