package apidrive.api.files;

import static apidrive.problem.Problem.DIRECTORY_AWAY;
import static apidrive.problem.Problem.PEER_FAILED;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import apidrive.door.api.Answer;
import jakarta.servlet.http.HttpServletRequest;

/**
 * The node that has the directory. Clients' requests are forwarded to it without the bytes of files. Thread-safe.
 */
final class DirectoryNode {
    /** Marks a request that a node has forwarded. The node that gets it must not forward it again. */
    static final String FORWARDED = "Apidrive-Forwarded";
    private static final String FORWARDED_FOR = "X-Forwarded-For";
    private static final Duration TIME_LIMIT = Duration.ofSeconds(60);
    private static final Duration PIN_LIMIT = Duration.ofMinutes(30);  // to pin all chunks of a large file
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int MAX_BYTES = 16 << 20;  // in an answer: room for 1,000 entries with long names
    /** Header fields of a request that are forwarded. The last one stands for all that begin with it. */
    private static final List<String> FORWARDED_FIELDS =
            List.of("Authorization", "Content-Type", "If-Match", "If-None-Match", "If-Unmodified-Since", "Apidrive-");
    /** Header fields of an answer that are not copied, because this node writes its own. */
    private static final Set<String> NOT_COPIED = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    static {
        NOT_COPIED.addAll(List.of("Connection", "Keep-Alive", "Transfer-Encoding", "Content-Length", "Content-Type",
                "Date", "Server", "Location"));
    }

    private final Supplier<URI> url;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(CONNECT_LIMIT).followRedirects(HttpClient.Redirect.NEVER).build();

    /** {@code url} returns the URL of the node, without a slash at its end. */
    DirectoryNode(Supplier<URI> url) {
        this.url = url;
    }

    /**
     * Forwards a client's request with this method and query and without a body, and returns the answer. Throws
     * DIRECTORY_AWAY if the node does not answer; it may have made the change nevertheless.
     *
     * @param accept media type of the answer's document
     */
    Answer send(FileRequest request, String method, Map<String, String> query, String accept) {
        URI target = URI.create(url.get() + FileUrl.of("", request.path()) + FileUrl.query(query));
        HttpRequest.Builder sent = HttpRequest.newBuilder(target).timeout(query.containsKey("root") ? PIN_LIMIT : TIME_LIMIT)
                .method(method, BodyPublishers.noBody()).header("Accept", accept)
                .header(FORWARDED, "true").header(FORWARDED_FOR, clients(request.http()));
        Collections.list(request.http().getHeaderNames()).stream().filter(DirectoryNode::isForwarded)
                .forEach(name -> sent.header(name, request.http().getHeader(name)));
        try {
            HttpResponse<InputStream> answer = http.send(sent.build(), HttpResponse.BodyHandlers.ofInputStream());
            try (InputStream body = answer.body()) {
                byte[] document = body.readNBytes(MAX_BYTES + 1);
                if (document.length > MAX_BYTES) {
                    throw PEER_FAILED.because("the answer is too long; ask for fewer entries with limit");
                }
                return answer(request, answer, document);
            }
        } catch (IOException e) {
            throw DIRECTORY_AWAY.because("the node that has the directory does not answer", RETRY, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw DIRECTORY_AWAY.because("this node is stopping", RETRY, e);
        }
    }

    private static Answer answer(FileRequest request, HttpResponse<?> from, byte[] body) {
        Answer answer = Answer.of(from.statusCode());
        from.headers().map().forEach((name, values) -> {
            if (!NOT_COPIED.contains(name) && !name.startsWith(":")) {
                answer.with(name, String.join(", ", values));
            }
        });
        from.headers().firstValue("Location").ifPresent(location -> answer.with("Location",
                request.http().getContextPath() + location.substring(Math.max(0, location.indexOf(FileUrl.PATH)))));
        return body.length == 0 ? answer
                : answer.body(from.headers().firstValue("Content-Type").orElse("application/json"), body);
    }

    private static boolean isForwarded(String name) {
        return !name.equalsIgnoreCase(FORWARDED) && FORWARDED_FIELDS.stream().anyMatch(one -> one.endsWith("-")
                ? name.regionMatches(true, 0, one, 0, one.length()) : name.equalsIgnoreCase(one));
    }

    /** The value of X-Forwarded-For, with the address of the client at its end, as proxies add it. */
    static String clients(HttpServletRequest request) {
        List<String> before = Collections.list(request.getHeaders(FORWARDED_FOR));
        return (before.isEmpty() ? "" : String.join(", ", before) + ", ") + request.getRemoteAddr();
    }
}
