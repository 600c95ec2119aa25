package apidrive.cluster.release;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;

import apidrive.chunk.PinOwners;
import apidrive.cluster.replication.replica.ClusterView;
import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.cluster.replication.replica.ReplicaStores;
import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Catches up on missed releases by asking the owner of each local pin, a directory, whether it has been released. A
 * full node asks its own directory itself; for any other, it asks a node that serves it. It asks once a month, at
 * startup, when an owner becomes reachable again, and when a peer reports that an object is deleted. The pins of an
 * unreachable owner are kept, except in an open network, where any node can store chunks and leave: there those of
 * other drives are released after 60 days. All periods are measured in this node's running time.
 *
 * <p>A pass over millions of pins takes hours. If a restart or an outage interrupts it, the node finishes it before it
 * begins the next one, so frequent interruptions leave no pin unchecked.
 */
public final class PinCollectorJob implements Job {
    public static final Duration INTERVAL = Duration.ofDays(30);
    static final Duration UNREACHABLE_RETENTION = Duration.ofDays(60);
    private static final Logger LOG = LoggerFactory.getLogger(PinCollectorJob.class);
    private static final Duration PAUSE = Duration.ofSeconds(1);  // between pages of a few thousand pins
    static final Duration IDLE = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 3;  // per page; then the owner is skipped until the next round

    private final ClusterView network;
    private final ReplicaStores peers;
    private final PinOwners pins;
    private final NodeReleases releases;
    private final BooleanSupplier hasMissedRelease;
    /** When each owner was last asked about all of its pins, by the first 8 bytes of its id. */
    private final Map<Long, Instant> checkedAt = new HashMap<>();
    private UUID after = PinId.LOWEST;
    private boolean isResumed;  // whether the pass over the current owner's pins began before an interruption
    private int failures;  // consecutive failures of the current page
    private int turn;  // raised after each failure, so that the next attempt asks another node

    /**
     * {@code hasMissedRelease} is called once a round: {@link apidrive.cluster.repair.HealJob#pollMissedRelease}.
     */
    public PinCollectorJob(ClusterView network, ReplicaStores peers, PinOwners pins, NodeReleases releases,
            BooleanSupplier hasMissedRelease) {
        this.network = network;
        this.peers = peers;
        this.pins = pins;
        this.releases = releases;
        this.hasMissedRelease = hasMissedRelease;
    }

    @Override
    public String name() {
        return "pins";
    }

    @Override
    public String description() {
        return "Asks the directory whether the chunks here are still needed for its files and objects";
    }

    /** A pass over the pins must not slow down. */
    @Override
    public boolean maySleep() {
        return after.equals(PinId.LOWEST);
    }

    /** Asks one owner about at most {@link ReplicaStore#MAX_IDS} pins. */
    @Override
    public Duration step(Instant now) {
        List<UUID> next = pins.after(after, 1);
        if (next.isEmpty()) {
            pins.markReachable(pins.unreachable().stream().filter(owner -> node(owner).isPresent()).toList());
            after = PinId.LOWEST;
            if (hasMissedRelease.getAsBoolean()) {
                checkedAt.clear();
            }
            return IDLE;
        }
        UUID first = next.get(0);
        long owner = first.getMostSignificantBits();
        Optional<NodeId> node = node(first);
        if (node.isEmpty()) {
            checkedAt.remove(owner);
        }
        if (!isDue(owner, now) || !canCollect(first, node, now)) {
            after = PinId.last(first);
            return Duration.ZERO;
        }
        if (after.getMostSignificantBits() != owner) {
            UUID saved = pins.lastChecked();
            isResumed = saved.getMostSignificantBits() == owner;
            after = isResumed ? saved : after;
        }
        after = collect(first, node, now);
        return PAUSE;
    }

    /**
     * Checks the next page of an owner's pins, and applies its releases; if the owner is gone, releases the whole
     * page. Returns the cursor for the next step.
     */
    private UUID collect(UUID first, Optional<NodeId> node, Instant now) {
        long owner = first.getMostSignificantBits();
        List<UUID> page = pins.after(after, ReplicaStore.MAX_IDS + 1).stream()
                .filter(pin -> pin.getMostSignificantBits() == owner).toList();
        List<UUID> batch = page.subList(0, Math.min(page.size(), ReplicaStore.MAX_IDS));
        try {
            if (!batch.isEmpty()) {
                node.ifPresentOrElse(server -> ask(server, batch), () -> releases.abandon(batch));
            }
        } catch (ProblemException e) {
            turn++;
            LOG.debug("server {} did not say which pins are released: {}", node, e.problem().title());
            failures = (failures + 1) % MAX_ATTEMPTS;
            return failures == 0 ? PinId.last(first) : after;
        }
        failures = 0;
        if (page.size() > batch.size()) {
            UUID last = batch.getLast();
            pins.saveLastChecked(last);
            return last;
        }
        if (after.getMostSignificantBits() == owner) {
            pins.saveLastChecked(PinId.LOWEST);
        }
        if (!isResumed) {
            checkedAt.put(owner, now);
        }
        return PinId.last(first);
    }

    private void ask(NodeId server, List<UUID> batch) {
        Release answer = server.equals(network.self()) ? releases.released(batch)
                : peers.replicaStore(server).released(batch);
        if (!PinId.isOwnedBy(batch.get(0), answer.signature().directory())) {
            throw FORBIDDEN.because("the answer is from another directory");
        }
        releases.accept(answer);
    }

    private boolean canCollect(UUID pin, Optional<NodeId> owner, Instant now) {
        return owner.isPresent() || isAbandoned(pin, now);
    }

    private boolean isDue(long owner, Instant now) {
        Instant before = checkedAt.get(owner);
        return before == null || !now.isBefore(before.plus(INTERVAL));
    }

    /** Returns a node that can ask the owner of the pin; empty if the owner is unreachable. */
    private Optional<NodeId> node(UUID pin) {
        if (releases.serves(pin)) {
            return Optional.of(network.self());
        }
        if (network.directoryOf(network.self()).filter(own -> PinId.isOwnedBy(pin, own)).isPresent()) {
            return Optional.empty();  // a full node trusts only its own connection
        }
        List<NodeId> serving = network.servingPin(pin);
        return serving.isEmpty() ? Optional.empty() : Optional.of(serving.get(Math.floorMod(turn, serving.size())));
    }

    private boolean isAbandoned(UUID pin, Instant now) {
        Instant since = pins.markUnreachable(pin, now);
        return !network.isClosed() && !releases.isOfOwnDrive(pin) && !now.isBefore(since.plus(UNREACHABLE_RETENTION));
    }
}
