package apidrive.chunk;

import java.util.Optional;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.ChunkId;

/**
 * The result of reading one chunk: either the chunk, or a refusal, in which case {@code stored} is null.
 *
 * @param exception an exception with more details than the problem; null if there is none
 */
public record GetResult(StoredChunk stored, Optional<Problem> refusal, ProblemException exception) {
    public static GetResult found(StoredChunk stored) {
        return new GetResult(stored, Optional.empty(), null);
    }

    public static GetResult refused(Problem problem) {
        return new GetResult(null, Optional.of(problem), null);
    }

    public static GetResult refused(ProblemException failure) {
        return new GetResult(null, Optional.of(failure.problem()), failure);
    }

    /** Returns the exception for the chunk that was requested as {@code id}; empty if the chunk was found. */
    public Optional<ProblemException> failure(ChunkId id) {
        return refusal.map(problem -> exception != null ? exception : ChunkProblems.of(problem, id));
    }

    /** Returns the chunk that was requested as {@code id}, or throws the reason why there is none. */
    public StoredChunk orThrow(ChunkId id) {
        failure(id).ifPresent(failure -> {
            throw failure;
        });
        return stored;
    }
}
