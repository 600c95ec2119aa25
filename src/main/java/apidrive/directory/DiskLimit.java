package apidrive.directory;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import apidrive.common.owner.Owner;
import apidrive.directory.right.Caller;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Keeps rows from using up the disk space that PostgreSQL needs to run. The limits of spaces do not ensure that: they
 * can add up to more than the disk, and indexes can take much more than is counted. Thread-safe.
 *
 * <p>While the disk is full, each account may write a few rows a day, and so may all strangers together. A list of
 * forbidden actions was rejected: the same action can close a bucket, or store large rules in it.
 */
final class DiskLimit {
    private static final long DAILY_BYTES = 1 << 20;  // about 700 small files
    private static final int MAX_OWNERS = 10_000;
    private static final Set<Action> UNLIMITED = Set.of(Action.PURGE, Action.CHANGE_LOCK, Action.REWIND);
    /** Only the work shows whether one of these frees space, as an abort does, or adds rows, as a marker does. */
    private static final Set<Action> MAY_FREE = Set.of(Action.TRASH, Action.DELETE, Action.UPLOAD);
    /** Jobs index new names later. This leaves them room for what one client can write at once. */
    private static final long ROOM_FOR_JOBS = 256 << 20;
    private static final int DISK_BYTES_PER_BYTE = 8;  // rows of long names take about five, with all indexes
    private static final long MIN_BULK_BYTES = 64 << 10;

    private final LongSupplier room;
    private final LoadingCache<String, AtomicLong> usedBytes = Caffeine.newBuilder().maximumSize(MAX_OWNERS)
            .expireAfterWrite(Duration.ofDays(1)).executor(Runnable::run).build(any -> new AtomicLong());

    /** {@code room} returns the bytes that the disk has left; at 0 it is full. */
    DiskLimit(LongSupplier room) {
        this.room = room;
    }

    /** Returns the most bytes of rows that one copy, or one move to another space, may write now. */
    long maxBulkBytes() {
        return Math.max(MIN_BULK_BYTES, (room.getAsLong() - ROOM_FOR_JOBS) / DISK_BYTES_PER_BYTE);
    }

    /** Throws NO_FREE_SLOT if this change must not begin. */
    void require(Action action, Caller caller) {
        if (!MAY_FREE.contains(action) && isLimited(action, caller) && usedBytes(caller).get() > DAILY_BYTES) {
            throw full();
        }
    }

    /** Counts a change after its work. Throws NO_FREE_SLOT if it adds rows, and the allowance was used up before. */
    void add(Action action, Change change) {
        long bytes = change.rows().writtenBytes();
        boolean isDeletion = action == Action.TRASH || action == Action.DELETE;
        boolean addsRows = isDeletion ? change.rows().needsReserve() : bytes > 0;
        if (addsRows && isLimited(action, change.caller())
                && usedBytes(change.caller()).getAndAdd(bytes) > DAILY_BYTES) {
            throw full();
        }
    }

    private boolean isLimited(Action action, Caller caller) {
        return !UNLIMITED.contains(action) && !caller.equals(Caller.LIFECYCLE) && room.getAsLong() == 0;
    }

    private AtomicLong usedBytes(Caller caller) {
        return usedBytes.get(caller.owner().isStranger() ? Owner.STRANGERS : caller.owner().id());
    }

    private static RuntimeException full() {
        return NO_FREE_SLOT.because("the disk of the server is full, so it accepts only a few small changes; ask the "
                + "administrator for more space");
    }
}
