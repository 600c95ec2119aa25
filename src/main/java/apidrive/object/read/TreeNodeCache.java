package apidrive.object.read;

import java.time.Duration;

import apidrive.common.tree.TreeNode;
import apidrive.common.tree.TreeShape;
import apidrive.common.tree.TreeWalk;
import apidrive.common.wire.Digest;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Ticker;

/**
 * Caches nodes of trees for a minute. Otherwise each read of a short range would fetch and check all nodes above it
 * again. Thread-safe.
 */
final class TreeNodeCache implements TreeWalk.Nodes {
    private static final int MAX_NODES = 64;  // 64 KiB each; together they cover 8 GiB of data
    private static final Duration TTL = Duration.ofMinutes(1);

    private final ChunkSource chunks;
    private final Cache<Digest, TreeNode> nodes;

    TreeNodeCache(ChunkSource chunks) {
        this(chunks, Ticker.systemTicker());
    }

    TreeNodeCache(ChunkSource chunks, Ticker ticker) {
        this.chunks = chunks;
        this.nodes = Caffeine.newBuilder().maximumSize(MAX_NODES).expireAfterWrite(TTL).ticker(ticker)
                .executor(Runnable::run).build();
    }

    /** Retrieves a tree node's chunk, bypassing the cache; throws if it cannot be read. */
    @Override
    public byte[] chunk(Digest digest) {
        return RetryingReader.node(chunks, digest);
    }

    @Override
    public TreeNode node(TreeShape shape, Digest digest) {
        TreeNode known = nodes.getIfPresent(digest);
        if (known == null) {
            known = TreeWalk.Nodes.super.node(shape, digest);
            nodes.put(digest, known);
        }
        return known;
    }
}
