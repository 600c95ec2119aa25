package apidrive.api.sync;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import apidrive.api.sync.ocs.Ocs;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.xml.XmlElement;
import apidrive.http.Answer;
import apidrive.http.ProblemAnswers;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;

/** Writes errors in the forms whose message the apps show to the user. */
final class Failures {
    private Failures() {
    }

    /** Keeps the status and the header fields of the native API, but offers only Basic: apps know no other scheme. */
    static Answer of(Exception cause, HttpServletRequest http) {
        Answer answer = ProblemAnswers.of(cause, http);
        if (answer.status() == UNAUTHENTICATED.status()) {
            answer.with("WWW-Authenticate", AuthHeaders.BASIC_CHALLENGE);
        }
        Document problem = Format.ofMediaType(answer.header("Content-Type").orElseThrow().split(";")[0])
                .orElse(Format.JSON).readDocument(answer.body());
        String message = problem.text("detail").orElseThrow();
        if (problem.text("type").orElseThrow().equals(Problem.BUSY.type())) {
            answer.status(Problem.RATE_LIMITED.status());  // the phones take 503 for maintenance, and stop
        }
        if (answer.status() >= Problem.RATE_LIMITED.status() && isListingForDesktop(http)) {
            answer.status(MALFORMED.status());
        }
        if (Ocs.isRoute(http)) {
            return Ocs.failure(answer, message, http);
        }
        XmlElement error = XmlElement.of("d:error").withAttribute("xmlns:d", "DAV:")
                .withAttribute("xmlns:s", "http://sabredav.org/ns")
                .add("s:exception", problem.text("title")).add("s:message", message);
        return answer.body(XmlElement.MEDIA_TYPE + Answer.CHARSET, error.toDocument());
    }

    /**
     * The desktop app skips a folder whose listing fails with a status from 403 on, and still saves the data
     * fingerprint. After a restore, its next sync would then delete the newer files in that folder. At 400 it stops,
     * and tries again later.
     */
    private static boolean isListingForDesktop(HttpServletRequest http) {
        return http.getMethod().equals("PROPFIND") && "1".equals(http.getHeader("Depth"))
                && SyncCall.isFromDesktop(http);
    }
}
