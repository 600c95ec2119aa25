package apidrive.http.route;

import apidrive.common.config.ProtocolName;
import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/** Serves the clients of another system in that system's formats, including its errors. Thread-safe. */
public interface Protocol {
    ProtocolName name();

    /** Whether a request on a shared port belongs to this protocol. {@code path} begins with a slash. */
    boolean claims(String method, String path);

    /**
     * Answers any request, claimed or not; the caller must write the answer at once. Expected failures become answers,
     * not exceptions.
     *
     * @param path the request path without the protocol's prefix, such as {@code /sos}; begins with a slash
     */
    Answer answer(HttpServletRequest request, String path);

    /** The answer to a request that is refused before the protocol has seen it. */
    Answer refusal(RuntimeException cause, HttpServletRequest request);
}
