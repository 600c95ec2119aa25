package apidrive.object.owner;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;
import static java.util.stream.Collectors.toSet;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.chunk.Slots;
import apidrive.cluster.release.DeletionPause;
import apidrive.cluster.release.PendingReleases;
import apidrive.cluster.status.Capacity;
import apidrive.common.job.Job;
import apidrive.common.job.Threads;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.SqlFailure;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import com.google.common.collect.Sets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits what clients with a limit leave behind when they store and delete: bytes that wait for their release, and the
 * rows of released pins. It runs on each full node. Thread-safe.
 *
 * <p>A payer's <i>excess</i> is its deleted bytes beyond its quota; an address has no quota. All excess together may
 * take a tenth of the free space. Beyond that, the payer with the most loses the restore window of its oldest
 * deletions. While deletions pause, its uploads are refused instead; while they lag, its uploads wait. Counting
 * deleted bytes against the quota was rejected: deleting would not make room for two days. When less than a quarter of
 * the drive is free, a quota counts here as at most a quarter of what is free, or a hundredth of the drive.
 *
 * <p>Released bytes take room on disk until PostgreSQL vacuums them. So a payer's uploads also wait while its releases
 * of the last minutes exceed its quota by more than a tenth of the free space, or while its history is that far
 * over its budget. All accounts and spaces share three such tenths. So do all addresses, and beyond that all
 * strangers wait, because a client can send each upload from a new address.
 */
public final class DeletedDataJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(DeletedDataJob.class);

    /** Releases of one account or address that are remembered: about 100 MB in the directory, and on each node. */
    private static final long MAX_PINS = 1_000_000;
    private static final int FREE_DIVISOR = 10;
    private static final int SHORTAGE_DIVISOR = 4;
    private static final int ALWAYS_KEPT_DIVISOR = 100;
    private static final long MIN_UNVACUUMED = 64 << 20;  // bytes that a payer may have also on a full drive
    private static final int SHARED_TOLERANCES = 3;
    private static final long MIN_STRANGERS_BYTES = 16 << 20;  // for each space, in each VACUUM_TIME
    private static final Duration VACUUM_TIME = Duration.ofMinutes(2);
    private static final int MAX_PAYERS = 10_000;  // in one step
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int PAUSE_FACTOR = 10;  // the job usually takes at most a tenth of the time
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);  // meanwhile, no further payer is stopped
    private static final Duration MAX_LAG = Duration.ofSeconds(1);  // twice the interval of releases
    private static final Duration MAX_WAIT = Duration.ofSeconds(20);  // clients give up after 30 s

    /**
     * A private space may release twice as many pins as its log can have deletions in that time. Only files of many
     * tiny parts take it there.
     */
    private static final String PAYERS = """
            WITH sums AS (
                SELECT payer, sum(size) AS bytes, sum(pins) AS pins,
                       min(due_at) < ? AS lags, sum(unvacuumed) AS unvacuumed
                  FROM (SELECT payer, size + %4$d AS size, 1 AS pins, due_at, 0 AS unvacuumed
                          FROM directory.pending_release
                         UNION ALL
                        SELECT payer, 0, pins, NULL, directory.unvacuumed(bytes, now() - at)
                          FROM directory.release_count) AS deleted
                 GROUP BY payer)
            SELECT payer, bytes, greatest(0, bytes - kept) AS excess, has_too_many, NOT %2$s, lags,
                   greatest(0, unvacuumed - COALESCE(quota, 0))
              FROM sums LEFT JOIN directory.space
                ON name = CASE WHEN payer LIKE 'space %%' THEN substr(payer, 7) END
                OR account = CASE WHEN payer LIKE 'account %%' THEN substr(payer, 9)::uuid END,
                   LATERAL (SELECT pins >= greatest(%1$d, CASE WHEN payer LIKE 'space %%' THEN row_limit / 64 END))
                   AS counted (has_too_many),
                   LATERAL (SELECT least(COALESCE(quota, 0), ?)) AS allowed (kept)
             WHERE (payer LIKE 'address %%' OR quota IS NOT NULL)
               AND (bytes > kept OR unvacuumed > COALESCE(quota, 0) OR has_too_many)
             ORDER BY has_too_many DESC, excess DESC, unvacuumed DESC LIMIT %3$d"""
            .formatted(MAX_PINS, DeletionPause.IS_OVER, MAX_PAYERS, Slots.room(0));
    /** Not the budget of the history, but an upper bound of it. */
    private static final String WITH_TOO_MUCH_HISTORY =
            "SELECT name FROM directory.space WHERE quota IS NOT NULL AND stored - used - GREATEST(quota, peak) > ?";
    private static final String TOO_MANY = "too many of your uploads were deleted or have failed in the last 60 days; "
            + "try again later, or ask an administrator to lift your limit";
    private static final String PAUSED = "much data was stored and deleted here, and its space cannot be freed while "
            + "deletions pause for a backup or after a restore; try again later";

    /** {@code unvacuumed} is the bytes by which the releases of the last minutes exceed the quota. */
    private record Payer(Owner owner, long bytes, long excess, boolean hasTooManyPins, boolean isPaused,
            boolean lags, long unvacuumed) {
    }

    private final Database directory;
    private final BooleanSupplier isDirectoryUp;
    private final StrangersShare share;
    private final Supplier<Capacity> capacity;
    private final Supplier<Optional<Capacity>> certainCapacity;
    private final LoadingCache<Optional<Owner>, AtomicLong> bytesOfStrangers = Caffeine.newBuilder()
            .maximumSize(MAX_PAYERS).expireAfterWrite(VACUUM_TIME).executor(Runnable::run)
            .build(any -> new AtomicLong());
    private volatile Map<String, String> refusals = Map.of();  // by the id of the payer
    private volatile Set<String> waiting = Set.of();  // ids of payers, or Owner.STRANGERS for all addresses
    private volatile DirectoryRoom diskRoom = DirectoryRoom.UNKNOWN;

    /** {@code certainCapacity} is empty while a node is away, which must not end a restore window within a quota. */
    public DeletedDataJob(Database directory, BooleanSupplier isDirectoryUp, StrangersShare share,
            Supplier<Capacity> capacity, Supplier<Optional<Capacity>> certainCapacity) {
        this.directory = directory;
        this.isDirectoryUp = isDirectoryUp;
        this.share = share;
        this.capacity = capacity;
        this.certainCapacity = certainCapacity;
    }

    @Override
    public String name() {
        return "deleted-data";
    }

    @Override
    public String description() {
        return "Frees the deleted files of an account or address early if it has stored and deleted too much";
    }

    @Override
    public Duration step(Instant now) {
        long begin = System.nanoTime();
        try {
            if (isDirectoryUp.getAsBoolean()) {
                diskRoom = directory.autocommit(DirectoryRoom::read);
                limit(payers(now), now);
            }
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("the last known refusals apply, because the directory failed", e);
        }
        Duration pause = Duration.ofNanos(System.nanoTime() - begin).multipliedBy(PAUSE_FACTOR);
        return INTERVAL.plus(Collections.min(List.of(pause, MAX_PAUSE)));
    }

    /**
     * Throws QUOTA_EXCEEDED if the last step found that the payer may not upload further bytes. Waits while its excess
     * is being freed, and throws BUSY if that takes too long. Throws NO_FREE_SLOT if the directory's disk has no room
     * even for the released pin of a failed upload.
     */
    void requireAllowed(Owner payer) {
        diskRoom.requireNotExhausted();
        if (waiting.contains(payer.id())) {
            try {
                awaitRelease(payer);
            } finally {
            }
        }
        String refusal = refusals.get(payer.id());
        if (refusal != null) {
            throw QUOTA_EXCEEDED.because(refusal);
        }
    }

    /**
     * Like {@link #requireAllowed}, for further bytes of a running upload. While all addresses together exceed their
     * limit, strangers wait after a few megabytes in each space. So small uploads through other links go on.
     *
     * @param space empty for data outside spaces, and for uploads to public ones
     */
    void admit(Owner client, Optional<Owner> space, long bytes) {
        requireAllowed(client);
        space.ifPresent(this::requireAllowed);
        if (client.isStranger() && waiting.contains(Owner.STRANGERS) && !share.isExempt(client)
                && bytesOfStrangers.get(space).addAndGet(bytes) > MIN_STRANGERS_BYTES) {
            requireAllowed(Owner.of(Owner.STRANGERS));
        }
    }

    private void awaitRelease(Owner payer) {
        for (long waits = 0; waiting.contains(payer.id()); waits++) {
            if (waits == MAX_WAIT.dividedBy(INTERVAL) || !Threads.sleep(INTERVAL)) {
                throw BUSY.because("the space of deleted data and failed uploads is still being freed", MAX_WAIT);
            }
        }
    }

    /** Returns the payers with a limit that have left more behind than their quota; the largest excess first. */
    private List<Payer> payers(Instant now) {
        return directory.rows(PAYERS, row -> new Payer(Owner.of(row.getString(1)), row.getLong(2), row.getLong(3),
                row.getBoolean(4), row.getBoolean(5), row.getBoolean(6), row.getLong(7)),
                now.minus(MAX_LAG), maxKeptBytes()).stream()
                .filter(payer -> !payer.owner().isStranger() || !share.isExempt(payer.owner()))
                .sorted(Comparator.comparingLong(Payer::excess).reversed()).toList();
    }

    private long maxKeptBytes() {
        return certainCapacity.get().filter(room -> room.free() < room.total() / SHORTAGE_DIVISOR)
                .map(room -> Math.max(room.free() / SHORTAGE_DIVISOR, room.total() / ALWAYS_KEPT_DIVISOR))
                .orElse(Long.MAX_VALUE);
    }

    /** The bytes by which a payer may be ahead of the vacuum, or of the job that removes history. */
    private long tolerance() {
        return Math.max(MIN_UNVACUUMED, capacity.get().free() / FREE_DIVISOR);
    }

    /** Returns ids for {@link #waiting}. In a sum, a payer counts with one tolerance at most: it can overshoot far. */
    private Set<String> aheadOfVacuum(List<Payer> payers) {
        long tolerance = tolerance();
        long ofStrangers = payers.stream().filter(payer -> payer.owner().isStranger())
                .mapToLong(payer -> Math.min(payer.excess() + payer.unvacuumed(), tolerance)).sum();
        long ofOthers = payers.stream().filter(payer -> !payer.owner().isStranger())
                .mapToLong(payer -> Math.min(payer.unvacuumed(), tolerance)).sum();
        long toleranceOfOthers = ofOthers > SHARED_TOLERANCES * tolerance ? 0 : tolerance;
        Set<String> ids = payers.stream()
                .filter(payer -> payer.unvacuumed() > (payer.owner().isStranger() ? tolerance : toleranceOfOthers))
                .map(payer -> payer.owner().id()).collect(toSet());
        return ofStrangers > SHARED_TOLERANCES * tolerance ? Sets.union(ids, Set.of(Owner.STRANGERS)) : ids;
    }

    private void limit(List<Payer> payers, Instant now) {
        Map<String, String> found = new HashMap<>();
        Map<String, Long> bytesToKeep = new LinkedHashMap<>();
        Set<String> lagging = new HashSet<>(
                directory.rows(WITH_TOO_MUCH_HISTORY, row -> Owner.ofSpace(row.getString(1)).id(), tolerance()));
        lagging.addAll(aheadOfVacuum(payers));
        long over = payers.stream().mapToLong(Payer::excess).sum() - capacity.get().free() / FREE_DIVISOR;
        for (Payer payer : payers) {
            long cut = Math.min(over, payer.excess());
            over -= payer.excess();
            if (payer.hasTooManyPins()) {
                found.put(payer.owner().id(), TOO_MANY);
            }
            if (cut > 0 && payer.isPaused()) {
                found.put(payer.owner().id(), PAUSED);
            } else if (cut > 0) {
                bytesToKeep.put(payer.owner().id(), payer.bytes() - cut);
                if (payer.lags()) {
                    lagging.add(payer.owner().id());
                }
            }
        }
        refusals = found;
        waiting = Sets.union(lagging, bytesToKeep.keySet());  // stays if the next statements are slow, or fail
        bytesToKeep.forEach((payer, bytes) ->
                directory.run(connection -> PendingReleases.expedite(connection, Owner.of(payer), bytes, now)));
        waiting = lagging;
    }
}
