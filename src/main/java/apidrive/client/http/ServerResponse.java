package apidrive.client.http;

import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;

/**
 * The response of a server.
 *
 * @param url    where the request went; null if this is no whole HTTP response
 * @param body   the complete body
 * @param result the parsed document if this is one result of a batch; otherwise null
 */
public record ServerResponse(URI url, int status, HttpHeaders headers, byte[] body, Document result) {
    private static final int MAX_DETAIL_CHARS = 200;
    private static final int OK = 200;
    private static final int UNAUTHORIZED = 401;
    private static final int BAD_GATEWAY = 502;
    private static final int GATEWAY_TIMEOUT = 504;
    private static final String REPLICAS_HEADER = "Chunk-Replicas";
    private static final int MAX_REPLICAS = 16;
    private static final byte[] NO_BODY = new byte[0];

    static ServerResponse of(URI url, int status, HttpHeaders headers, byte[] body) {
        return new ServerResponse(url, status, headers, body, null);
    }

    /** Converts one result of a batch. A problem document contains its status and when to retry. */
    static ServerResponse ofResult(Document result) {
        OptionalLong wait = result.number("RetryAfter");
        Map<String, List<String>> headers = wait.isEmpty() ? Map.of()
                : Map.of("Retry-After", List.of(Long.toString(wait.getAsLong())));
        return new ServerResponse(null, (int) result.number("status").orElse(OK),
                HttpHeaders.of(headers, (name, value) -> true), NO_BODY, result);
    }

    public boolean isSuccess() {
        return status >= 200 && status < 300;
    }

    public boolean isUnauthorized() {
        return status == UNAUTHORIZED;
    }

    /** Whether the request may or may not have had its effect: a proxy lost the node, or the node its database. */
    public boolean isOutcomeUnknown() {
        return status >= BAD_GATEWAY && status <= GATEWAY_TIMEOUT
                && problem().map(Problem.OUTCOME_UNKNOWN::equals).orElse(true);
    }

    /** Returns the servers that have the stored chunk, according to this response. Skips invalid URLs. */
    public List<ServerUrl> replicas() {
        List<String> reported = result != null
                ? result.get("Replicas", List.class).map(ServerResponse::texts).orElse(List.of())
                : headers.firstValue(REPLICAS_HEADER).map(value -> List.of(value.split(","))).orElse(List.of());
        return reported.stream().flatMap(text -> ServerUrl.tryParse(text).stream()).distinct()
                .limit(MAX_REPLICAS).toList();
    }

    Format format() {
        return headers.firstValue("Content-Type")
                .map(type -> type.replace("application/problem+json", Format.JSON_TYPE))
                .flatMap(Format::ofMediaType).orElse(Format.BSON);
    }

    /** Parses the body as a single document; throws MALFORMED. */
    public Document document() {
        return result != null ? result : format().readDocument(body);
    }

    /** Returns the status, the server's message and any help, on one line without control characters. */
    public String describe() {
        return ("status " + status + detail().map(detail -> ", " + detail).orElse("")
                + help().map(page -> " (see " + page + ")").orElse("")).replaceAll("\\p{Cntrl}+", " ");
    }

    /** Returns the problem in the body; empty if there is none or its type is unknown. */
    public Optional<Problem> problem() {
        try {
            return document().text("type").flatMap(Problem::ofType);
        } catch (ProblemException _) {
            return Optional.empty();
        }
    }

    private static List<String> texts(List<?> values) {
        return values.stream().filter(String.class::isInstance).map(String.class::cast).toList();
    }

    /** The address of the help, if the problem has a guide. For other problems the message says enough. */
    private Optional<URI> help() {
        if (url == null || problem().flatMap(Problem::guide).isEmpty()) {
            return Optional.empty();
        }
        try {
            return document().text("Help").map(url::resolve);
        } catch (IllegalArgumentException | ProblemException _) {
            return Optional.empty();
        }
    }

    private Optional<String> detail() {
        try {
            Document problem = document();
            return problem.text("detail").or(() -> problem.text("Message")).or(() -> problem.text("title"))
                    .map(text -> text.length() > MAX_DETAIL_CHARS ? text.substring(0, MAX_DETAIL_CHARS) + " ..."
                            : text);
        } catch (ProblemException _) {
            return Optional.empty();
        }
    }
}
