package apidrive.directory;

import static apidrive.common.problem.Problem.NO_FREE_SLOT;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

import apidrive.directory.right.Caller;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Keeps rows from using up the disk space that PostgreSQL needs to run. The limits of spaces do not ensure that: they
 * can add up to more than the disk, and indexes can take much more than is counted. Thread-safe.
 *
 * <p>While the disk is full, each owner may write a few rows a day. A list of forbidden actions was rejected: the same
 * action can close a bucket, or store large rules in it.
 */
final class DiskLimit {
    private static final long DAILY_BYTES = 1 << 20;  // about 700 small files
    private static final int MAX_ALLOWANCES = 10_000;
    /** These have an allowance of their own, which only the deletions that free nothing use up. */
    private static final Set<Action> DELETIONS = Set.of(Action.TRASH, Action.DELETE);
    private static final Set<Action> UNLIMITED =
            Set.of(Action.PURGE, Action.PRUNE, Action.UNSHARE, Action.READ, Action.REWIND);
    /** For a folder, one of these could fill the disk before it is counted. */
    private static final Set<Action> COPIES = Set.of(Action.COPY, Action.TRANSFER, Action.REPLACE);

    private record Allowance(String owner, boolean isForDeletions) {
    }

    private final BooleanSupplier isDiskFull;
    private final LoadingCache<Allowance, AtomicLong> usedBytes = Caffeine.newBuilder().maximumSize(MAX_ALLOWANCES)
            .expireAfterWrite(Duration.ofDays(1)).executor(Runnable::run).build(any -> new AtomicLong());

    DiskLimit(BooleanSupplier isDiskFull) {
        this.isDiskFull = isDiskFull;
    }

    /** Throws NO_FREE_SLOT if this change must not begin. */
    void require(Action action, FilePath path, Caller caller) {
        if (isLimited(action) && (path.isFolder() && COPIES.contains(action)
                || usedBytes(action, caller).get() > DAILY_BYTES)) {
            throw NO_FREE_SLOT.because("the disk of the server is full, so it accepts only a few small changes; ask "
                    + "the administrator for more space");
        }
    }

    /** Counts a change after its work, also if it is then rolled back. */
    void add(Action action, Change change) {
        if ((!DELETIONS.contains(action) || change.rows().needsReserve()) && isLimited(action)) {
            usedBytes(action, change.caller()).addAndGet(change.rows().writtenBytes());
        }
    }

    private boolean isLimited(Action action) {
        return !UNLIMITED.contains(action) && isDiskFull.getAsBoolean();
    }

    private AtomicLong usedBytes(Action action, Caller caller) {
        return usedBytes.get(new Allowance(caller.owner().id(), DELETIONS.contains(action)));
    }
}
