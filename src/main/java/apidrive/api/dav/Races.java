package apidrive.api.dav;

import static apidrive.common.problem.Problem.FILE_EXISTS;
import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.io.IOException;

import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;

/**
 * COPY, MOVE and LOCK look whether a name is in use, and then choose their transaction. If another client creates or
 * deletes the name in between, that transaction fails, and the method begins again.
 */
final class Races {
    private static final int ATTEMPTS = 5;

    /** Looks a name up, and acts on the result. */
    @FunctionalInterface
    interface Attempt {
        Answer run() throws IOException;
    }

    private Races() {
    }

    /** Repeats {@code attempt} a few times while it throws FILE_NOT_FOUND or FILE_EXISTS. */
    static Answer retry(DavRequest request, Attempt attempt) throws IOException {
        for (int count = 1; ; count++) {
            try {
                return attempt.run();
            } catch (ProblemException e) {
                if (count == ATTEMPTS || !FILE_NOT_FOUND.matches(e) && !FILE_EXISTS.matches(e)) {
                    throw e;
                }
                request.requireIfHeader();  // the files that it names may have changed too
            }
        }
    }
}
