package apidrive.http;

import static apidrive.common.problem.Problem.INTERNAL;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.METHOD_NOT_ALLOWED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.NOT_READY;
import static apidrive.common.problem.Problem.UNSUPPORTED_MEDIA_TYPE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Outage;
import apidrive.common.sql.SqlFailure;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.common.xml.XmlElement;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns every failure into an RFC 9457 document in the client's format. The texts for an unknown route, method or
 * media type are those of the original API Drive. An unexpected failure gives 500, with an {@code instance} id that is
 * also logged. In the native API, the member {@code Help} is the path of the page that says what to do.
 */
public final class ProblemAnswers {
    /** A request attribute: unlike the store of a chunk, the request may have another result if it is repeated. */
    public static final String CHANGES_DIRECTORY = "apidrive.changes-directory";
    private static final Logger LOG = LoggerFactory.getLogger(ProblemAnswers.class);
    private static final String PROBLEM_JSON = "application/problem+json";
    /** The part of a path that may be logged: an id or name that follows can give access to data. */
    private static final Pattern ROUTE = Pattern.compile("/api/[a-z]+/[a-z-]+");
    /** The paths of the native API. */
    private static final Pattern NATIVE = Pattern.compile("/(api|health|s)/", Pattern.CASE_INSENSITIVE);
    private static final Duration DEFAULT_RETRY = Duration.ofSeconds(1);  // for a 503 whose cause names no time

    private ProblemAnswers() {
    }

    public static Answer of(Throwable thrown, HttpServletRequest request) {
        if (thrown instanceof ProblemException failure) {
            Document document = document(failure.problem(), failure.detail());
            failure.members().forEach(document::with);
            Answer answer = answer(failure.problem(), document, request);
            retryAfter(failure).ifPresent(wait -> answer.with("Retry-After", Math.max(1, wait.toSeconds())));
            if (failure.problem() == Problem.UNAUTHENTICATED) {  // RFC 9110 §15.5.2
                answer.with("WWW-Authenticate", "Bearer realm=\"apidrive\"");
            }
            failure.headers().forEach(answer::with);
            return answer;
        }
        Optional<SqlFailure> outage = SqlFailure.findIn(thrown).filter(SqlFailure::isOutage);
        if (outage.isPresent()) {
            if (!Outage.logIfOutage(thrown)) {
                LOG.warn("request refused: {}", outage.get().getMessage());
            }
            if (outage.get().is(SqlFailure.DISK_FULL)) {
                return of(Problem.NO_FREE_SLOT.because("the disk of the database is full"), request);
            }
            if (outage.get().mayHaveCommitted() && request.getAttribute(CHANGES_DIRECTORY) != null) {
                return of(Outage.unknownOutcome("the database did not confirm the change, which may or may not last",
                        thrown), request);
            }
            return of(NOT_READY.because("the database cannot be used now", Outage.RETRY), request);
        }
        if (SqlFailure.isDamagedPage(thrown)) {  // a DamageWatch has reported it, and a good copy may take over
            return of(NOT_READY.because("the database has a damaged page; the admin page says what to do",
                    Outage.RETRY), request);
        }
        Optional<SqlFailure> lostRace = SqlFailure.findIn(thrown)
                .filter(failure -> failure.isWorthRetrying() || failure.is(SqlFailure.LOCK_NOT_AVAILABLE));
        if (lostRace.isPresent()) {
            LOG.warn("request refused: {}", lostRace.get().getMessage());
            return of(Problem.BUSY.because("other requests are changing the same thing; try again"), request);
        }
        if (thrown instanceof IOException) {
            LOG.debug("request interrupted", thrown);
            return of(MALFORMED.because("the request was interrupted"), request);
        }
        UUID instance = UUID.randomUUID();
        Matcher route = ROUTE.matcher(request.getRequestURI());
        FailureLog.error(LOG, "request failed instance=%s method=%.20s route=%.60s"
                .formatted(instance, request.getMethod(), route.find() ? route.group() : "other"), thrown);
        return answer(INTERNAL, document(INTERNAL, "An error has occurred.")
                .with("instance", "urn:uuid:" + instance), request);
    }

    /** Answers a request that a filter refuses, before a route has read its body. */
    public static Answer refusal(RuntimeException thrown, HttpServletRequest request) {
        ContentNegotiation.negotiate(request);
        return of(thrown, request);
    }

    /** A problem document (RFC 9457), plus {@code Message} for clients of the original API Drive. */
    public static Document document(Problem problem, String detail) {
        return new Document().with("type", problem.type()).with("title", problem.title())
                .with("status", problem.status()).with("detail", detail).with("Message", detail);
    }

    public static ProblemException noRoute(HttpServletRequest request) {
        return NOT_FOUND.because("No HTTP resource was found that matches the request URI '"
                + request.getRequestURL() + "'.");
    }

    /** {@code allowed} lists the HTTP methods of the route, separated by commas. */
    public static ProblemException wrongMethod(HttpServletRequest request, String allowed) {
        return METHOD_NOT_ALLOWED.because("The requested resource does not support http method '"
                + request.getMethod() + "'.").with("Allow", allowed);
    }

    public static ProblemException wrongType(HttpServletRequest request) {
        String type = request.getHeader("Content-Type");
        return UNSUPPORTED_MEDIA_TYPE.because(type == null
                ? "The request contains an entity body but no Content-Type header. The inferred media type "
                        + "'application/octet-stream' is not supported for this resource."
                : "The request entity's media type '" + type.split(";", 2)[0].strip()
                        + "' is not supported for this resource.");
    }

    private static Optional<Duration> retryAfter(ProblemException failure) {
        boolean isUnavailable = failure.problem().status() == HttpServletResponse.SC_SERVICE_UNAVAILABLE;
        return isUnavailable && failure.retryAfter().isEmpty() ? Optional.of(DEFAULT_RETRY) : failure.retryAfter();
    }

    private static Answer answer(Problem problem, Document document, HttpServletRequest request) {
        if (NATIVE.matcher(RequestPath.of(request)).lookingAt() && !ContentNegotiation.isOriginalRoute(request)) {
            document.with("Help", request.getContextPath() + "/" + problem.help());  // a proxy may change the host
        }
        String type = ContentNegotiation.type(request);
        if (ContentNegotiation.isXml(type)) {
            XmlElement error = XmlElement.of("Error");  // the root of the original's errors
            document.members().forEach((name, value) -> error.add(name, Optional.ofNullable(value)));
            return Answer.of(problem.status()).body(type + Answer.CHARSET, error.toXml().getBytes(UTF_8));
        }
        Format format = Format.ofMediaType(type).orElse(Format.JSON);
        return Answer.of(problem.status())
                .body(format == Format.BSON ? Format.BSON_TYPE + Answer.CHARSET : PROBLEM_JSON,
                        format.encode(document));
    }
}
