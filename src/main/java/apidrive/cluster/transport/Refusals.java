package apidrive.cluster.transport;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the error answers of peers into exceptions, and warns of those that no node has sent. Thread-safe. */
final class Refusals {
    private static final Logger LOG = LoggerFactory.getLogger(Refusals.class);
    private static final Duration WARNING_INTERVAL = Duration.ofMinutes(10);
    private static final int MAX_WARNINGS = 10_000;

    private final Cache<String, Boolean> warned = Caffeine.newBuilder().maximumSize(MAX_WARNINGS)
            .expireAfterWrite(WARNING_INTERVAL).executor(Runnable::run).build();

    /** Returns the peer's problem, or a {@link PeerFailure}. A starting node calls itself, and does not warn. */
    RuntimeException read(URI peer, BoundedAnswer.Received received, boolean isSelf) {
        ProblemException malformed = null;
        try {
            Document document = Format.JSON.readDocument(received.body());
            Optional<Problem> problem = document.text("type").flatMap(Problem::ofType);
            if (problem.isPresent()) {
                String detail = peer + ": " + document.text("detail").orElse(problem.get().title());
                return retryAfter(received).map(wait -> problem.get().because(detail, wait))
                        .orElseGet(() -> problem.get().because(detail));
            }
        } catch (ProblemException e) {
            malformed = e;
        }
        int status = received.head().getCode();
        String message = peer + " answers with status " + status + ", and the answer is not from an API Drive node";
        if (!isSelf && warned.asMap().putIfAbsent(message, Boolean.TRUE) == null) {
            LOG.warn("{}. {}", message, switch (status) {
                case 502, 504 -> "A proxy in front of that node cannot reach it.";
                case 503 -> "That node is probably stopping.";
                default -> "If a proxy is in front of that node, it refuses calls between nodes; "
                        + "compare it with ops/nginx/apidrive.conf.";
            });
        }
        return new PeerFailure(PeerFailure.Kind.NOT_A_PEER, message, malformed);
    }

    private static Optional<Duration> retryAfter(BoundedAnswer.Received received) {
        String seconds = received.field("Retry-After");
        return seconds != null && seconds.matches("\\d{1,6}")
                ? Optional.of(Duration.ofSeconds(Long.parseLong(seconds)))
                : Optional.empty();
    }
}
