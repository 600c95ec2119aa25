package apidrive.cluster.release;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

import apidrive.cluster.replication.replica.ReplicaStore;
import apidrive.common.job.Job;

/**
 * Releases the pins of the directory whose time has come, and sends the signed release to all nodes that answer. The
 * others ask for it later ({@link PinCollectorJob}). It runs on the full node that holds the directory's job lock.
 */
public final class PinReleaseJob implements Job {
    private static final Duration IDLE = Duration.ofMillis(500);  // the longest time until a release is sent
    private static final Duration SEND_RETRY = Duration.ofSeconds(10);
    private static final int MAX_ATTEMPTS = 30;  // so that a failing node cannot hold up later releases forever
    private static final Duration COUNT_INTERVAL = Duration.ofMinutes(1);
    private static final Duration SLOT_CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final int BATCH = ReplicaStore.MAX_IDS;

    /**
     * The directory, as the holder of its job lock uses it.
     *
     * @param pins    commits only while this node holds the lock
     * @param confirm commits a write under the lock, or throws
     */
    public record Locked(DirectoryPins pins, Supplier<DirectorySigner> signer, Runnable confirm) {
    }

    private final Locked directory;
    private final ReleaseSender sender;
    private final BooleanSupplier isLowOnSpace;
    private final Predicate<Instant> isBehind;
    private final InstantSource runningTime;
    private Instant countedAt;  // in running time, like the next two
    private Instant slotsCheckedAt = Instant.MIN;
    private Instant sendAgainAt = Instant.MIN;
    private boolean wasLowOnSpace;
    private boolean hasExpiredRows = true;
    private long sentEpoch = 1;  // no node can know an earlier one
    private int failures;  // consecutive failures to send the current batch

    /**
     * While {@code isLowOnSpace} is true, pins are released before their restore window ends. {@code runningTime} is
     * this node's, which never jumps. While this node's deletion {@code isBehind}, pins stay in the directory, where
     * their bytes count against a client. Otherwise a client could fill the node by releasing faster than it deletes.
     */
    public PinReleaseJob(Locked directory, ReleaseSender sender, BooleanSupplier isLowOnSpace,
            Predicate<Instant> isBehind, InstantSource runningTime) {
        this.directory = directory;
        this.sender = sender;
        this.isLowOnSpace = isLowOnSpace;
        this.isBehind = isBehind;
        this.runningTime = runningTime;
        this.countedAt = runningTime.instant();
    }

    @Override
    public String name() {
        return "releases";
    }

    @Override
    public String description() {
        return "Tells all servers which chunks of deleted files and objects they may delete";
    }

    @Override
    public Duration step(Instant now) {
        if (sender.network().isReplaced()) {
            return IDLE;  // no peer listens to a second copy of a node's database, so the releases would be lost
        }
        Instant running = runningTime.instant();
        expire(running);
        if (!isBehind.test(now)) {
            directory.pins().releaseDue(needsSlots(running) ? DirectoryPins.ANY_TIME : now, BATCH);
        }
        if (!running.isBefore(sendAgainAt) && !send()) {
            sendAgainAt = running.plus(SEND_RETRY);
        }
        return IDLE;
    }

    /** Advances the directory's running time, and handles one batch of the rows whose time is over. */
    private void expire(Instant running) {
        Duration elapsed = Duration.between(countedAt, running);
        if (elapsed.abs().compareTo(COUNT_INTERVAL) >= 0) {
            countedAt = running;
            directory.pins().addRunningTime(elapsed);
            hasExpiredRows = true;
        }
        if (hasExpiredRows) {
            hasExpiredRows = Math.max(directory.pins().releaseUnknown(BATCH), directory.pins().purge(BATCH)) == BATCH;
        }
    }

    private boolean needsSlots(Instant running) {
        if (!running.isBefore(slotsCheckedAt.plus(SLOT_CHECK_INTERVAL))) {
            slotsCheckedAt = running;
            wasLowOnSpace = isLowOnSpace.getAsBoolean();
        }
        return wasLowOnSpace;
    }

    /**
     * Sends one batch; returns false if it must be sent again. A new epoch is sent even without pins, so that nodes
     * refuse the old one from then on.
     */
    private boolean send() {
        DirectorySigner signer = directory.signer().get();  // first, so that the pins are not of an earlier epoch
        if (directory.pins().unsent(1).isEmpty() && signer.epoch() == sentEpoch) {
            return true;
        }
        directory.confirm().run();
        List<UUID> unsent = directory.pins().unsent(BATCH);  // only now: a failover may have undone earlier rows
        if (!sender.send(Release.sign(signer, unsent)) && ++failures < MAX_ATTEMPTS) {
            return false;
        }
        directory.pins().markSent(unsent);
        sentEpoch = signer.epoch();
        failures = 0;
        return true;
    }
}
