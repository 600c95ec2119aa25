package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.util.Map;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.piece.ByteStore;
import org.apache.hc.core5.http.HttpStatus;

/**
 * The whole answer of a cloud.
 *
 * @param host    the host that was called, for error messages
 * @param headers the first value of each header field, by its name in lower case
 */
public record CloudReply(String host, int status, Map<String, String> headers, byte[] body) {
    Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(LowerCase.of(name)));
    }

    /** Whether the same request may succeed soon. */
    boolean isTemporary() {
        return status >= HttpStatus.SC_SERVER_ERROR || status == HttpStatus.SC_TOO_MANY_REQUESTS;
    }

    /** Returns the body of a download. Throws STORE_UNAVAILABLE for an error, and for a web page. */
    byte[] piece() {
        if (status != HttpStatus.SC_OK || header("Content-Type").orElse("").startsWith("text/html")) {
            throw unexpected();
        }
        return pieceOfAnyType();
    }

    /** Returns the body. Throws STORE_UNAVAILABLE if it is too long for a piece. */
    byte[] pieceOfAnyType() {
        if (body.length > ByteStore.MAX_BYTES) {
            throw failure("sends more bytes than a piece can have");
        }
        return body;
    }

    /** Returns STORE_UNAVAILABLE; {@code predicate} completes a sentence about the host. */
    ProblemException failure(String predicate) {
        return STORE_UNAVAILABLE.because(host + " " + predicate);
    }

    ProblemException full() {
        return STORE_FULL.because(host + " has no room for more data");
    }

    /** Returns the error for an answer that the caller has no use for. */
    ProblemException unexpected() {
        return status == HttpStatus.SC_INSUFFICIENT_STORAGE ? full() : failure(meaning() + " (status " + status + ")");
    }

    private String meaning() {
        return switch (status) {
            case 301, 302, 303, 307, 308 -> "redirects to another URL, which must be used instead";
            case 401 -> "refuses the credentials";
            case 403 -> "does not allow the request with these credentials";
            case 404 -> "has nothing at this URL";
            case 429 -> "gets too many requests";
            default -> status >= HttpStatus.SC_SERVER_ERROR ? "has failed" : "sends an unexpected answer";
        };
    }
}
