package apidrive.object.owner;

import static apidrive.common.problem.Problem.QUOTA_EXCEEDED;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
import apidrive.common.wire.Chunk;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leaves the last room of a drive to those who are within their quota. History, unfinished uploads and tiny files have
 * limits of their own, which add up to many quotas. So once half of the drive is used, a space may exceed its quota
 * with all of them only by as much as is still free. It runs on each node. Thread-safe.
 *
 * <p>One client can write to many spaces. So a client that has uploaded more than is free may exceed no quota once its
 * spaces together exceed theirs by that much. One sum for all clients was rejected: one could stop the others.
 */
public final class OverQuotaJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(OverQuotaJob.class);
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    /** A tiny file counts about 1 KB of rows in the directory, and its two chunks take 4 KB of slots. */
    private static final int ROOM_PER_ROW_BYTE = 4;
    /** The bytes of strangers count tenfold, because one client can be a stranger in many spaces. */
    private static final int STRANGER_FACTOR = 10;
    private static final Duration UPLOADS_COUNT_FOR = Duration.ofDays(30);
    private static final int MAX_CLIENTS = 20_000;
    /** Repeats {@code directory.used_outside} as joins, because it reads all accounts once a second. */
    private static final String OVER_QUOTA = """
            WITH uploading (id, bytes) AS (SELECT * FROM unnest(?::text[], ?::bigint[])), taken AS (
                SELECT name, account, stored + parts + %1$d * COALESCE(counted + added, 0)
                       + COALESCE(running.bytes, 0) + COALESCE(sending.bytes, 0) + COALESCE(outside.bytes, 0)
                       + %2$d * COALESCE(leased.chunks, 0) - quota AS excess
                  FROM directory.space LEFT JOIN directory.row_usage USING (space)
                  LEFT JOIN uploading AS running ON running.id = 'space ' || name
                  LEFT JOIN uploading AS sending ON sending.id = 'account ' || account
                  LEFT JOIN directory.leased_chunks AS leased ON leased.owner = 'account ' || account
                  LEFT JOIN (SELECT owner, sum(cost + %1$d * row_bytes) FROM directory.owner_usage GROUP BY owner)
                            AS outside (owner, bytes) ON outside.owner = 'account ' || account
                 WHERE account IS NOT NULL)
            SELECT name, account, excess FROM taken WHERE excess > 0"""
            .formatted(ROOM_PER_ROW_BYTE, Chunk.MAX_BYTES);

    private record Excess(String space, Owner account, long bytes) {
    }

    /** {@code excess} is by the owner ids of spaces and of their accounts. */
    private record Shortage(long freeBytes, Map<String, Excess> excess) {
        static final Shortage NONE = new Shortage(Long.MAX_VALUE, Map.of());

        boolean refuses(Owner owner, Owner client, Uploads uploaded) {
            Excess ofOwner = excess.get(owner.id());
            return ofOwner != null && (ofOwner.bytes() > freeBytes
                    || (client.isStranger() ? uploaded.bytes() : excessCausedBy(uploaded)) > freeBytes);
        }

        /**
         * A space counts only with what the client has uploaded there, because others may have caused the rest. A move
         * may have brought any of its uploads there.
         */
        private long excessCausedBy(Uploads client) {
            Map<Excess, Long> uploaded = new HashMap<>();
            client.byOwner().forEach((owner, bytes) -> Optional.ofNullable(excess.get(owner))
                    .ifPresent(space -> uploaded.merge(space, bytes, Long::sum)));
            client.moveTargets().stream().filter(excess::containsKey).map(excess::get)
                    .forEach(space -> uploaded.put(space, space.bytes()));
            return Math.min(client.bytes(), uploaded.entrySet().stream()
                    .mapToLong(one -> Math.min(one.getKey().bytes(), one.getValue())).sum());
        }
    }

    /**
     * What a client has done lately.
     *
     * @param byOwner     the bytes that it has uploaded, by the id of the owner that got them
     * @param moveTargets the owner ids of the spaces to which it has moved files, or tried to
     */
    private record Uploads(Map<String, Long> byOwner, Set<String> moveTargets) {
        long bytes() {
            return byOwner.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    private final Database directory;
    private final BooleanSupplier isDirectoryUp;
    private final Supplier<Capacity> capacity;
    private final Map<String, Long> runningBytes = new ConcurrentHashMap<>();  // by the id of the owner
    /** By the owner id of an account; for strangers, by that of the space. */
    private final LoadingCache<String, Uploads> uploads = Caffeine.newBuilder()
            .expireAfterWrite(UPLOADS_COUNT_FOR).maximumSize(MAX_CLIENTS).executor(Runnable::run)
            .build(client -> new Uploads(new ConcurrentHashMap<>(), ConcurrentHashMap.newKeySet()));
    private volatile Shortage shortage = Shortage.NONE;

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
                shortage = Shortage.NONE;
            } else if (isDirectoryUp.getAsBoolean()) {
                shortage = findShortage(room.free());
            }
        } catch (SqlFailure | ProblemException e) {
            LOG.debug("the last known refusals apply, because the directory failed", e);
        }
        return INTERVAL;
    }

    /** Returns the names of the spaces over their quota; empty while none can be refused. */
    public Set<String> spaces() {
        return shortage.excess().values().stream().map(Excess::space).collect(Collectors.toSet());
    }

    /** Counts the bytes that a space or account is receiving on this node; a negative number when an upload ends. */
    void addRunning(Owner owner, long bytes) {
        runningBytes.merge(owner.id(), bytes, Long::sum);
        runningBytes.remove(owner.id(), 0L);
    }

    /**
     * Counts bytes that a client adds to a space, or in the name of an account. Throws QUOTA_EXCEEDED instead if the
     * last step found that this space, or that of this account, takes too much.
     */
    void admit(Owner owner, Owner client, long bytes) {
        Uploads uploaded = uploadedBy(client, owner);
        if (shortage.refuses(owner, client, uploaded)) {
            throw QUOTA_EXCEEDED.because("the drive is short of room, and with earlier versions, trash and unfinished "
                    + "uploads, this space takes more than its quota; delete some of these for good, and if that "
                    + "does not help, ask an administrator for a larger quota");
        }
        if (bytes > 0) {
            uploaded.byOwner().merge(owner.id(), client.isStranger() ? STRANGER_FACTOR * bytes : bytes, Long::sum);
        }
    }

    /** Checks a move from another space, whose size is not known yet. Throws QUOTA_EXCEEDED. */
    void admitMove(Owner space, Owner client) {
        admit(space, client, 0);
        Uploads uploaded = uploadedBy(client, space);
        if (uploaded.bytes() > shortage.freeBytes()) {
            throw QUOTA_EXCEEDED.because("the drive is short of room, and you have lately uploaded more than is free; "
                    + "upload the files to the other space instead, or ask an administrator for more space");
        }
        uploaded.moveTargets().add(space.id());
    }

    private Uploads uploadedBy(Owner client, Owner space) {
        return uploads.get(client.isStranger() ? space.id() : client.id());
    }

    private Shortage findShortage(long freeBytes) {
        Map<String, Long> running = Map.copyOf(runningBytes);
        List<Excess> found = directory.rows(OVER_QUOTA, row -> new Excess(row.getString(1),
                        Owner.ofAccount(row.getObject(2, UUID.class)), row.getLong(3)),
                running.keySet().toArray(String[]::new), running.values().toArray(Long[]::new));
        if (found.stream().mapToLong(Excess::bytes).sum() <= freeBytes) {
            return Shortage.NONE;
        }
        Map<String, Excess> byOwner = new HashMap<>();
        for (Excess excess : found) {
            byOwner.put(Owner.ofSpace(excess.space()).id(), excess);
            byOwner.put(excess.account().id(), excess);
        }
        return new Shortage(freeBytes, byOwner);
    }
}
