package apidrive.object.read;

import java.util.HashMap;
import java.util.Map;

import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Digest;

/** The tree of an upload's full leaves. Its last node on each level is not stored yet, and exists only here. */
public final class UnfinishedTree implements TreeWalk.Nodes {
    private final Map<Digest, byte[]> unstored = new HashMap<>();
    private final TreeWalk.Nodes stored;
    private final TreeNode root;

    /** {@code state} is a {@link TreeBuilder#state}. */
    public UnfinishedTree(byte[] state, TreeWalk.Nodes stored) {
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD, node -> unstored.put(Digest.of(node), node), state);
        this.root = TreeNode.decodeRoot(TreeShape.STANDARD, tree.root(ObjectDigests.NONE));
        this.stored = stored;
    }

    public TreeNode root() {
        return root;
    }

    @Override
    public byte[] chunk(Digest digest) {
        return unstored.containsKey(digest) ? unstored.get(digest) : stored.chunk(digest);
    }
}
