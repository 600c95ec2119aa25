package apidrive.cluster.transport;

import java.net.URI;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

import apidrive.common.job.Futures;
import apidrive.common.job.Threads;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Format;
import apidrive.common.wire.NodeId;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.micrometer.core.instrument.MeterRegistry;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.TlsConfig;
import org.apache.hc.client5.http.impl.async.HttpAsyncClients;
import org.apache.hc.client5.http.impl.async.MinimalHttpAsyncClient;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManager;
import org.apache.hc.client5.http.impl.nio.PoolingAsyncClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.ClientTlsStrategyBuilder;
import org.apache.hc.core5.concurrent.FutureCallback;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.message.BasicHttpRequest;
import org.apache.hc.core5.http.nio.AsyncClientEndpoint;
import org.apache.hc.core5.http.nio.support.BasicRequestProducer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.http2.config.H2Config;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolConcurrencyPolicy;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.TimeValue;
import org.apache.hc.core5.util.Timeout;

/**
 * Calls peers over pooled HTTP/1.1 connections. Connects only to addresses that {@link PeerAddress} allows, but uses
 * the URL's host name for the Host header and TLS verification. Follows no redirects, and limits the size and duration
 * of every answer. Thread-safe.
 */
public final class PeerClient implements AutoCloseable {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    // servers close idle connections after 20 s (Tomcat) or more
    private static final TimeValue IDLE_TIMEOUT = TimeValue.ofSeconds(10);
    private static final Duration IDLE_CHECK = Duration.ofSeconds(5);
    private static final int MAX_HOSTS = 10_000;
    private static final int MAX_CONNECTIONS = 64;  // to one peer
    private static final int SOCKET_BUFFER = 65_536;  // a chunk takes only one or two reads

    private final RequestSigner signer;
    private final PeerAddress addresses;
    private final PeerMetrics metrics;
    private final MinimalHttpAsyncClient client;
    private final PoolingAsyncClientConnectionManager connections;
    private final ScheduledThreadPoolExecutor timer;
    private final HostResolver hosts;
    private final PeerQueues queues;
    /** How many milliseconds each peer's clock is ahead of this node's, according to its last refusal. */
    private final Cache<URI, Long> clockOffsets = Caffeine.newBuilder().maximumSize(MAX_HOSTS)
            .executor(Runnable::run).build();
    private final Refusals refusals = new Refusals();

    /** Creates a client that trusts the certificates in the JVM's trust store. */
    public PeerClient(RequestSigner signer, PeerAddress addresses, MeterRegistry metrics) {
        this(signer, addresses, defaultTls(), metrics);
    }

    public PeerClient(RequestSigner signer, PeerAddress addresses, SSLContext tls, MeterRegistry metrics) {
        this.signer = signer;
        this.addresses = addresses;
        this.metrics = new PeerMetrics(metrics);
        this.timer = new ScheduledThreadPoolExecutor(1, Threads.named("apidrive-peer-timer"));
        timer.setRemoveOnCancelPolicy(true);
        this.hosts = new HostResolver(addresses, timer);
        this.queues = new PeerQueues(MAX_CONNECTIONS, timer);
        this.connections = PoolingAsyncClientConnectionManagerBuilder.create()
                .setDnsResolver(OutgoingHttp.checked(hosts::checkedAddresses))
                .setTlsStrategy(ClientTlsStrategyBuilder.create().setSslContext(tls).buildAsync())
                .setDefaultTlsConfig(TlsConfig.custom().setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1)
                        .setHandshakeTimeout(Timeout.of(CONNECT_TIMEOUT)).build())
                .setDefaultConnectionConfig(ConnectionConfig.custom()
                        .setConnectTimeout(Timeout.of(CONNECT_TIMEOUT)).build())
                .setPoolConcurrencyPolicy(PoolConcurrencyPolicy.LAX).setMaxConnPerRoute(MAX_CONNECTIONS).build();
        this.client = HttpAsyncClients.createMinimal(H2Config.DEFAULT,
                Http1Config.custom().setBufferSize(SOCKET_BUFFER).build(),
                IOReactorConfig.custom().setTcpNoDelay(true).build(), connections);
        client.start();
        timer.scheduleWithFixedDelay(() -> connections.closeIdle(IDLE_TIMEOUT), IDLE_CHECK.toNanos(),
                IDLE_CHECK.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Calls a URL whose node id is unknown, and waits for the answer. Only routes open to non-members accept this. */
    public byte[] call(URI peer, String path, byte[] body, Duration timeout, int maxBytes) {
        return await(send(Optional.empty(), peer, path, List.of(ByteBuffer.wrap(body)), timeout, maxBytes));
    }

    /** Calls a node with {@link #send} and waits for the answer. */
    public byte[] call(NodeId node, URI peer, String path, List<ByteBuffer> body, Duration timeout, int maxBytes) {
        return await(send(node, peer, path, body, timeout, maxBytes));
    }

    /**
     * Sends a call; the future yields an answer of at most {@code maxBytes} bytes within {@code timeout}. It fails
     * with the peer's {@link ProblemException} or a {@link PeerFailure}. Cancelling it closes the connection. It
     * completes on a thread that must not block, so use the {@code …Async} methods for slow continuations.
     *
     * @param node the only node that may answer
     * @param peer its base URL, from {@link PeerAddress#parse}
     * @param path the path of a {@link PeerRoute}
     * @param body buffers sent in order; they are not modified, and must not change until the future completes
     */
    public CompletableFuture<byte[]> send(NodeId node, URI peer, String path, List<ByteBuffer> body, Duration timeout,
            int maxBytes) {
        return send(Optional.of(node), peer, path, body, timeout, maxBytes);
    }

    private CompletableFuture<byte[]> send(Optional<NodeId> node, URI peer, String path, List<ByteBuffer> body,
            Duration timeout, int maxBytes) {
        if (signer.fence().isPresent()) {
            return CompletableFuture.failedFuture(
                    new PeerFailure(PeerFailure.Kind.REFUSED, signer.fence().get(), null));
        }
        CompletableFuture<byte[]> answer = new CompletableFuture<>();
        Future<?> timeoutTask;
        try {
            timeoutTask = timer.schedule(() -> answer.completeExceptionally(new PeerFailure(PeerFailure.Kind.TIMED_OUT,
                    "no complete answer from " + peer + " within " + timeout.toMillis() + " ms", null)),
                    timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(new PeerFailure(PeerFailure.Kind.UNREACHABLE,
                    "this node is stopping", e));
        }
        PeerMetrics.Call measurement = metrics.begin(path, body);
        answer.whenComplete((bytes, failure) -> {
            timeoutTask.cancel(false);
            measurement.finish(bytes, failure);
        });
        hosts.resolve(PeerAddress.stripBrackets(peer.getHost())).whenComplete((known, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(PeerFailure.of(peer, failure));
            } else if (!answer.isDone()) {
                Request request = new Request(node, peer, path, body, RequestSigner.digest(body), maxBytes, answer);
                queues.enqueue(peer, path, answer,
                        () -> CompletableFuture.allOf(exchange(request, true), answer));
            }
        });
        return answer;
    }

    /**
     * Whether an announced URL may be called. May block on DNS. An unknown name is allowed, because it may resolve
     * later and its addresses are checked on every call.
     */
    public boolean mayCall(URI url) {
        try {
            addresses.parse(url.toString());
            hosts.resolve(PeerAddress.stripBrackets(url.getHost())).get();
            return true;
        } catch (PeerFailure refused) {
            return false;
        } catch (ExecutionException e) {
            return !(e.getCause() instanceof PeerFailure failure && failure.kind() == PeerFailure.Kind.REFUSED);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    public RequestSigner signer() {
        return signer;
    }

    @Override
    public void close() {
        timer.shutdownNow();
        hosts.close();
        connections.close(CloseMode.IMMEDIATE);
        client.close(CloseMode.GRACEFUL);
    }

    private static SSLContext defaultTls() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no usable default for TLS: " + e.getMessage(), e);
        }
    }

    private static byte[] await(CompletableFuture<byte[]> answer) {
        try {
            return answer.get();
        } catch (ExecutionException e) {
            throw Futures.cause(e);
        } catch (InterruptedException e) {
            answer.cancel(true);
            Thread.currentThread().interrupt();
            throw new PeerFailure(PeerFailure.Kind.UNREACHABLE, "this thread was interrupted", e);
        }
    }

    /**
     * Returns a future that completes when the call has its connection, or gets none. The lease is never cancelled,
     * because the pool would still lend the connection, and never get it back.
     */
    private CompletableFuture<Void> exchange(Request request, boolean isFirstAttempt) {
        URI peer = request.peer();
        CompletableFuture<byte[]> answer = request.answer();
        HttpHost host = new HttpHost(peer.getScheme(), PeerAddress.stripBrackets(peer.getHost()), peer.getPort());
        CompletableFuture<Void> leased = new CompletableFuture<>();
        client.lease(host, new ForwardingCallback<>(peer, leased) {
            @Override
            public void completed(AsyncClientEndpoint connection) {
                leased.complete(null);
                if (answer.isDone()) {
                    connection.releaseAndReuse();
                    return;
                }
                answer.whenComplete((bytes, failure) -> {
                    if (failure != null) {
                        connection.releaseAndDiscard();
                    }
                });
                long offset = clockOffsets.get(peer, _ -> 0L);  // holds only for times that are read after it
                Map<String, String> fields =
                        signer.sign(request.path(), request.node(), signer.time() + offset, request.digest());
                BasicHttpRequest head = new BasicHttpRequest("POST", host, peer.getRawPath() + request.path());
                fields.forEach(head::addHeader);
                head.addHeader("Accept", Format.JSON_TYPE);
                connection.execute(new BasicRequestProducer(head, new BufferProducer(request.body())),
                        new BoundedAnswer(request.maxBytes()),
                        answerCallback(request, isFirstAttempt, fields.get(RequestSigner.PROOF), connection));
            }
        });
        return leased.whenComplete((_, failure) -> {
            if (failure != null) {
                answer.completeExceptionally(failure);
            }
        });
    }

    /** Handles the answer. Releases the connection first, so that the caller's next call can reuse it. */
    private FutureCallback<BoundedAnswer.Received> answerCallback(Request request, boolean isFirstAttempt,
            String proof, AsyncClientEndpoint connection) {
        return new ForwardingCallback<>(request.peer(), request.answer()) {
            @Override
            public void completed(BoundedAnswer.Received received) {
                connection.releaseAndReuse();
                try {
                    OptionalLong time = received.isSuccess() ? OptionalLong.empty()
                            : signer.retryTime(proof, received::field);
                    if (isFirstAttempt && time.isPresent()) {
                        clockOffsets.put(request.peer(), time.getAsLong() - signer.time());
                        exchange(request, false);
                    } else {
                        request.answer().complete(verify(request, proof, received));
                    }
                } catch (RuntimeException failure) {
                    request.answer().completeExceptionally(failure);
                }
            }
        };
    }

    private byte[] verify(Request request, String proof, BoundedAnswer.Received received) {
        if (!received.isSuccess()) {
            throw refusals.read(request.peer(), received, request.node().filter(signer.id()::equals).isPresent());
        }
        if (!signer.isAuthentic(proof, received.body(), received.field(RequestSigner.PROOF))) {
            throw new PeerFailure(PeerFailure.Kind.NOT_A_PEER,
                    request.peer() + " does not prove that it knows the network's key", null);
        }
        return received.body();
    }

    /** A call; {@code digest} is that of its body. */
    private record Request(Optional<NodeId> node, URI peer, String path, List<ByteBuffer> body, String digest,
            int maxBytes, CompletableFuture<byte[]> answer) {
    }

    /** Forwards failure and cancellation to a future. */
    private abstract static class ForwardingCallback<T> implements FutureCallback<T> {
        private final URI peer;
        private final CompletableFuture<?> target;

        ForwardingCallback(URI peer, CompletableFuture<?> target) {
            this.peer = peer;
            this.target = target;
        }

        @Override
        public void failed(Exception failure) {
            target.completeExceptionally(PeerFailure.of(peer, failure));
        }

        @Override
        public void cancelled() {
            target.cancel(false);
        }
    }
}
