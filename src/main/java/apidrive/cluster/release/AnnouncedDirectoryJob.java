package apidrive.cluster.release;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.KnownDirectory.Position;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.common.job.Job;
import apidrive.common.wire.NodeId;

/**
 * Lets a storage node learn the directory of its drive from the announcements of its peers, once. Any member can
 * announce a directory, so the node waits until all that do so agree, including those that are down. The epoch follows
 * with the first signature.
 */
public final class AnnouncedDirectoryJob implements Job {
    private static final Duration UNTIL_KNOWN = Duration.ofMillis(500);
    private static final Duration IDLE = Duration.ofHours(1);

    private final ClusterView network;
    private final KnownDirectory known;

    public AnnouncedDirectoryJob(ClusterView network, KnownDirectory known) {
        this.network = network;
        this.known = known;
    }

    @Override
    public String name() {
        return "announced-directory";
    }

    @Override
    public String description() {
        return "Learns from the other servers which directory may block chunks on this one";
    }

    @Override
    public Duration step(Instant now) {
        if (known.id().isPresent()) {
            return IDLE;
        }
        List<NodeId> announced = Stream.concat(network.reachable().stream(), network.unreachable().stream())
                .flatMap(node -> network.directoryOf(node).stream()).distinct().toList();
        if (announced.size() == 1) {
            known.advance(new Position(announced.get(0).uuid(), 1, 0));
        }
        return UNTIL_KNOWN;
    }
}
