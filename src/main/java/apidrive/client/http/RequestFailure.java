package apidrive.client.http;

import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertPathBuilderException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;

import apidrive.common.job.Futures;
import apidrive.common.problem.Problem;

/**
 * Why a request failed, which decides whether to retry it.
 *
 * @param message    the reason, for the user
 * @param retryAfter how long the server asks to wait; empty if it does not say
 */
public record RequestFailure(Kind kind, String message, Optional<Duration> retryAfter) {
    /** Ends the message about a change that was sent, but got no answer. */
    public static final String UNKNOWN_OUTCOME = "; the change may have been made, so check before you repeat it";

    public enum Kind {
        /** The server does not have the chunk. */
        ABSENT,
        /** The server is overloaded: 429, 503, or 408 for a transfer that was too slow while others waited. */
        BUSY,
        /** The server lacks the chunk, and a peer that may have it is unreachable: 503 with CHUNK_UNAVAILABLE. */
        CHUNK_UNAVAILABLE,
        /** No free slot: 507. */
        FULL,
        /** The server failed on this request: any other 5xx. */
        SERVER_ERROR,
        /** The server refuses this chunk: 409, 413, 422. */
        REFUSED,
        /** The server does not offer this API to the client: a redirect, or any other 4xx. */
        UNSUPPORTED,
        /** The connection failed, broke or timed out. */
        UNREACHABLE,
        /** The answer does not match the request. */
        WRONG
    }

    public static RequestFailure wrong(String message) {
        return new RequestFailure(Kind.WRONG, message, Optional.empty());
    }

    /** Classifies an error response. */
    public static RequestFailure of(ServerResponse answer) {
        Kind kind = switch (answer.status()) {
            case 404, 410 -> Kind.ABSENT;
            case 408, 429 -> Kind.BUSY;
            case 503 -> answer.problem().filter(Problem.CHUNK_UNAVAILABLE::equals).isPresent() ? Kind.CHUNK_UNAVAILABLE
                    : Kind.BUSY;
            case 507 -> Kind.FULL;
            case 409, 413, 422 -> Kind.REFUSED;
            default -> answer.status() >= 500 ? Kind.SERVER_ERROR : Kind.UNSUPPORTED;
        };
        return new RequestFailure(kind, answer.describe(), answer.headers().firstValue("Retry-After")
                .flatMap(value -> RetryAfter.parse(value, Instant.now())));
    }

    /** Classifies a request that got no response. */
    public static RequestFailure of(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (hasCause(cause, BoundedBody.TooLongException.class)) {
            return wrong("its answer is too long");
        }
        return new RequestFailure(Kind.UNREACHABLE, describe(cause), Optional.empty());
    }

    /** Whether a request without a response certainly did not reach the server. */
    public static boolean isUnsent(Throwable failure) {
        return Stream.of(ConnectException.class, HttpConnectTimeoutException.class, SSLHandshakeException.class,
                UnresolvedAddressException.class).anyMatch(type -> hasCause(failure, type));
    }

    /** Returns the message with the name of the server. */
    public String messageFor(ServerUrl server) {
        return (kind == Kind.UNREACHABLE ? "cannot reach " : "") + server + ": " + message;
    }

    private static String describe(Throwable cause) {
        if (hasCause(cause, UnresolvedAddressException.class)) {
            return "unknown host";
        }
        if (cause instanceof ConnectException && cause.getMessage() == null) {
            return "connection refused";
        }
        if (String.valueOf(cause.getMessage()).contains("plaintext connection")) {  // the JDK has no type for this
            return "the server speaks http, not https";
        }
        if (hasCause(cause, CertPathBuilderException.class)) {
            return "its certificate is not from a trusted CA; set SSL_CERT_FILE to the PEM file of your own CA";
        }
        if (cause instanceof TimeoutException || cause instanceof IOException) {
            return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
        }
        return cause.toString();
    }

    private static boolean hasCause(Throwable thrown, Class<? extends Throwable> type) {
        for (Throwable one = thrown; one != null; one = one.getCause()) {
            if (type.isInstance(one)) {
                return true;
            }
        }
        return false;
    }
}
