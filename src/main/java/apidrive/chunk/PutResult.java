package apidrive.chunk;

import java.time.Instant;
import java.util.Optional;

import apidrive.common.problem.Problem;

/**
 * The result of storing one chunk: either the end of its lease, or a refusal, in which case {@code leasedUntil} is
 * null.
 */
public record PutResult(Instant leasedUntil, Optional<Problem> refusal) {
    public static PutResult stored(Instant leasedUntil) {
        return new PutResult(leasedUntil, Optional.empty());
    }

    public static PutResult refused(Problem problem) {
        return new PutResult(null, Optional.of(problem));
    }
}
