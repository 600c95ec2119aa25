package apidrive.http.forward;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.cluster.transport.OutgoingHttp;
import apidrive.common.batch.Bulkhead;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.account.Identity;
import apidrive.directory.secret.JwtSigner;
import apidrive.http.AbortedResponseFilter;
import apidrive.http.Answer;
import apidrive.http.auth.AuthHeaders;
import apidrive.http.auth.Forwarded;
import apidrive.http.auth.IdentitySource;
import apidrive.http.route.Route;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/** Sends requests to the node that has the directory. Methods throw DIRECTORY_UNAVAILABLE and BUSY. Thread-safe. */
public final class DirectoryProxy implements IdentitySource, AutoCloseable {
    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(5);
    private static final Timeout ANSWER_TIMEOUT = Timeout.ofMinutes(2);
    private static final Timeout COPY_TIMEOUT = Timeout.ofHours(1);  // a large copy sends nothing until it is done
    private static final Pattern SLOW_QUERY = Pattern.compile("[?&](copy|move|root)=");
    private static final Set<String> SLOW_METHODS = Set.of("COPY", "MOVE");
    private static final Set<String> WITH_BODY = Set.of("PUT", "POST", "PROPFIND", "PROPPATCH", "LOCK", "MKCOL");
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final int MAX_FORWARDED = 100;
    private static final int MAX_LOOKUPS = 100;  // limits the blocked threads if the directory node hangs
    private static final int MAX_CONNECTIONS = MAX_FORWARDED + MAX_LOOKUPS;
    private static final int MAX_SESSION_BYTES = 4_096;
    /** Header fields that belong to one connection, or that the HTTP client or the container writes. */
    private static final Set<String> NOT_FORWARDED = Set.of("connection", "date", "expect", "host", "keep-alive",
            "server", "te", "transfer-encoding", "upgrade", "http2-settings");

    private final Supplier<URI> url;
    private final Function<HttpServletRequest, Forwarded> forwarded;
    private final JwtSigner signer;
    private final Bulkhead connectionLimit = new Bulkhead("forwarded requests", MAX_FORWARDED);
    private final Bulkhead lookupLimit = new Bulkhead(MAX_LOOKUPS, 0, "too many sessions are being checked", RETRY);
    private final CloseableHttpClient http = OutgoingHttp.client(OutgoingHttp.connections(MAX_CONNECTIONS)
            .useSystemProperties()
            // The directory node is trusted, so its headers have no limits, and their bytes pass unchanged.
            .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().charCodingConfig(
                    CharCodingConfig.custom().setCharset(StandardCharsets.ISO_8859_1).build()).build())
            .setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(CONNECT_TIMEOUT)
                    .setValidateAfterInactivity(TimeValue.ofSeconds(1)).build())).disableDefaultUserAgent().build();

    /**
     * @param url       returns the URL of the node, without a slash at its end
     * @param forwarded returns what this node knows about the client of a request
     */
    public DirectoryProxy(Supplier<URI> url, Function<HttpServletRequest, Forwarded> forwarded, JwtSigner signer) {
        this.url = url;
        this.forwarded = forwarded;
        this.signer = signer;
    }

    /** Asks the directory node to authenticate the request's token or cookie. */
    @Override
    public Optional<Identity> find(HttpServletRequest request) {
        HttpUriRequestBase sent = prepare(request, "GET", "/api/drive/session", ANSWER_TIMEOUT);
        copyFields(request, sent, List.of("Authorization", "Cookie"));
        Bulkhead.Permit permit = lookupLimit.acquire();
        try (permit; ClassicHttpResponse answer = http.executeOpen(null, sent, null)) {
            if (List.of(Problem.UNAUTHENTICATED.status(), Problem.LOCKED_OUT.status()).contains(answer.getCode())) {
                return Optional.empty();
            }
            if (answer.getCode() != HttpServletResponse.SC_OK) {
                throw new IOException("status " + answer.getCode());
            }
            Document session =
                    Format.JSON.readDocument(EntityUtils.toByteArray(answer.getEntity(), MAX_SESSION_BYTES));
            return session.text("Name").map(name -> new Identity(name, session.text("AccountId").map(UUID::fromString),
                    session.get("IsAdministrator", Boolean.class).orElse(false)));
        } catch (IOException e) {
            throw unavailable(e);
        }
    }

    /**
     * Forwards a request, with {@code prefix} before its path; {@code headers} replace the client's headers of the
     * same names. The caller must write the answer.
     */
    Answer forward(HttpServletRequest request, Route route, String prefix, Map<String, String> headers) {
        String method = request.getMethod();
        String target = prefix + Forwarded.target(request);
        boolean isSlow = route.has(Route.Flag.SLOW) || SLOW_METHODS.contains(method)
                || SLOW_QUERY.matcher(target).find();
        HttpUriRequestBase sent = prepare(request, method, target, isSlow ? COPY_TIMEOUT : ANSWER_TIMEOUT);
        copyFields(request, sent, Collections.list(request.getHeaderNames()));
        headers.keySet().forEach(sent::removeHeaders);
        headers.forEach(sent::addHeader);
        sent.removeHeaders("Content-Length");
        if (!AuthHeaders.isCrossOrigin(request)) {
            sent.removeHeaders("Origin");  // the other node would compare it with its own host
        }
        addBody(request, sent);
        Bulkhead.Permit permit = connectionLimit.acquire();
        try {
            return answer(request, http.executeOpen(null, sent, null)).onComplete(() -> {
                permit.close();
                sent.cancel();  // closes the connection if the client did not read the whole answer
            });
        } catch (IOException | RuntimeException e) {
            permit.close();
            throw unavailable(e);
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }

    private HttpUriRequestBase prepare(HttpServletRequest request, String method, String path, Timeout timeout) {
        if (Forwarded.of(request).isPresent()) {
            throw DIRECTORY_UNAVAILABLE.because(
                    "two nodes forward requests for files to each other: the node that has the "
                    + "directory must start without APIDRIVE_DIRECTORY_NODE");
        }
        URI node = url.get();
        HttpUriRequestBase sent = new HttpUriRequestBase(method, node);
        sent.setPath(node.getRawPath() + new String(path.getBytes(UTF_8), StandardCharsets.ISO_8859_1));
        sent.setConfig(RequestConfig.custom().setAuthenticationEnabled(false).setProtocolUpgradeEnabled(false)
                .setResponseTimeout(timeout).build());
        sent.setHeader(Forwarded.HEADER, forwarded.apply(request).sign(signer, method, path));
        return sent;
    }

    private static void copyFields(HttpServletRequest request, HttpUriRequestBase sent, List<String> names) {
        names.stream().filter(DirectoryProxy::isForwarded).forEach(name ->
                Collections.list(request.getHeaders(name)).forEach(value -> sent.addHeader(name, value)));
    }

    private static void addBody(HttpServletRequest request, HttpUriRequestBase sent) {
        long length = request.getContentLengthLong();
        if (length == 0 || length < 0 && !WITH_BODY.contains(request.getMethod())) {
            return;
        }
        if (length < 0 || length > Chunk.MAX_BYTES) {
            sent.setHeader("Expect", "100-continue");  // a refusal then arrives before the bytes are sent
        }
        sent.setEntity(new EntityTemplate(length, null, null, out -> {
            boolean isComplete = false;
            try {
                request.getInputStream().transferTo(out);
                isComplete = true;
            } finally {
                if (!isComplete) {
                    sent.cancel();  // otherwise the library ends a chunked body properly, and half a file is stored
                }
            }
        }));
    }

    private Answer answer(HttpServletRequest request, ClassicHttpResponse received) {
        Answer answer = Answer.of(received.getCode());
        String theirs = Pattern.quote(url.get().getRawPath() + "/");
        String ours = Matcher.quoteReplacement(request.getContextPath() + "/");
        for (Header field : received.getHeaders()) {
            if (isForwarded(field.getName())) {
                answer.with(field.getName(), switch (field.getName().toLowerCase(Locale.ROOT)) {
                    case "location" -> field.getValue().replaceFirst("^" + theirs, ours);
                    case "set-cookie" -> field.getValue().replaceFirst("Path=" + theirs, "Path=" + ours);
                    default -> field.getValue();
                });
            }
        }
        if (request.getMethod().equals("HEAD") && received.containsHeader("Connection")) {
            answer.with("Connection", received.getFirstHeader("Connection").getValue());  // SOS and dtfc: "close"
        }
        HttpEntity body = received.getEntity();
        return body == null ? answer
                : answer.body(out -> AbortedResponseFilter.guard(request, "answer of another server", () -> {
            InputStream in = body.getContent();
            byte[] buffer = new byte[Chunk.MAX_BYTES];
            for (int read = read(in, buffer); read >= 0; read = read(in, buffer)) {
                out.write(buffer, 0, read);
                if (body.getContentLength() < 0 && !AuthHeaders.isSafe(request)) {
                    out.flush();  // a slow S3 answer sends whitespace, so that the client does not time out
                }
            }
        }));
    }

    private static int read(InputStream in, byte[] buffer) {
        try {
            return in.read(buffer);
        } catch (IOException e) {
            // AbortedResponseFilter would treat an IOException as a client disconnect, and not abort
            throw unavailable(e);
        }
    }

    private static boolean isForwarded(String name) {
        return !NOT_FORWARDED.contains(name.toLowerCase(Locale.ROOT));
    }

    private static ProblemException unavailable(Exception cause) {
        return DIRECTORY_UNAVAILABLE.because("the node that has the directory does not answer", RETRY, cause);
    }
}
