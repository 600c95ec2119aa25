package apidrive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Piece;
import apidrive.directory.features.store.PieceSet;
import apidrive.directory.features.store.Pieces;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.Stripe;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes again the pieces of one space that are damaged, or are in a store that is lost or draining. The other pieces
 * of the stripe stay where they are. A piece keeps its old place until the new one is written and verified.
 */
final class SpaceRepair implements ParallelJob.Task {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceRepair.class);
    private static final int PAGE = 200;  // stripes per query
    private static final Duration IDLE = Duration.ofSeconds(2);
    /** After a stripe that cannot be repaired now, so that a missing spare store causes little load. */
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final int space;
    private final PieceTables tables;
    private final StripeReader reader;
    private final StripeWriter writer;
    private final RepairDelays delays;
    private final Deque<Pieces.StripeId> due = new ArrayDeque<>();
    private Optional<Pieces.StripeId> after = Optional.empty();
    private boolean usesOwnStores = true;

    SpaceRepair(int space, PieceTables tables, StripeReader reader, StripeWriter writer, RepairDelays delays) {
        this.space = space;
        this.tables = tables;
        this.reader = reader;
        this.writer = writer;
        this.delays = delays;
    }

    /** Repairs one stripe, or finds the next ones. */
    @Override
    public Duration step(Instant now) {
        if (due.isEmpty()) {
            List<UUID> toEvacuate = tables.stores().all().stream()
                    .filter(store -> delays.needsEvacuation(store, now)).map(Store::id).toList();
            due.addAll(tables.pieces().toRepair(space, toEvacuate, after, PAGE));
            after = Optional.ofNullable(due.peekLast());
            checkDeletions();
            return due.isEmpty() ? IDLE : Duration.ZERO;
        }
        Pieces.StripeId next = due.remove();
        try {
            boolean isRepaired = tables.pieces().stripe(next.set(), next.number())
                    .filter(stripe -> repair(stripe, now)).isPresent();
            return isRepaired ? Duration.ZERO : PAUSE;
        } catch (ProblemException e) {
            LOG.debug("a stripe was not repaired: {}", e.problem().title());
            return IDLE;
        }
    }

    private void checkDeletions() {
        boolean areTooMany = tables.deletions().areTooMany(space);
        if (areTooMany && usesOwnStores) {
            LOG.warn("repair skips the stores of a space until they delete old pieces or are removed space={}", space);
        }
        usesOwnStores = !areTooMany;
    }

    /** Returns whether it replaced a piece. */
    private boolean repair(Stripe stripe, Instant now) {
        PieceSet set = stripe.set();
        List<Store> usable = tables.stores().usableBy(set.space(), set.layout().location()).stream()
                .filter(store -> usesOwnStores || store.space().isEmpty()).toList();
        List<Store> used = stripe.pieces().stream().filter(piece -> !needsRepair(piece, now))
                .map(piece -> piece.place().orElseThrow().store()).toList();
        int spare = StoreChoice.rank(set.id(), usable, used, stripe.pieces().get(0).size()).size();
        Map<Integer, byte[]> rebuilt = new LinkedHashMap<>();
        boolean canRebuild = stripe.pieces().stream().filter(Piece::isAvailable).count() >= set.layout().data();
        stripe.pieces().stream().filter(piece -> needsRepair(piece, now) && (canRebuild || piece.isAvailable()))
                .sorted(Comparator.comparing(Piece::isAvailable)).limit(spare)
                .forEach(piece -> rebuilt.put(piece.number(), reader.read(stripe, piece.number())));
        if (rebuilt.isEmpty()) {
            return false;
        }
        List<Piece> written = writer.write(set.id(), rebuilt, usable, used, now).written();
        tables.pieces().replace(stripe, written, now);
        return !written.isEmpty();
    }

    private boolean needsRepair(Piece piece, Instant now) {
        return piece.isDamaged() || delays.needsEvacuation(piece.place().orElseThrow().store(), now);
    }
}
