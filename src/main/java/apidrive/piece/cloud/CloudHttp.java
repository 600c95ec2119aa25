package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

import apidrive.cluster.transport.AnswerStream;
import apidrive.cluster.transport.OutgoingHttp;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerFailure;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Chunk;
import apidrive.piece.large.LargeStore;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpStatus;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Sends requests to clouds, identity providers and the receivers of webhooks. Connects only to addresses that
 * {@link PeerAddress} allows, follows no redirects, and limits the size and duration of every answer. Thread-safe.
 */
public final class CloudHttp implements AutoCloseable {
    /** For a piece, or a page of a listing. */
    static final int MAX_ANSWER_BYTES = 2 << 20;
    /** For a status or an error page from a server that an account has chosen. Jobs await dozens at a time. */
    static final int MAX_SHORT_ANSWER_BYTES = 128 << 10;

    private static final int MAX_CONNECTIONS = 256;
    private static final int MAX_CONNECTIONS_PER_HOST = 16;
    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(10);
    /** Locked, Too Many Requests and Service Unavailable: the server did nothing, and may accept the request soon. */
    private static final Set<Integer> TEMPORARY = Set.of(423, 429, 503);
    private static final RequestConfig REQUESTS =
            RequestConfig.custom().setAuthenticationEnabled(false).setProtocolUpgradeEnabled(false).build();
    private static final int MIN_UPLOAD_BYTES_PER_SECOND = 64 << 10;
    private static final int MAX_ATTEMPTS = 3;
    private static final Duration DEFAULT_PAUSE = Duration.ofMillis(500);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);  // for longer waits, jobs try again later

    /** An answer to a request for a range. {@code bytes} is empty unless its status is 206; the caller closes it. */
    record Download(CloudReply reply, Optional<InputStream> bytes) {
    }

    private final boolean allowsPrivate;
    private final PeerAddress addresses;
    private final Duration timeout;
    private final CloseableHttpClient client;
    private final ScheduledThreadPoolExecutor timer =
            new ScheduledThreadPoolExecutor(1, Threads.named("apidrive-cloud-timer"));

    /**
     * @param allowsPrivate whether private addresses, and http without TLS, are allowed
     * @param timeout       for a request with its whole answer
     */
    CloudHttp(boolean allowsPrivate, PeerAddress.Resolver resolver, Duration timeout) {
        this(allowsPrivate, resolver, timeout, MAX_CONNECTIONS_PER_HOST);
    }

    /** Creates a client with another limit of connections to one host. In all, it has that many or 256. */
    public CloudHttp(boolean allowsPrivate, PeerAddress.Resolver resolver, Duration timeout, int connectionsPerHost) {
        this.allowsPrivate = allowsPrivate;
        this.addresses = new PeerAddress(allowsPrivate, resolver);
        this.timeout = timeout;
        this.client = OutgoingHttp.client(OutgoingHttp.connections(Math.max(MAX_CONNECTIONS, connectionsPerHost))
                        .setMaxConnPerRoute(connectionsPerHost)
                        .setDnsResolver(OutgoingHttp.checked(this::resolve))
                        .setDefaultConnectionConfig(ConnectionConfig.custom().setConnectTimeout(CONNECT_TIMEOUT)
                                .setValidateAfterInactivity(TimeValue.ZERO_MILLISECONDS).build()))
                .setUserAgent("apidrive").setDefaultRequestConfig(REQUESTS).build();
        timer.setRemoveOnCancelPolicy(true);
    }

    /** Returns an answer of any status, after up to three attempts if it is busy. Throws STORE_UNAVAILABLE. */
    CloudReply send(CloudRequest request) {
        return send(request, MAX_ANSWER_BYTES);
    }

    /** Sends a request whose answer has another limit than the usual 2 MiB. */
    CloudReply send(CloudRequest request, int maxBytes) {
        for (int attempt = 1; ; attempt++) {
            CloudReply reply = exchange(request, maxBytes);
            Duration pause = reply.header("Retry-After").filter(text -> text.matches("\\d{1,9}"))
                    .map(text -> Duration.ofSeconds(Long.parseLong(text))).orElse(DEFAULT_PAUSE.multipliedBy(attempt));
            if (!TEMPORARY.contains(reply.status()) || attempt == MAX_ATTEMPTS || pause.compareTo(MAX_PAUSE) > 0) {
                return reply;
            }
            if (!Threads.sleep(pause)) {
                throw STORE_UNAVAILABLE.because("the request to the cloud was interrupted");
            }
        }
    }

    /** Sends a body once, and returns the status of an answer of up to {@code maxBytes}. Throws STORE_UNAVAILABLE. */
    public int post(URI url, Map<String, String> headers, byte[] body, int maxBytes) {
        return exchange(new CloudRequest("POST", url, headers, body), maxBytes).status();
    }

    /**
     * Reads a URL from an untrusted source, and checks its present addresses. Each connection checks them again.
     * Throws MALFORMED.
     */
    public URI requireAllowed(String text) {
        URI url = CloudRequest.parseUrl(text).orElseThrow(() ->
                MALFORMED.because("the URL must look like https://example.org/path, without a user name")
                        .withReason("url"));
        try {
            resolve(url.getHost());
            requireTls(url);
        } catch (ProblemException e) {
            throw MALFORMED.because(e.detail(), e).withReason("url-refused");
        }
        return url;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        client.close(CloseMode.IMMEDIATE);
    }

    private void requireTls(URI url) {
        if (!allowsPrivate && !"https".equals(url.getScheme())) {
            throw STORE_UNAVAILABLE.because("the URL must begin with https://");
        }
    }

    /** Sends a request once, and returns an answer of any status. Throws STORE_UNAVAILABLE. */
    public CloudReply exchange(CloudRequest request, int maxBytes) {
        HttpEntity body = request.body().length == 0 ? null : new ByteArrayEntity(request.body(), null);
        return exchange(request, body, maxBytes, timeout);
    }

    /** Like {@link #exchange}, with a body that is not in memory, and more time for a long one. */
    CloudReply upload(CloudRequest request, LargeStore.Body body) {
        HttpEntity entity = new EntityTemplate(body.size(), null, null, out -> copy(body.bytes().get(), out));
        return exchange(request, entity, MAX_SHORT_ANSWER_BYTES,
                timeout.plusSeconds(body.size() / MIN_UPLOAD_BYTES_PER_SECOND));
    }

    /**
     * Sends a request for a range. The timeout applies until the answer begins, and then to each read of its bytes.
     * Throws STORE_UNAVAILABLE.
     */
    Download download(CloudRequest request) {
        String host = request.url().getHost();
        HttpUriRequestBase sent = prepare(request);
        sent.setConfig(RequestConfig.copy(REQUESTS).setResponseTimeout(Timeout.of(timeout)).build());
        return withDeadline(host, sent, timeout, () -> {
            ClassicHttpResponse answer = client.executeOpen(null, sent, null);
            if (answer.getCode() == HttpStatus.SC_PARTIAL_CONTENT && answer.getEntity() != null) {
                return new Download(new CloudReply(host, answer.getCode(), Map.of(), new byte[0]),
                        Optional.of(new AnswerStream(sent, answer)));
            }
            try (answer) {
                return new Download(read(host, sent, answer, MAX_SHORT_ANSWER_BYTES), Optional.empty());
            }
        });
    }

    private CloudReply exchange(CloudRequest request, HttpEntity body, int maxBytes, Duration limit) {
        String host = request.url().getHost();
        HttpUriRequestBase sent = prepare(request);
        sent.setEntity(body);
        return withDeadline(host, sent, limit,
                () -> client.execute(sent, answer -> read(host, sent, answer, maxBytes)));
    }

    private HttpUriRequestBase prepare(CloudRequest request) {
        requireTls(request.url());
        HttpUriRequestBase sent = new HttpUriRequestBase(request.method(), request.url());
        request.headers().forEach(sent::setHeader);
        return sent;
    }

    private <T> T withDeadline(String host, HttpUriRequestBase sent, Duration limit, Callable<T> call) {
        Future<?> deadline = timer.schedule(sent::cancel, limit.toMillis(), TimeUnit.MILLISECONDS);
        try {
            return call.call();
        } catch (ProblemException e) {
            throw e;
        } catch (Exception e) {  // the library throws unchecked for some malformed answers
            throw STORE_UNAVAILABLE.because(host + (sent.isCancelled() ? " does not answer in time" : describe(e)), e);
        } finally {
            deadline.cancel(false);
        }
    }

    /** The JDK's own copy has a small buffer, and so needs eight times as many system calls. */
    private static void copy(InputStream in, OutputStream out) throws IOException {
        byte[] buffer = new byte[Chunk.MAX_BYTES];
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
            out.write(buffer, 0, count);
        }
    }

    private static CloudReply read(String host, HttpUriRequestBase sent, ClassicHttpResponse answer, int maxBytes)
            throws IOException {
        HttpEntity entity = answer.getEntity();
        byte[] body = entity == null ? new byte[0] : entity.getContent().readNBytes(maxBytes + 1);
        if (body.length > maxBytes) {
            sent.cancel();  // otherwise the library reads the rest
            throw STORE_UNAVAILABLE.because(host + " sends an answer that is too long");
        }
        Map<String, String> headers = new HashMap<>();
        for (Header header : answer.getHeaders()) {
            headers.putIfAbsent(LowerCase.of(header.getName()), header.getValue());
        }
        return new CloudReply(host, answer.getCode(), headers, body);
    }

    /** The message of an exception is not used, because it may quote the server. */
    private static String describe(Exception failure) {
        if (failure instanceof SSLException) {
            return " offers no TLS connection with a certificate that this node trusts";
        }
        return failure instanceof InterruptedIOException ? " does not answer in time" : " cannot be reached";
    }

    private InetAddress[] resolve(String host) {
        try {
            return addresses.resolve(host);
        } catch (PeerFailure e) {
            throw STORE_UNAVAILABLE.because(e.kind() == PeerFailure.Kind.UNREACHABLE ? e.getMessage() : host
                    + " has a private or reserved address; APIDRIVE_ALLOW_PRIVATE_CLOUDS=true allows private ones", e);
        }
    }
}
