package apidrive.cluster.transport;

import java.net.InetAddress;
import java.util.function.Function;

import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.config.Http1Config;

/**
 * Builds the clients with which a node calls other servers. No client follows redirects, retries, keeps cookies or
 * decompresses: a redirect would lead past the check of the address, and take the request's secrets along. The caller
 * chooses where connections may go, and adds its limits and timeouts.
 */
public final class OutgoingHttp {
    private static final Http1Config HEADER_LIMITS =
            Http1Config.custom().setMaxLineLength(16_384).setMaxHeaderCount(100).build();
    /** With a parser of its own for the headers, a connection applies these only to chunks and trailers. */
    private static final Http1Config TRAILER_LIMITS = Http1Config.copy(HEADER_LIMITS).setMaxHeaderCount(5).build();

    private OutgoingHttp() {
    }

    /** Starts a client that uses these connections. */
    public static HttpClientBuilder client(PoolingHttpClientConnectionManagerBuilder connections) {
        return client(connections.build());
    }

    static HttpClientBuilder client(PoolingHttpClientConnectionManager pool) {
        return HttpClients.custom().disableRedirectHandling().disableAutomaticRetries().disableCookieManagement()
                .disableContentCompression().setConnectionManager(pool)
                .addExecInterceptorFirst("forget-hosts", (request, scope, chain) -> {
                    pool.closeExpired();  // otherwise the pool remembers each host that a client has ever named
                    return chain.proceed(request, scope);
                });
    }

    /** Starts a pool whose answers have at most 64 KiB of headers, and four trailers. It connects to any address. */
    public static PoolingHttpClientConnectionManagerBuilder connections(int max) {
        return PoolingHttpClientConnectionManagerBuilder.create().setMaxConnTotal(max).setMaxConnPerRoute(max)
                .setConnectionFactory(ManagedHttpClientConnectionFactory.builder().http1Config(TRAILER_LIMITS)
                        .responseParserFactory(ignored -> new BoundedHeadParser(HEADER_LIMITS)).build());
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
