package apidrive.object.owner;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import apidrive.cluster.status.Capacity;
import apidrive.common.job.Job;
import apidrive.common.owner.Owner;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.SqlFailure;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves the last room of a drive to those who are within their quota. History, unfinished uploads and tiny files have
 * limits of their own, which add up to many quotas. So once half of the drive is used, all spaces together may exceed
 * their quotas only by as much as is still free: one client can write to many. Beyond that, each may exceed its quota
 * only by a twentieth of what is free. It runs on each node. Thread-safe.
 */
public final class OverQuotaJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(OverQuotaJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** A tiny file counts about 1 KB of rows in the directory, and its two chunks take 4 KB of slots. */
    private static final int ROOM_PER_ROW_BYTE = 4;
    private static final int FREE_DIVISOR = 20;
    private static final String OVER_QUOTA = """
            WITH taken AS (
                SELECT name, account, stored + parts + %1$d * COALESCE(counted + added, 0)
                       + COALESCE(running.bytes, 0) + COALESCE(outside.bytes, 0) - quota AS excess
                  FROM directory.space LEFT JOIN directory.row_usage USING (space)
                  LEFT JOIN unnest(?::text[], ?::bigint[]) AS running (id, bytes) ON id = 'space ' || name
                  LEFT JOIN (SELECT owner, sum(cost + %1$d * row_bytes) FROM directory.owner_usage GROUP BY owner)
                            AS outside (owner, bytes) ON outside.owner = 'account ' || account
                 WHERE account IS NOT NULL)
            SELECT name, account FROM taken, (SELECT ?::bigint) AS drive (free)
             WHERE (SELECT sum(excess) FROM taken WHERE excess > 0) > free AND excess > free / %2$d"""
            .formatted(ROOM_PER_ROW_BYTE, FREE_DIVISOR);

    private final Database directory;
    private final BooleanSupplier isDirectoryUp;
    private final Supplier<Capacity> capacity;
    private final Map<String, Long> runningBytes = new ConcurrentHashMap<>();  // by the owner id of the space
    private volatile Set<String> refused = Set.of();  // owner ids of spaces and their accounts

    public OverQuotaJob(Database directory, BooleanSupplier isDirectoryUp, Supplier<Capacity> capacity) {
        this.directory = directory;
        this.isDirectoryUp = isDirectoryUp;
        this.capacity = capacity;
    }

    @Override
    public String name() {
        return "over-quota";
    }

    @Override
    public String description() {
        return "When room gets short, stops the uploads of spaces that take much more of it than their quota";
    }

    @Override
    public Duration step(Instant now) {
        try {
            Capacity room = capacity.get();
            if (room.free() >= room.total() / 2) {
                refused = Set.of();
            } else if (isDirectoryUp.getAsBoolean()) {
                refused = ownersToRefuse(room.free());
            }
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("the last known refusals apply, because the directory failed", e);
        }
        return INTERVAL;
    }

    /** Counts the bytes that a space is receiving on this node; a negative number when an upload ends. */
    void addRunning(Owner space, long bytes) {
        runningBytes.merge(space.id(), bytes, Long::sum);
        runningBytes.remove(space.id(), 0L);
    }

    /** Throws QUOTA_EXCEEDED if the last step found that this space, or that of this account, takes too much. */
    void requireAllowed(Owner owner) {
        if (refused.contains(owner.id())) {
            throw QUOTA_EXCEEDED.because("the drive is short of room, and with earlier versions, trash and unfinished "
                    + "uploads, this space takes more than its quota; delete some of these for good, or ask an "
                    + "administrator for more space");
        }
    }

    private Set<String> ownersToRefuse(long freeBytes) {
        Map<String, Long> running = Map.copyOf(runningBytes);
        List<List<Owner>> found = directory.rows(OVER_QUOTA,
                row -> List.of(Owner.ofSpace(row.getString(1)), Owner.ofAccount(row.getObject(2, UUID.class))),
                running.keySet().toArray(String[]::new), running.values().toArray(Long[]::new), freeBytes);
        return found.stream().flatMap(List::stream).map(Owner::id).collect(Collectors.toSet());
    }
}
