package apidrive.http.route;

import java.io.IOException;
import java.util.Map;
import java.util.Set;

import apidrive.http.Answer;
import jakarta.servlet.http.HttpServletRequest;

/** Serves routes without JAX-RS, which is too slow for the busiest ones. Thread-safe. */
public interface Handler {
    /** Returns the HTTP methods by path. A path may end in {@code {id}}, or in {@code {path}} with its slashes. */
    Map<String, Set<String>> methods();

    /** Answers a request whose path and method are in {@link #methods}. An exception becomes a problem document. */
    Answer answer(HttpServletRequest request) throws IOException;
}
