package apidrive.api.route;

import apidrive.api.http.Answer;
import apidrive.config.ProtocolName;
import jakarta.servlet.http.HttpServletRequest;

/** A way in for clients of another system, which are answered in that system's forms, failures among them. Threads share it. */
public interface Protocol {
    ProtocolName name();

    /** Whether the protocol has its own credentials, and applies the node's public access itself. */
    default boolean authenticatesItself() {
        return false;
    }

    /** Whether a request is this protocol's where it stands beside others, by its verb and its path, which begins with a slash. */
    boolean claims(String verb, String path);

    /**
     * The answer to whatever comes, claimed or not, to be written at once. Throws nothing that is foreseen.
     *
     * @param path as in {@link #claims}: what is left of the request's own where the protocol stands in a folder
     */
    Answer answer(HttpServletRequest request, String path);

    /** The answer to a request that is refused before the protocol has seen it. */
    Answer refusal(RuntimeException why, HttpServletRequest request);
}
