package apidrive.drive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import apidrive.directory.store.Piece;
import apidrive.directory.store.Store;
import apidrive.job.Job;
import apidrive.problem.ProblemException;
import apidrive.store.StoreConnector;
import apidrive.store.StoreKind;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds pieces that a store has lost or changed, and keys that no piece refers to. It reads each piece once a month.
 * It lists each store once a day and after each outage; if keys are missing, it reads that store's pieces at once.
 */
public final class PieceScrubJob implements Job {
    static final Duration VERIFY_INTERVAL = Duration.ofDays(30);
    /** A key is unknown after a restore from a backup. Until it is deleted, a newer backup can still be restored. */
    static final Duration UNKNOWN_KEY_RETENTION = Duration.ofDays(30);
    private static final Logger LOG = LoggerFactory.getLogger(PieceScrubJob.class);
    private static final Duration LIST_INTERVAL = Duration.ofDays(1);
    private static final Duration DRAINING_LIST_INTERVAL = Duration.ofMinutes(1);  // unknown keys hold up a drain
    private static final Duration PAUSE = Duration.ofMillis(50);  // at most 20 MiB a second
    private static final Duration IDLE = Duration.ofSeconds(2);

    private final PieceTables tables;
    private final StripeReader reader;
    private final StoreConnector connector;
    private final Deque<Store> due = new ArrayDeque<>();
    private final Map<UUID, Instant> listedAt = new HashMap<>();

    public PieceScrubJob(PieceTables tables, StripeReader reader, StoreConnector connector) {
        this.tables = tables;
        this.reader = reader;
        this.connector = connector;
    }

    @Override
    public String name() {
        return "piece-scrub";
    }

    @Override
    public String description() {
        return "Verifies the pieces on servers, on desktop members and in clouds";
    }

    /** Lists one store, or verifies one piece. Stores take turns. */
    @Override
    public Duration step(Instant now) {
        if (due.isEmpty()) {
            List<Store> working = tables.stores().all().stream().filter(store -> store.failure().isEmpty()).toList();
            listedAt.keySet().retainAll(working.stream().map(Store::id).collect(Collectors.toSet()));
            Set<UUID> unverified = tables.pieces().storesWithUnverified(now.minus(VERIFY_INTERVAL));
            working.stream().filter(store -> unverified.contains(store.id()) || needsListing(store, now))
                    .forEach(due::add);
            return due.isEmpty() ? IDLE : Duration.ZERO;
        }
        Store store = due.remove();
        try {
            if (needsListing(store, now)) {
                list(store, now);
            } else {
                tables.pieces().unverified(store.id(), now.minus(VERIFY_INTERVAL))
                        .ifPresent(piece -> verify(piece, now));
            }
            return PAUSE;
        } catch (ProblemException e) {
            LOG.debug("a store was not scrubbed: {}", e.problem().title());
            return IDLE;
        }
    }

    private boolean needsListing(Store store, Instant now) {
        boolean isDrainingServer = store.isDraining() && store.address().kind() == StoreKind.SERVER;
        Duration interval = isDrainingServer ? DRAINING_LIST_INTERVAL : LIST_INTERVAL;
        return !listedAt.getOrDefault(store.id(), Instant.MIN).plus(interval).isAfter(now);
    }

    private void list(Store store, Instant now) {
        listedAt.put(store.id(), now);
        AtomicLong known = new AtomicLong();
        Instant deleteAt = now.plus(UNKNOWN_KEY_RETENTION);
        boolean isListed = connector.open(store.address())
                .list(keys -> known.addAndGet(tables.deletions().scheduleUnknown(store.id(), keys, deleteAt)));
        if (isListed && known.get() < tables.pieces().countIntact(store.id(), now)) {
            LOG.warn("a store lists fewer pieces than it should have, so all are verified store={}", store.id());
            tables.pieces().verifySoon(store.id(), now);
        }
    }

    private void verify(Piece piece, Instant now) {
        tables.pieces().markVerified(piece.place().orElseThrow(), reader.fetch(piece).isPresent(), now);
    }
}
