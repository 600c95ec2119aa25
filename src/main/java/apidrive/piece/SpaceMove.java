package apidrive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.Layout;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.features.store.StoragePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the contents of one space to the stores that its policy names. It scans the space again and again, so uploads
 * do no extra work, and a changed policy needs no queue.
 */
final class SpaceMove implements ParallelJob.Task {
    private static final Logger LOG = LoggerFactory.getLogger(SpaceMove.class);
    private static final int PAGE = 1_000;  // objects per query
    private static final Duration PAGE_PAUSE = Duration.ofMillis(200);  // a million objects take a few minutes
    private static final Duration IDLE = Duration.ofSeconds(1);
    /** The pause doubles with each failure in a row, because a failed attempt sends pieces that a cloud bills. */
    private static final Duration MAX_RETRY = Duration.ofMinutes(10);
    private static final UUID LOWEST = new UUID(0, 0);

    private final int space;
    private final StoragePolicies policies;
    private final PieceMover mover;
    private final Deque<StoragePolicies.Candidate> due = new ArrayDeque<>();
    private StoragePolicy policy = StoragePolicy.DEFAULT;
    private Optional<PieceMover.Move> running = Optional.empty();
    private UUID after = LOWEST;  // the position of the scan
    private Duration retry = IDLE;

    SpaceMove(int space, StoragePolicies policies, PieceMover mover) {
        this.space = space;
        this.policies = policies;
        this.mover = mover;
    }

    /** Stores one stripe, or scans one page of the space. */
    @Override
    public Duration step(Instant now) {
        StoragePolicy current = policies.of(space);
        if (!current.equals(policy)) {
            policy = current;
            running = Optional.empty();
            due.clear();
            after = LOWEST;
            retry = IDLE;
        }
        if (running.isPresent()) {
            return continueMove(running.get());
        }
        return due.isEmpty() ? scan(now) : beginMove(due.remove());
    }

    private Duration continueMove(PieceMover.Move move) {
        running = Optional.empty();
        try {
            running = move.step() ? Optional.of(move) : Optional.empty();
            retry = IDLE;
            return Duration.ZERO;
        } catch (ProblemException e) {
            LOG.debug("a file was not moved: {}", e.problem().title());  // the Storage page shows why
            retry = Collections.min(List.of(retry.multipliedBy(2), MAX_RETRY));
            return retry;
        }
    }

    private Duration beginMove(StoragePolicies.Candidate candidate) {
        Layout layout = candidate.target().orElseThrow();
        if (mover.canMove(candidate.object(), layout)) {
            running = mover.begin(candidate.object(), layout, false);
        } else {
            due.removeIf(other -> other.target().equals(candidate.target()));
        }
        return running.isEmpty() && due.isEmpty() ? IDLE : Duration.ZERO;
    }

    private Duration scan(Instant now) {
        List<StoragePolicies.Candidate> page = policies.candidates(space, policy, after, PAGE, now);
        page.stream().filter(candidate -> candidate.target().isPresent()).forEach(due::add);
        boolean isLast = page.size() < PAGE;
        after = isLast ? LOWEST : page.get(PAGE - 1).object().pin();
        if (!due.isEmpty()) {
            return Duration.ZERO;
        }
        return isLast ? IDLE : PAGE_PAUSE;
    }
}
