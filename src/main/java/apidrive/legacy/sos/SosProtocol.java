package apidrive.legacy.sos;

import java.util.Optional;
import java.util.Set;

import apidrive.common.config.ProtocolName;
import apidrive.http.Answer;
import apidrive.http.route.Protocol;
import jakarta.servlet.http.HttpServletRequest;

/** The routes of one of the SOS servers. */
abstract class SosProtocol implements Protocol {
    private final ProtocolName name;
    private final Set<String> roots;
    private final String refusal;

    /**
     * Serves {@code roots} and the paths below them. Requests there that no route serves get 404 with {@code refusal}.
     */
    SosProtocol(ProtocolName name, Set<String> roots, String refusal) {
        this.name = name;
        this.roots = roots;
        this.refusal = refusal;
    }

    /** Returns the answer; empty if there is no route for this method and path. */
    abstract Optional<Answer> route(HttpServletRequest request, String path);

    @Override
    public final ProtocolName name() {
        return name;
    }

    /** Claims all methods, so unsupported ones get SOS's error. A PUT to a single-segment path is left to dtfc. */
    @Override
    public final boolean claims(String method, String path) {
        int end = path.indexOf('/', 1);
        return roots.contains(end < 0 ? path : path.substring(0, end)) && (end >= 0 || !method.equals("PUT"));
    }

    @Override
    public final Answer answer(HttpServletRequest request, String path) {
        return route(request, path).orElseGet(() -> SosAnswers.of(404, refusal));
    }

    @Override
    public Answer refusal(RuntimeException cause, HttpServletRequest request) {
        return SosAnswers.readError(cause, request);
    }

    /** Returns the path segment after {@code root}; empty for other paths. */
    static Optional<String> below(String root, String path) {
        boolean isBelow = path.startsWith(root + "/") && path.indexOf('/', root.length() + 1) < 0;
        return isBelow ? Optional.of(path.substring(root.length() + 1)).filter(id -> !id.isEmpty()) : Optional.empty();
    }

    /** Whether the method is GET or HEAD. */
    static boolean isRead(HttpServletRequest request) {
        return request.getMethod().equals("GET") || request.getMethod().equals("HEAD");
    }

    /** Closes the connection after the answer, as SOS does after every HEAD request and every "not found". */
    static Answer withConnectionClose(Answer answer) {
        return answer.with("Connection", "close");
    }
}
