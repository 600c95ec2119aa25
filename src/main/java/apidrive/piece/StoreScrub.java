package apidrive.piece;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceDeletions;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.StoreKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the pieces that one store has lost or changed, and keys that no piece refers to. It reads each piece once a
 * month. It lists the store when it starts and then once a day; if keys are missing, it reads all pieces at once.
 * It also does so when the store has returned a damaged piece: see {@link Store.Recheck}.
 */
final class StoreScrub implements ParallelJob.Task {
    static final Duration VERIFY_INTERVAL = Duration.ofDays(30);
    /** A hostile store can invent keys for ever. These limits end its listing; a space's stores share the first. */
    static final int MAX_UNKNOWN_KEYS = 100_000;
    private static final Duration MAX_LIST_TIME = Duration.ofMinutes(10);
    private static final Logger LOG = LoggerFactory.getLogger(StoreScrub.class);
    private static final Duration LIST_INTERVAL = Duration.ofDays(1);
    private static final Duration DRAINING_LIST_INTERVAL = Duration.ofMinutes(1);  // unknown keys hold up a drain
    private static final Duration PAUSE = Duration.ofMillis(50);  // at most 20 MiB a second
    private static final Duration IDLE = Duration.ofSeconds(5);

    private final UUID id;
    private final PieceTables tables;
    private final StripeReader reader;
    private final StoreConnector connector;
    private Instant listedAt = Instant.MIN;

    StoreScrub(UUID id, PieceTables tables, StripeReader reader, StoreConnector connector) {
        this.id = id;
        this.tables = tables;
        this.reader = reader;
        this.connector = connector;
    }

    /** The object store is too large to be read in full, and has a scrub of its own. */
    static boolean appliesTo(Store store) {
        return store.failure().isEmpty() && !store.isObjectStore();
    }

    /** Lists the store, or verifies one piece. */
    @Override
    public Duration step(Instant now) {
        try {
            Optional<Store> found = tables.stores().find(id);
            Optional<Store> toList = found.filter(store -> needsListing(store, now));
            if (toList.isPresent()) {
                list(toList.get(), now);
                return Duration.ZERO;
            }
            Store.Recheck recheck = found.map(Store::recheck).orElse(Store.Recheck.NONE);
            if (recheck == Store.Recheck.DUE) {
                LOG.warn("a store has a damaged piece, so all are verified store={}", id);
                tables.pieces().verifySoon(id, now);
                tables.stores().setRecheck(id, Store.Recheck.RUNNING);
                return Duration.ZERO;
            }
            Optional<Piece> next = tables.pieces().nextToVerify(id, now.minus(VERIFY_INTERVAL));
            next.ifPresent(piece -> tables.pieces().recordCheck(piece.place().orElseThrow(), isIntact(piece), now));
            if (next.isEmpty() && recheck == Store.Recheck.RUNNING) {
                tables.stores().setRecheck(id, Store.Recheck.NONE);
            }
            return next.isPresent() ? PAUSE : IDLE;
        } catch (ProblemException e) {
            LOG.debug("a store was not scrubbed: {}", e.problem().title());
            return IDLE;
        }
    }

    private boolean needsListing(Store store, Instant now) {
        boolean isDrainingServer = store.isDraining() && store.address().kind() == StoreKind.SERVER;
        return !listedAt.plus(isDrainingServer ? DRAINING_LIST_INTERVAL : LIST_INTERVAL).isAfter(now);
    }

    private void list(Store store, Instant now) {
        listedAt = now;
        long start = System.nanoTime();
        AtomicLong known = new AtomicLong();
        AtomicLong unknown = new AtomicLong(tables.deletions().count(store));
        boolean isListed = connector.open(store.address()).list(keys -> {
            if (unknown.get() >= MAX_UNKNOWN_KEYS || System.nanoTime() - start > MAX_LIST_TIME.toNanos()) {
                throw STORE_UNAVAILABLE.because("the listing does not end");
            }
            long found = tables.deletions().scheduleUnknown(id, keys, now.plus(PieceDeletions.UNKNOWN_KEY_RETENTION));
            known.addAndGet(found);
            if (found < keys.size()) {  // other stores of the space may be adding keys too
                unknown.set(Math.max(unknown.get() + keys.size() - found, tables.deletions().count(store)));
            }
        });
        if (isListed && known.get() < tables.pieces().countIntact(id, now)) {
            LOG.warn("a store lists fewer pieces than it should have, so all are verified store={}", id);
            tables.pieces().verifySoon(id, now);
        }
    }

    /** A piece also counts as damaged if reading it fails while its store works, as with a bad sector. */
    private boolean isIntact(Piece piece) {
        try {
            return reader.fetch(piece).isPresent();
        } catch (ProblemException e) {
            if (Stream.<Throwable>iterate(e, Objects::nonNull, Throwable::getCause)
                    .anyMatch(DIRECTORY_UNAVAILABLE::matches)) {
                throw e;
            }
            connector.open(piece.place().orElseThrow().store().address()).usage();  // throws if the store is failing
            return false;
        }
    }
}
