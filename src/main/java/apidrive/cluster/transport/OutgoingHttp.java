package apidrive.cluster.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.util.function.Function;

import apidrive.common.tls.OutgoingTls;
import apidrive.common.tls.TlsRecordSocket;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.SchemePortResolver;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.DefaultHttpClientConnectionOperator;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.io.HttpClientConnectionOperator;
import org.apache.hc.client5.http.ssl.ClientTlsStrategyBuilder;
import org.apache.hc.client5.http.ssl.TlsSocketStrategy;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.EndpointDetails;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpException;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.io.HttpRequestExecutor;
import org.apache.hc.core5.http.io.HttpClientConnection;
import org.apache.hc.core5.http.io.HttpResponseInformationCallback;
import org.apache.hc.core5.http.protocol.HttpContext;

/**
 * Builds the clients with which a node calls other servers. No client follows redirects, retries, keeps cookies or
 * decompresses: a redirect would lead past the check of the address, and take the request's secrets along. No client
 * uses the JVM's proxy or its passwords: a proxy would also lead past the check. The caller chooses where connections
 * may go, and adds its limits and timeouts.
 */
public final class OutgoingHttp {
    private static final Http1Config HEADER_LIMITS =
            Http1Config.custom().setMaxLineLength(16_384).setMaxHeaderCount(100).build();
    /** With a parser of its own for the headers, a connection applies these only to chunks and trailers. */
    private static final Http1Config TRAILER_LIMITS = Http1Config.copy(HEADER_LIMITS).setMaxHeaderCount(5).build();

    private static final int MAX_TLS_MESSAGES = 64 << 10;  // bytes; a usual server sends two tickets of 300
    /** The attribute with which a call that has opened a TLS connection passes its socket on. */
    private static final String NEW_SOCKET = TlsRecordSocket.class.getName();

    /** Builds a pool that connects through a {@link TlsRecordSocket}. */
    private static final class PoolBuilder extends PoolingHttpClientConnectionManagerBuilder {
        @Override
        protected HttpClientConnectionOperator createConnectionOperator(SchemePortResolver ports, DnsResolver names,
                TlsSocketStrategy tls) {
            TlsSocketStrategy passingSocket = (socket, host, port, attachment, context) -> {
                context.setAttribute(NEW_SOCKET, socket);
                return tls.upgrade(socket, host, port, attachment, context);
            };
            return new DefaultHttpClientConnectionOperator(_ -> new TlsRecordSocket(), ports, names,
                    scheme -> URIScheme.HTTPS.same(scheme) ? passingSocket : null);
        }
    }

    /** Starts the limits of a new socket and of a chunked body, because only this step knows the connection. */
    private static final class LimitingExecutor extends HttpRequestExecutor {
        @Override
        public ClassicHttpResponse execute(ClassicHttpRequest request, HttpClientConnection connection,
                HttpResponseInformationCallback callback, HttpContext context) throws IOException, HttpException {
            if (context.removeAttribute(NEW_SOCKET) instanceof TlsRecordSocket socket) {
                socket.startLimit(connection.getEndpointDetails()::getReceivedBytesCount, MAX_TLS_MESSAGES);
            }
            ClassicHttpResponse answer = super.execute(request, connection, callback, context);
            HttpEntity body = answer.getEntity();
            EndpointDetails endpoint = connection.getEndpointDetails();  // null if the call was cancelled
            if (body != null && body.isChunked() && endpoint != null) {
                answer.setEntity(new BoundedChunks(body, endpoint::getReceivedBytesCount));
            }
            return answer;
        }
    }

    private OutgoingHttp() {
    }

    /** Starts a client that uses these connections. */
    public static HttpClientBuilder client(PoolingHttpClientConnectionManagerBuilder connections) {
        return client(connections.build());
    }

    static HttpClientBuilder client(PoolingHttpClientConnectionManager pool) {
        return HttpClients.custom().disableRedirectHandling().disableAutomaticRetries().disableCookieManagement()
                .disableContentCompression().setConnectionManager(pool).setRequestExecutor(new LimitingExecutor())
                .setRoutePlanner(new DefaultRoutePlanner(DefaultSchemePortResolver.INSTANCE))
                .setDefaultCredentialsProvider(new BasicCredentialsProvider())
                .addExecInterceptorFirst("forget-hosts", (request, scope, chain) -> {
                    pool.closeExpired();  // otherwise the pool remembers each host that a client has ever named
                    return chain.proceed(request, scope);
                });
    }

    /** Starts a pool whose answers have at most 64 KiB of headers, and four trailers. It connects to any address. */
    public static PoolingHttpClientConnectionManagerBuilder connections(int max) {
        return new PoolBuilder().setMaxConnTotal(max).setMaxConnPerRoute(max)
                .setTlsSocketStrategy(ClientTlsStrategyBuilder.create().setTlsVersions(listProperty("https.protocols"))
                        .setCiphers(listProperty("https.cipherSuites"))
                        .setSslContext(OutgoingTls.newContext()).buildClassic())
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(TRAILER_LIMITS)
                        .responseParserFactory(_ -> new BoundedHeadParser(HEADER_LIMITS)).build());
    }

    /** Returns the comma-separated values of a system property; null, which means the defaults, if it has none. */
    private static String[] listProperty(String name) {
        String values = System.getProperty(name, "");
        return values.isBlank() ? null : values.split(" *, *");
    }

    /**
     * Returns a resolver that asks {@code check} for each new connection, so a name cannot change its address after a
     * check. {@code check} returns the addresses of a host, and throws if they are not allowed.
     */
    public static DnsResolver checked(Function<String, InetAddress[]> check) {
        return new DnsResolver() {
            @Override
            public InetAddress[] resolve(String host) {
                return check.apply(host);
            }

            @Override
            public String resolveCanonicalHostname(String host) {
                return host;
            }
        };
    }
}
