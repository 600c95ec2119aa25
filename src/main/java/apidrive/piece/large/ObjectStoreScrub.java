package apidrive.piece.large;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.job.Job;
import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.Store;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the pieces that the object store has lost or changed, and keys that no piece refers to. It lists the store
 * once a day, a page in each step, and reads one block a minute as a sample. Reading everything would take months, and
 * providers charge for it. Each download also verifies the blocks that it reads.
 */
public final class ObjectStoreScrub implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectStoreScrub.class);
    private static final Duration INTERVAL = Duration.ofDays(1);  // between listings, and between samples of a piece
    private static final Duration SAMPLE_INTERVAL = Duration.ofMinutes(1);  // 43 GiB a month
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration IDLE = Duration.ofSeconds(10);
    private static final int MAX_FAILURES = 60;  // ten minutes: a store that restarts may list before it can read

    private final LargePieces large;
    private Optional<UUID> listedUpTo = Optional.empty();  // empty between listings
    private Instant listedAt = Instant.MIN;
    private Instant sampledAt = Instant.MIN;
    private int failures;  // of reads, in a row

    public ObjectStoreScrub(LargePieces large) {
        this.large = large;
    }

    @Override
    public String name() {
        return "object-store-scrub";
    }

    @Override
    public String description() {
        return "Lists the object store once a day, and verifies samples of its pieces";
    }

    @Override
    public Duration step(Instant now) {
        Optional<Store> working = large.states().objectStore().filter(store -> store.failure().isEmpty());
        if (working.isEmpty()) {
            return IDLE;
        }
        try {
            boolean hasListed = listPage(working.get(), now);
            return verifyOne(working.get(), now) || hasListed ? PAUSE : IDLE;
        } catch (ProblemException e) {
            LOG.debug("the object store was not scrubbed: {}", e.detail());
            return IDLE;
        }
    }

    /** Returns false if no listing is due. A damaged piece makes one due, because more may be lost. */
    private boolean listPage(Store store, Instant now) {
        if (listedUpTo.isEmpty()) {
            if (store.recheck() == Store.Recheck.NONE && listedAt.plus(INTERVAL).isAfter(now)) {
                return false;
            }
            large.states().setRecheck(store.id(), Store.Recheck.NONE);
            listedAt = now;
            listedUpTo = Optional.of(LargeStore.Keys.LOWEST);
        }
        UUID after = listedUpTo.get();
        LargeStore.Keys page = large.stores().open(store.address()).keysAfter(after);
        UUID last = page.end();
        large.deletions().scheduleUnknown(store.id(), page.keys(), now.plus(PieceDeletions.UNKNOWN_KEY_RETENTION));
        large.pieces().compareListing(store.id(), after, last, page.keys());
        listedUpTo = Optional.of(last).filter(_ -> page.hasMore());
        return true;
    }

    /** Verifies a piece that is under suspicion, or else a sample if one is due. Returns whether it did. */
    private boolean verifyOne(Store store, Instant now) {
        boolean isSampleDue = !sampledAt.plus(SAMPLE_INTERVAL).isAfter(now);
        Optional<Piece> next = large.pieces()
                .nextToVerify(store.id(), isSampleDue ? now.minus(INTERVAL) : Instant.EPOCH.plusSeconds(1));
        next.ifPresent(piece -> verify(piece, now));
        return next.isPresent();
    }

    /**
     * A piece also counts as damaged if reading it keeps failing while the store can be listed, as with a lost disk.
     * Otherwise the scrub would never get beyond it.
     */
    private void verify(Piece piece, Instant now) {
        try {
            large.verify(piece);
        } catch (ProblemException e) {
            if (e.problem() != STORE_UNAVAILABLE || ++failures < MAX_FAILURES) {
                throw e;
            }
            large.markDamaged(piece);
        }
        failures = 0;
        sampledAt = now;
    }
}
