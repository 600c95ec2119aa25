package apidrive.api.sync;

import static apidrive.common.problem.Problem.UNAUTHENTICATED;
import static java.nio.charset.StandardCharsets.UTF_8;

import apidrive.api.s3.format.XmlElement;
import apidrive.api.sync.ocs.Ocs;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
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
        if (Ocs.isRoute(http)) {
            return Ocs.failure(answer, message, http);
        }
        XmlElement error = XmlElement.of("d:error").withAttribute("xmlns:d", "DAV:")
                .withAttribute("xmlns:s", "http://sabredav.org/ns")
                .add("s:exception", problem.text("title")).add("s:message", message);
        return answer.body(XmlElement.MEDIA_TYPE + Answer.CHARSET,
                (XmlElement.DECLARATION + error.toXml()).getBytes(UTF_8));
    }
}
