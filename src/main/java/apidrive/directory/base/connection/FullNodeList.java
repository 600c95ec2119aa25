package apidrive.directory.base.connection;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.job.SleepingJob;
import apidrive.common.net.DesktopUrl;
import apidrive.common.wire.NodeId;

/**
 * Enters this node in the directory's list of full nodes, and keeps a copy of that list. Gossip also tells the role of
 * a node, but there it is the node's own claim. Clients send their tokens to full nodes, so they need this proof.
 * Runs on every node. Thread-safe.
 */
public final class FullNodeList implements SleepingJob {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final String SAVE = """
            INSERT INTO directory.full_node (node, member_urls) VALUES (?, ?)
                ON CONFLICT (node) DO UPDATE SET member_urls = excluded.member_urls""";
    private static final String ALL = "SELECT node, member_urls FROM directory.full_node";

    private final DirectoryConnection directory;
    private final NodeId self;
    private final List<DesktopUrl> memberUrls;
    private volatile Map<NodeId, List<DesktopUrl>> nodes = Map.of();

    /** {@code memberUrls} are the addresses at which desktop members reach this node. */
    public FullNodeList(DirectoryConnection directory, NodeId self, List<DesktopUrl> memberUrls) {
        this.directory = directory;
        this.self = self;
        this.memberUrls = memberUrls;
    }

    @Override
    public String name() {
        return "full-nodes";
    }

    @Override
    public String description() {
        return "Reads which nodes use the directory, so that clients and desktop members can go on with another";
    }

    /** Writes the row at the first step, and again if a restore has deleted it. */
    @Override
    public Duration step(Instant now) {
        if (directory.isUp()) {
            if (!nodes.containsKey(self)) {
                directory.database().update(SAVE, self.uuid(), DesktopUrl.join(memberUrls));
            }
            nodes = directory.database().rows(ALL, row -> Map.entry(new NodeId(row.getObject(1, UUID.class)),
                    DesktopUrl.split(row.getString(2)))).stream()
                    .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
        }
        return INTERVAL;
    }

    /**
     * Returns the full nodes with their addresses for desktop members, as they were last read. It includes nodes that
     * are down or have left, and is empty until this node has reached the directory.
     */
    public Map<NodeId, List<DesktopUrl>> nodes() {
        return nodes;
    }
}
