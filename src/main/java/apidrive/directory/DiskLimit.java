package apidrive.directory;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import apidrive.common.owner.Owner;
import apidrive.common.sql.DirectoryRoom;
import apidrive.common.sql.Disk;
import apidrive.directory.right.Caller;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Keeps rows from using up the disk space that PostgreSQL needs to run. The limits of spaces do not ensure that: they
 * can add up to more than the disk, and indexes can take much more than is counted. Thread-safe.
 *
 * <p>While the disk is full, each account may write a few rows a day, and so may all strangers together. A list of
 * forbidden actions was rejected: the same action can close a bucket, or store large rules in it. Deletions
 * also add rows, and have an allowance of their own. On an exhausted disk, only administrators change files, so that
 * the rest stays for sign-ins and resets.
 */
public final class DiskLimit {
    private static final long DAILY_BYTES = 1 << 20;  // about 700 small files
    private static final long DAILY_FREEING_BYTES = 4 << 20;  // about 5,000 deletions
    private static final int MAX_OWNERS = 10_000;
    private static final Set<Action> UNLIMITED = Set.of(Action.PURGE, Action.CHANGE_LOCK, Action.REWIND);
    /** Only the work shows whether one of these frees space, as an abort does, or adds rows, as a marker does. */
    private static final Set<Action> MAY_FREE = Set.of(Action.TRASH, Action.DELETE, Action.UPLOAD);
    /** Jobs index new names later. This leaves them room for what one client can write at once. */
    private static final long ROOM_FOR_JOBS = 256 << 20;
    private static final int DISK_BYTES_PER_BYTE = 8;  // rows of long names take about five, with all indexes
    private static final long MIN_BULK_BYTES = 64 << 10;

    /** What one owner has written today: all that added rows, and all with an action that may free space. */
    private record Used(AtomicLong adding, AtomicLong freeing) {
        Used() {
            this(new AtomicLong(), new AtomicLong());
        }

        boolean stops(Action action) {
            return MAY_FREE.contains(action) ? freeing.get() > DAILY_FREEING_BYTES : adding.get() > DAILY_BYTES;
        }
    }

    private final LongSupplier room;
    private final LoadingCache<String, Used> usedBytes = Caffeine.newBuilder().maximumSize(MAX_OWNERS)
            .expireAfterWrite(Duration.ofDays(1)).executor(Runnable::run).build(any -> new Used());

    DiskLimit(LongSupplier room) {
        this.room = room;
    }

    /** Returns {@link Disk#roomForRows} of the directory's disk. */
    public long room() {
        return room.getAsLong();
    }

    /** Whether the disk is so full that the size of a copy is worth counting in advance. */
    boolean isLow() {
        return room() < 2 * ROOM_FOR_JOBS;
    }

    /** Throws NO_FREE_SLOT unless one copy, or one move to another space, may write so many bytes of rows now. */
    void requireRoomForBulk(long bytes) {
        if (bytes > MIN_BULK_BYTES && bytes > (room() - ROOM_FOR_JOBS) / DISK_BYTES_PER_BYTE) {
            throw Disk.refusal("has too little room to copy or move so many files at once, so choose fewer");
        }
    }

    /** Throws NO_FREE_SLOT if this change must not begin. */
    void require(Action action, Caller caller) {
        long left = room();
        requireNotExhausted(left, caller);
        if (left <= 0 && isLimited(action, caller) && usedBy(caller).stops(action)) {
            throw full();
        }
    }

    /** Counts the rows of a change after its work. Unless it only frees space, throws like the other method. */
    void add(Action action, Caller caller, long bytes, boolean onlyFrees) {
        if (isLimited(action, caller) && room() <= 0) {
            if (MAY_FREE.contains(action)) {
                usedBy(caller).freeing().addAndGet(bytes);
            }
            if (!onlyFrees) {
                add(caller, bytes);
            }
        }
    }

    /** Counts bytes of rows while the disk is full. Throws NO_FREE_SLOT if the allowance was used up before. */
    public void add(Caller caller, long bytes) {
        long left = room();
        requireNotExhausted(left, caller);
        if (bytes > 0 && left <= 0 && usedBy(caller).adding().getAndAdd(bytes) > DAILY_BYTES) {
            throw full();
        }
    }

    /** Counts the rows of a change that is rolled back. They take room until PostgreSQL vacuums them. */
    void addFailed(Caller caller, long bytes) {
        if (room() <= 0) {
            long counted = Math.min(bytes, DAILY_BYTES / 4);  // one refused copy must not take the whole allowance
            usedBy(caller).adding().addAndGet(counted);
            usedBy(caller).freeing().addAndGet(counted);
        }
    }

    private static void requireNotExhausted(long left, Caller caller) {
        if (!caller.isAdministrator() || caller.equals(Caller.LIFECYCLE)) {
            new DirectoryRoom(left).requireNotExhausted();
        }
    }

    private static boolean isLimited(Action action, Caller caller) {
        return !UNLIMITED.contains(action) && !caller.equals(Caller.LIFECYCLE);
    }

    private Used usedBy(Caller caller) {
        return usedBytes.get(caller.owner().isStranger() ? Owner.STRANGERS : caller.owner().id());
    }

    private static RuntimeException full() {
        return Disk.refusal("is full, so it accepts only a few small changes");
    }
}
