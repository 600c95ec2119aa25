package apidrive.drive.piece;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.directory.store.Layout;
import apidrive.directory.store.StoragePolicies;
import apidrive.job.Job;
import apidrive.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves contents to where the policy of their space wants them. It scans the spaces that have a policy again and
 * again, so uploads do no extra work, and a changed policy needs no queue.
 */
public final class MoveJob implements Job {
    private static final Logger LOG = LoggerFactory.getLogger(MoveJob.class);
    private static final int PAGE = 1_000;  // objects per query
    private static final Duration PAGE_PAUSE = Duration.ofMillis(200);  // a million objects take a few minutes
    private static final Duration SPACE_PAUSE = Duration.ofMillis(20);
    private static final Duration IDLE = Duration.ofSeconds(2);
    private static final UUID LOWEST = new UUID(0, 0);

    private final StoragePolicies policies;
    private final PieceMover mover;
    private final Deque<StoragePolicies.Candidate> due = new ArrayDeque<>();
    private Optional<PieceMover.Move> running = Optional.empty();
    private int space;  // with "after", the position of the scan
    private UUID after = LOWEST;

    public MoveJob(StoragePolicies policies, PieceMover mover) {
        this.policies = policies;
        this.mover = mover;
    }

    @Override
    public String name() {
        return "piece-move";
    }

    @Override
    public String description() {
        return "Moves files to the stores that the storage policy of their space names";
    }

    /** Stores one stripe, or scans one page of a space. */
    @Override
    public Duration step(Instant now) {
        if (running.isPresent()) {
            continueMove(running.get());
        } else if (!due.isEmpty()) {
            beginMove(due.remove());
        } else {
            return scan(now);
        }
        return Duration.ZERO;
    }

    private void continueMove(PieceMover.Move move) {
        running = Optional.empty();
        try {
            running = move.step() ? Optional.of(move) : Optional.empty();
        } catch (ProblemException e) {
            LOG.debug("a file was not moved: {}", e.problem().title());  // the Storage page shows why
        }
    }

    private void beginMove(StoragePolicies.Candidate candidate) {
        Layout layout = candidate.target().orElseThrow();
        if (mover.canMove(candidate.object(), layout)) {
            running = mover.begin(candidate.object(), layout, false);
        } else {
            due.removeIf(other -> other.target().equals(candidate.target()));
        }
    }

    private Duration scan(Instant now) {
        Optional<StoragePolicies.OfSpace> policy = policies.from(space);
        if (policy.isEmpty()) {
            space = 0;
            after = LOWEST;
            return IDLE;
        }
        List<StoragePolicies.Candidate> page = policies.candidates(policy.get(), after, PAGE, now);
        page.stream().filter(candidate -> candidate.target().isPresent()).forEach(due::add);
        boolean isLast = page.size() < PAGE;
        space = isLast ? policy.get().space() + 1 : policy.get().space();
        after = isLast ? LOWEST : page.get(PAGE - 1).object().pin();
        return isLast ? SPACE_PAUSE : PAGE_PAUSE;
    }
}
