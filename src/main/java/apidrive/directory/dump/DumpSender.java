package apidrive.directory.dump;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node's dumps to all peers, and copies them to the first reachable nodes in the placement of the
 * directory's id. Peers that join or return later get them too. For one thread.
 */
public final class DumpSender {
    private static final Logger LOG = LoggerFactory.getLogger(DumpSender.class);
    private static final int COPIES = 3;  // a dump outlasts the loss of two machines

    /** A peer that has the list up to {@code newest}, and if it is a replica, the bytes too. */
    private record Sent(SignedDump newest, boolean isReplica) {
    }

    private final LocalDumps local;
    private final ClusterView network;
    private final PeerClient client;
    private final Database directory;
    private final Map<NodeId, Sent> finished = new HashMap<>();

    public DumpSender(LocalDumps local, ClusterView network, PeerClient client, Database directory) {
        this.local = local;
        this.network = network;
        this.client = client;
        this.directory = directory;
    }

    /**
     * Updates the peers that lack something, with the bytes of at most one dump for each. Returns how many nodes now
     * have {@code newest}, which this node has.
     */
    int send(SignedDump newest) {
        Set<NodeId> peers = Set.copyOf(network.reachable());
        Set<NodeId> replicas = replicas(newest, peers);
        finished.entrySet().removeIf(peer -> !peers.contains(peer.getKey())
                || !peer.getValue().equals(new Sent(newest, replicas.contains(peer.getKey()))));
        Map<NodeId, URI> urls = new HashMap<>();
        peers.stream().filter(peer -> !finished.containsKey(peer))
                .forEach(peer -> network.url(peer).ifPresent(url -> urls.put(peer, url)));
        int copies = 1 + (int) replicas.stream().filter(finished::containsKey).count();
        Map<URI, DumpHolder.Memory> answers = PeerDumps.listAll(client, urls.values());
        LaterDumps.compare(directory, answers.values());
        Map<SignedDump, Boolean> own = answers.isEmpty() ? Map.of() : local.list().dumps();
        for (NodeId peer : urls.keySet()) {
            Optional<DumpHolder.Memory> theirs = Optional.ofNullable(answers.get(urls.get(peer)));
            Sent goal = new Sent(newest, replicas.contains(peer));
            if (theirs.isPresent() && update(peer, urls.get(peer), goal, own, theirs.get()) && goal.isReplica()) {
                copies++;
            }
        }
        return copies;
    }

    /** Returns whether the peer accepted the newest dump. */
    private boolean update(NodeId node, URI url, Sent goal, Map<SignedDump, Boolean> own, DumpHolder.Memory theirs) {
        DumpHolder peer = new PeerDumps(client, url);
        try {
            List<SignedDump> listed = own.keySet().stream().sorted(SignedDump.NEWEST_FIRST)
                    .filter(dump -> dump.directory().equals(goal.newest().directory()))
                    .filter(dump -> theirs.dumps().containsKey(dump) || peer.announce(dump)).toList();
            List<SignedDump> lacking = listed.stream()
                    .filter(dump -> goal.isReplica() && own.get(dump) && !theirs.dumps().getOrDefault(dump, false))
                    .toList();
            if (!lacking.isEmpty()) {
                local.copy(lacking.contains(goal.newest()) ? goal.newest() : lacking.get(0), peer);
            }
            boolean isAccepted = listed.contains(goal.newest());
            if (isAccepted && lacking.size() <= 1) {
                finished.put(node, goal);
            }
            return isAccepted;
        } catch (ProblemException | PeerFailure e) {
            LOG.warn("a server did not accept a dump of the directory url={} cause={}", url, e.getMessage());
            return false;
        }
    }

    /** Returns the peers that should have the bytes. This node has a further copy if it is no replica itself. */
    private Set<NodeId> replicas(SignedDump dump, Set<NodeId> peers) {
        Placement placement = network.placement();
        return placement.ranking(placement.partition(new ChunkId(dump.directory()))).stream()
                .filter(node -> node.equals(network.self()) || peers.contains(node)).limit(COPIES)
                .filter(peers::contains).collect(Collectors.toSet());
    }
}
