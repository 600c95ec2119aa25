package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.transport.PeerClient;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.placement.Placement;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces this node's dumps to all peers, and copies them to the first reachable nodes in the placement of the
 * directory's id. Peers that join or return later get them too. Nodes with a full disk are passed over. For one
 * thread.
 */
public final class DumpSender {
    private static final Logger LOG = LoggerFactory.getLogger(DumpSender.class);
    private static final int COPIES = 3;  // a dump outlasts the loss of two machines
    private static final Duration FULL_FOR = Duration.ofMinutes(5);

    /** A peer that has the list up to {@code newest}, and if it is a replica, the bytes too. */
    private record Sent(SignedDump newest, boolean isReplica) {
    }

    private final LocalDumps local;
    private final ClusterView network;
    private final PeerClient client;
    private final Database directory;
    private final Map<NodeId, Sent> finished = new HashMap<>();
    /** The peers that have lately had no room for the newest dump. */
    private final Set<NodeId> full = Collections.newSetFromMap(
            Caffeine.newBuilder().expireAfterWrite(FULL_FOR).<NodeId, Boolean>build().asMap());
    /** The peers that have the last dump for which this node had no room. */
    private Set<NodeId> substitutes = Set.of();

    public DumpSender(LocalDumps local, ClusterView network, PeerClient client, Database directory) {
        this.local = local;
        this.network = network;
        this.client = client;
        this.directory = directory;
    }

    /** Stores a new dump on this node, or else on peers. If none takes it, throws this node's error. */
    void store(SignedDump dump, Path file) throws IOException {
        try {
            local.storeFile(dump, file);
        } catch (ProblemException | SqlFailure e) {
            Set<NodeId> holders = storeOnPeers(dump, file);
            if (holders.isEmpty()) {
                throw e;
            }
            LOG.warn("only other servers have the new dump of the directory cause={}", e.getMessage());
            substitutes = holders;
        }
    }

    private Set<NodeId> storeOnPeers(SignedDump dump, Path file) throws IOException {
        Set<NodeId> holders = new HashSet<>();
        for (NodeId peer : ranking(dump).filter(network.reachable()::contains).toList()) {
            Optional<URI> url = network.url(peer);
            if (url.isPresent() && holders.size() < COPIES) {
                try {
                    new PeerDumps(client, url.get()).storeFile(dump, file);
                    holders.add(peer);
                } catch (ProblemException | PeerFailure e) {
                    logRefusal(url.get(), e);
                }
            }
        }
        return holders;
    }

    /**
     * Updates the peers that lack something; the bytes of older dumps follow in later calls. Returns how many nodes
     * now have {@code newest}.
     */
    int send(SignedDump newest) {
        Set<NodeId> peers = Set.copyOf(network.reachable());
        Set<NodeId> passedOver = new HashSet<>(full);
        int copies;
        do {
            copies = sendTo(peers, newest);
        } while (passedOver.addAll(full));  // others replace these at once, because the node may be about to stop
        return copies;
    }

    private int sendTo(Set<NodeId> peers, SignedDump newest) {
        boolean isHere = local.hasBytes(newest);
        Set<NodeId> replicas = isHere ? replicas(newest, peers) : substitutes;
        finished.entrySet().removeIf(peer -> !peers.contains(peer.getKey())
                || !peer.getValue().equals(new Sent(newest, replicas.contains(peer.getKey()))));
        Map<NodeId, URI> urls = new HashMap<>();
        peers.stream().filter(peer -> !finished.containsKey(peer))
                .forEach(peer -> network.url(peer).ifPresent(url -> urls.put(peer, url)));
        int copies = (isHere ? 1 : 0) + (int) replicas.stream().filter(finished::containsKey).count();
        if (urls.isEmpty()) {
            return copies;
        }
        Map<SignedDump, Boolean> own = local.list().dumps();
        Map<URI, DumpHolder.Memory> answers = PeerDumps.listAll(client, urls.values());
        LaterDumps.compare(directory, answers.values());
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
            if (lacking.contains(goal.newest()) && !tryCopy(goal.newest(), peer)) {
                LOG.warn("a server has no room for a dump of the directory url={}", url);
                full.add(node);
                return false;
            }
            boolean refusesOlder =
                    !lacking.isEmpty() && !lacking.contains(goal.newest()) && !tryCopy(lacking.get(0), peer);
            boolean hasNewest = lacking.contains(goal.newest()) || theirs.dumps().getOrDefault(goal.newest(), false);
            boolean isAccepted = goal.isReplica() ? hasNewest : listed.contains(goal.newest());
            if (isAccepted && (lacking.size() <= 1 || refusesOlder)) {
                finished.put(node, goal);
            }
            return isAccepted;
        } catch (ProblemException | PeerFailure e) {
            logRefusal(url, e);
            return false;
        }
    }

    /** Returns false if the peer has no room. */
    private boolean tryCopy(SignedDump dump, DumpHolder peer) {
        try {
            local.copy(dump, peer);
            return true;
        } catch (ProblemException e) {
            if (NO_FREE_SLOT.matches(e)) {
                return false;
            }
            throw e;
        }
    }

    private static void logRefusal(URI url, RuntimeException cause) {
        LOG.warn("a server did not accept a dump of the directory url={} cause={}", url, cause.getMessage());
    }

    private Stream<NodeId> ranking(SignedDump dump) {
        Placement placement = network.placement();
        return placement.ranking(placement.partition(new ChunkId(dump.directory()))).stream();
    }

    /** Returns the peers that should have the bytes. This node has a further copy if it is no replica itself. */
    private Set<NodeId> replicas(SignedDump dump, Set<NodeId> peers) {
        return ranking(dump).filter(node -> !full.contains(node))
                .filter(node -> node.equals(network.self()) || peers.contains(node)).limit(COPIES)
                .filter(peers::contains).collect(Collectors.toSet());
    }
}
