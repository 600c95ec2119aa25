package apidrive.directory.dumps;

import static apidrive.common.problem.Problem.CHUNK_BLOCKED;
import static apidrive.common.problem.Problem.CHUNK_DAMAGED;
import static apidrive.common.problem.Problem.CHUNK_NOT_FOUND;
import static apidrive.common.problem.Problem.OBJECT_NOT_FOUND;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.cluster.release.RememberedReleases;
import apidrive.cluster.replication.read.ReplicaLocator;
import apidrive.common.job.Job;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.NodeId;
import apidrive.directory.dumps.RevivedPins.Due;
import apidrive.directory.dumps.RevivedPins.Finding;
import apidrive.object.write.ObjectRewriter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks all pins after the directory has gone back in time. A file that was deleted after the backup is there again,
 * but its pin stays released, so no repair would copy its chunks. Such a file gets a new pin, and its chunks are
 * stored again from the replicas that are left. Copies that are missing for other reasons are left to the usual
 * repair.
 */
public final class RevivalJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(RevivalJob.class);
    private static final int BATCH = 1_000;  // pins that the nodes are asked about at once
    private static final int REWRITES = 16;  // objects in one step
    private static final Duration IDLE = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofMinutes(1);
    private static final Duration RECHECK = Duration.ofHours(1);
    private static final Set<Problem> GONE = Set.of(OBJECT_NOT_FOUND, CHUNK_NOT_FOUND, CHUNK_DAMAGED, CHUNK_BLOCKED);

    /**
     * The ways to the chunks of the network.
     *
     * @param peers  returns the reachable peers; empty while this node has not joined its network
     * @param newPin creates a pin of the directory
     */
    public record Network(Supplier<Optional<Set<NodeId>>> peers, RememberedReleases releases, ReplicaLocator locator,
            ObjectRewriter rewriter, Supplier<UUID> newPin) {
    }

    private final RevivedPins pins;
    private final Network network;
    private final Duration restoreWindow;
    private Set<NodeId> lastPeers = Set.of();

    public RevivalJob(RevivedPins pins, Network network, Duration restoreWindow) {
        this.pins = pins;
        this.network = network;
        this.restoreWindow = restoreWindow;
    }

    @Override
    public String name() {
        return "revived-files";
    }

    @Override
    public String description() {
        return "Gives the files that a restore has brought back all their copies again";
    }

    @Override
    public Duration step(Instant now) {
        Optional<Set<NodeId>> peers = network.peers().get();
        if (peers.isEmpty()) {
            return IDLE;
        }
        // A node that has come may have the missing chunks, or remember releases.
        if (!lastPeers.containsAll(peers.get()) && pins.expedite()) {
            return Duration.ZERO;
        }
        lastPeers = peers.get();
        List<Due> due = pins.due(now, BATCH);
        if (due.isEmpty()) {
            return IDLE;
        }
        RememberedReleases.Answer answer = network.releases().askAll(due.stream().map(Due::pin).toList());
        Map<ChunkId, Set<NodeId>> roots =
                network.locator().locate(due.stream().flatMap(pin -> pin.root().stream()).toList()).present();
        List<UUID> finished = new ArrayList<>();
        List<UUID> unconfirmed = new ArrayList<>();
        List<Due> revived = new ArrayList<>();
        for (Due pin : due) {
            if (pin.root().isEmpty()) {
                finished.add(pin.pin());
            } else if (pin.wasLost() || answer.released().contains(pin.pin())
                    || roots.get(pin.root().get()).isEmpty()) {
                revived.add(pin);
            } else {
                (answer.isComplete() ? finished : unconfirmed).add(pin.pin());
            }
        }
        pins.finish(finished);
        pins.postpone(unconfirmed, Finding.PROBABLY_INTACT, now.plus(RECHECK));
        revived.stream().limit(REWRITES).forEach(pin -> rewrite(pin, now));
        return Duration.ZERO;
    }

    private void rewrite(Due old, Instant now) {
        UUID fresh = network.newPin().get();
        try {
            network.rewriter().rewrite(old.root().orElseThrow(), fresh);
        } catch (ProblemException e) {
            boolean isLost = GONE.contains(e.problem());
            if (isLost && !old.wasLost()) {
                LOG.error("the bytes of a restored file are gone; fsck names it pin={} cause={}", old.pin(),
                        e.getMessage());
            }
            pins.release(fresh, now);
            pins.postpone(List.of(old.pin()), isLost || old.wasLost() ? Finding.LOST : Finding.LACKS_COPIES,
                    now.plus(isLost ? RECHECK : RETRY));
            return;
        }
        pins.replace(old.pin(), fresh, now.plus(restoreWindow));
    }
}
