package apidrive.common.problem;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** One occurrence of a {@link Problem}, with its details. */
public final class ProblemException extends RuntimeException {
    private final Problem problem;
    private final Duration retryAfter;
    private final Map<String, String> headers = new LinkedHashMap<>();
    private final Map<String, Object> members = new LinkedHashMap<>();

    ProblemException(Problem problem, String detail, Duration retryAfter, Throwable cause) {
        super(detail, cause);
        this.problem = problem;
        this.retryAfter = retryAfter;
    }

    public Problem problem() {
        return problem;
    }

    /** The explanation for the client. */
    public String detail() {
        return getMessage();
    }

    /** Adds a header to the response. Returns this. */
    public ProblemException with(String header, String value) {
        headers.put(header, value);
        return this;
    }

    /** Headers of the response, in the order added. */
    public Map<String, String> headers() {
        return Collections.unmodifiableMap(headers);
    }

    /** Adds a member to the problem document (RFC 9457 §3.2). Returns this. */
    public ProblemException withMember(String name, Object value) {
        members.put(name, value);
        return this;
    }

    /** Adds the member {@code Reason}: the exact cause, which {@code shared/problems.js} translates. Returns this. */
    public ProblemException withReason(String reason) {
        return withMember("Reason", reason);
    }

    /** Adds the members {@code Reason} and {@code Limit}, the number that the reason is about. Returns this. */
    public ProblemException withReason(String reason, long limit) {
        return withReason(reason).withMember("Limit", limit);
    }

    /** Further members of the problem document, in the order added. */
    public Map<String, Object> members() {
        return Collections.unmodifiableMap(members);
    }

    /** How long to wait before trying again; empty if a retry will not help. */
    public Optional<Duration> retryAfter() {
        return Optional.ofNullable(retryAfter);
    }
}
