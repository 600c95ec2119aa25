package apidrive.api.files;

import static apidrive.problem.Problem.DIRECTORY_AWAY;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

import apidrive.config.DoorName;
import apidrive.door.api.Answer;
import apidrive.door.object.CutOff;
import apidrive.door.route.Door;
import jakarta.servlet.http.HttpServletRequest;

/** Sends the requests of another protocol to the node that has the directory, and its answers to the client. Thread-safe. */
public final class ForwardedDoor implements Door {
    private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
    private static final Duration LIMIT = Duration.ofHours(1);  // until the answer begins, after all bytes of an upload
    private static final Duration RETRY = Duration.ofSeconds(5);
    /** Header fields that belong to one connection, or that the HTTP client or this node writes. */
    private static final Set<String> NOT_FORWARDED = Set.of("connection", "content-length", "date", "expect", "host", "keep-alive", "server",
            "transfer-encoding", "upgrade", "x-forwarded-for");

    private final Door door;
    private final Supplier<URI> node;
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT)
            .followRedirects(HttpClient.Redirect.NEVER).build();

    /**
     * {@code door} decides which requests belong to its protocol; {@code node} returns a URL without a slash at its
     * end.
     */
    public ForwardedDoor(Door door, Supplier<URI> node) {
        this.door = door;
        this.node = node;
    }

    @Override
    public DoorName name() {
        return door.name();
    }

    @Override
    public boolean claims(String verb, String path) {
        return door.claims(verb, path);
    }

    @Override
    public Answer refusal(RuntimeException why, HttpServletRequest request) {
        return door.refusal(why, request);
    }

    @Override
    public Answer answer(HttpServletRequest request, String path) {
        try {
            return forward(request);
        } catch (IOException e) {
            return refusal(DIRECTORY_AWAY.because("the node that has the directory does not answer", RETRY, e), request);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return refusal(DIRECTORY_AWAY.because("this node is stopping", RETRY, e), request);
        }
    }

    private Answer forward(HttpServletRequest request) throws IOException, InterruptedException {
        if (request.getHeader(DirectoryNode.FORWARDED) != null) {
            return refusal(DIRECTORY_AWAY.because("two nodes forward requests for files to each other"), request);
        }
        HttpRequest.Builder sent = HttpRequest.newBuilder(target(request)).timeout(LIMIT).method(request.getMethod(), body(request))
                .header(DirectoryNode.FORWARDED, "true").header("X-Forwarded-For", DirectoryNode.clients(request));
        Collections.list(request.getHeaderNames()).stream().filter(ForwardedDoor::isForwarded)
                .forEach(name -> Collections.list(request.getHeaders(name)).forEach(value -> sent.header(name, value)));
        HttpResponse<InputStream> came = http.send(sent.build(), HttpResponse.BodyHandlers.ofInputStream());
        Answer answer = Answer.of(came.statusCode());
        came.headers().map().forEach((name, values) -> {
            if (isForwarded(name)) {
                answer.with(name, String.join(", ", values));
            }
        });
        came.headers().firstValue("Content-Length").ifPresent(length -> answer.with("Content-Length", length));
        if (request.getMethod().equals("HEAD")) {
            came.body().close();
            return answer;
        }
        return answer.body(out -> CutOff.guard(request, "answer of another server", () -> {
            try (InputStream body = came.body()) {
                body.transferTo(out);
            }
        }));
    }

    /** Adds the prefix of the protocol, such as {@code /sos}: no other protocol uses paths that begin with it. */
    private URI target(HttpServletRequest request) {
        String folder = "/" + door.name().system();
        String path = request.getRequestURI().substring(request.getContextPath().length());
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        return URI.create(node.get() + (path.startsWith(folder + "/") ? "" : folder) + path + query);
    }

    private static BodyPublisher body(HttpServletRequest request) throws IOException {
        long length = request.getContentLengthLong();
        if (length == 0 || length < 0 && request.getHeader("Transfer-Encoding") == null) {
            return BodyPublishers.noBody();
        }
        InputStream in = request.getInputStream();
        BodyPublisher body = BodyPublishers.ofInputStream(() -> in);
        return length < 0 ? body : BodyPublishers.fromPublisher(body, length);
    }

    private static boolean isForwarded(String name) {
        return !name.startsWith(":") && !NOT_FORWARDED.contains(name.toLowerCase(Locale.ROOT))
                && !name.equalsIgnoreCase(DirectoryNode.FORWARDED);
    }
}
