package apidrive.legacy.dtfc;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import jakarta.servlet.http.HttpServletRequest;

/** Creates errors with the texts of dtfc, or similar ones if dtfc has none. */
final class DtfcErrors {
    private static final String TYPE = "text/plain; charset=utf-8";
    private static final int BUSY = 503;
    private static final String TWO_MINUTES = "120";  // as the text of the 503 says
    private static final Map<Integer, String> TEXTS = Map.of(
            401, "401 Unauthorized.\n",
            403, "403 Forbidden.\n",
            404, "404 Not Found.\n",
            410, "410 Gone.\n",
            413, "413 Too Large.\n",
            416, "invalid range: failed to overlap\n",
            429, "429 Too Many Requests.\n",
            500, "Internal server error.\n",
            BUSY, "Service Unavailable. Try again in 2 minutes.\n",
            507, "507 No Room.\n");

    private DtfcErrors() {
    }

    static Answer notFound() {
        return of(404);
    }

    static Answer of(int status) {
        return withText(Answer.of(status), text(status));
    }

    /**
     * Returns the error for an exception, with the status and header fields of its problem. A truncated request body
     * gives 500, as in dtfc.
     */
    static Answer of(Throwable thrown, HttpServletRequest request) {
        Answer answer = thrown instanceof IOException ? Answer.of(500) : ProblemAnswers.of(thrown, request);
        if (thrown instanceof ProblemException failure && failure.problem() == Problem.STORAGE_NODE) {
            return withText(answer, failure.detail() + "\n");
        }
        return answer.status() == BUSY ? withText(answer, text(BUSY)).with("Retry-After", TWO_MINUTES)
                : withText(answer, text(answer.status()));
    }

    static Answer withText(Answer answer, String text) {
        return answer.with("X-Content-Type-Options", "nosniff").body(TYPE, text.getBytes(StandardCharsets.UTF_8));
    }

    private static String text(int status) {
        return TEXTS.getOrDefault(status, status + " Refused.\n");
    }
}
