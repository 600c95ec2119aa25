package apidrive.piece.desktop;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.net.DesktopAddresses;
import apidrive.common.net.DesktopUrl;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.connection.FullNodeList;

/** The full nodes that accept desktop members. Nodes that have left the network do not count. Thread-safe. */
public record DesktopNodes(FullNodeList list, ClusterView cluster) {

    /** Returns the addresses of the other nodes, including those that are down, in the order of their ids. */
    public List<DesktopUrl> otherUrls() {
        Map<NodeId, List<DesktopUrl>> nodes = list.nodes();
        return others(nodes).filter(node -> cluster.isReachable(node) || cluster.unreachable().contains(node))
                .flatMap(node -> nodes.get(node).stream()).toList();
    }

    /** Returns what this node tells its members; empty until it has read the list. */
    public Optional<DesktopAddresses> addresses() {
        return Optional.ofNullable(list.nodes().get(cluster.self()))
                .map(own -> new DesktopAddresses(own, otherUrls()));
    }

    /** Returns the other nodes that answer. */
    List<NodeId> reachable() {
        return others(list.nodes()).filter(cluster::isReachable).toList();
    }

    private Stream<NodeId> others(Map<NodeId, List<DesktopUrl>> nodes) {
        return nodes.keySet().stream().filter(node -> !node.equals(cluster.self()) && !nodes.get(node).isEmpty())
                .sorted();
    }
}
