package apidrive.legacy.sos;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import jakarta.servlet.http.HttpServletRequest;

/** Creates plain-text answers. Where SOS has a message for the case, they match it byte for byte. */
final class SosAnswers {
    static final String TYPE = "text/plain; charset=utf-8";
    private static final String UNREADABLE = "failed to read body\n";

    private SosAnswers() {
    }

    static Answer of(int status, String text) {
        return withText(Answer.of(status), text);
    }

    /** Answers a failed store with the problem's status and the SOS message {@code text}. */
    static Answer storeError(Exception thrown, HttpServletRequest request, String text) {
        return thrown instanceof IOException ? of(500, UNREADABLE)
                : withText(ProblemAnswers.of(thrown, request), text);
    }

    /** Answers a read that failed, with the status and detail of its problem, because SOS has no text for it. */
    static Answer readError(RuntimeException thrown, HttpServletRequest request) {
        return withText(ProblemAnswers.of(thrown, request),
                (thrown instanceof ProblemException failure ? failure.detail() : "not available now") + "\n");
    }

    private static Answer withText(Answer answer, String text) {
        return answer.with("X-Content-Type-Options", "nosniff").body(TYPE, text.getBytes(StandardCharsets.UTF_8));
    }
}
