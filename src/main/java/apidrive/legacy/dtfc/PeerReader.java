package apidrive.legacy.dtfc;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

import apidrive.cluster.transport.OutgoingHttp;
import apidrive.cluster.transport.PeerAddress;
import apidrive.cluster.transport.PeerFailure;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;

/**
 * Requests files from dtfc servers. It calls only addresses that {@link PeerAddress} allows, follows no redirects, and
 * has a time limit for each step. Thread-safe.
 */
public final class PeerReader implements AutoCloseable {
    private static final String LOCAL = "/nopeerload";
    private static final String AGENT = "dtfc/0.0.5";  // the name that dtfc sends
    private static final int MAX_CONNECTIONS = 64;

    /**
     * The time limits.
     *
     * @param idle    the longest wait for a connection, for the response headers, or between parts of the body
     * @param grace   time before {@code minRate} applies
     * @param minRate the lowest average speed, in bytes per second
     */
    public record Timeouts(Duration idle, Duration grace, long minRate) {
        public static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(30), 64L << 10);
    }

    private final Timeouts timeouts;
    private final long maxBytes;
    private final CloseableHttpClient http;

    /** {@code maxBytes} is the largest size of a file in bytes. */
    public PeerReader(PeerAddress addresses, Timeouts timeouts, long maxBytes) {
        this.timeouts = timeouts;
        this.maxBytes = maxBytes;
        Timeout idle = Timeout.of(timeouts.idle());
        this.http = OutgoingHttp.client(OutgoingHttp.connections(MAX_CONNECTIONS)
                        .setDnsResolver(OutgoingHttp.checked(addresses::resolve)).setDefaultConnectionConfig(
                                ConnectionConfig.custom().setConnectTimeout(idle).setSocketTimeout(idle).build()))
                .setUserAgent(AGENT).disableAuthCaching()
                .setConnectionReuseStrategy((request, response, context) -> false)
                .setDefaultRequestConfig(RequestConfig.custom().setResponseTimeout(idle)
                        .setConnectionRequestTimeout(idle).build()).build();
    }

    /**
     * Returns the file with this hash, which the caller closes; empty if the server does not have it. Throws
     * IOException if the server does not answer.
     */
    Optional<PeerDownload> open(URI peer, String sha512) throws IOException {
        Optional<PeerDownload.Reply> reply = fetch(peer, sha512, 0);
        return reply.isEmpty() ? Optional.empty() : Optional.of(new PeerDownload(reply.get(),
                from -> fetch(peer, sha512, from), timeouts.grace(), timeouts.minRate(), peer.toString()));
    }

    @Override
    public void close() {
        http.close(CloseMode.IMMEDIATE);
    }

    private Optional<PeerDownload.Reply> fetch(URI peer, String sha512, long from) throws IOException {
        HttpGet get = new HttpGet(URI.create(peer + "/" + sha512 + LOCAL));
        if (from > 0) {
            get.setHeader("Range", "bytes=" + from + "-");
        }
        ClassicHttpResponse answer;
        try (DelayedAction timeout = new DelayedAction(timeouts.idle(), get::cancel)) {
            answer = http.executeOpen(HttpHost.create(get.getUri()), get, null);
        } catch (java.net.URISyntaxException e) {
            throw new IOException(e);
        } catch (PeerFailure refused) {
            throw new IOException(refused.getMessage(), refused);
        }
        return validate(peer, new PeerDownload.Reply(get, answer), from);
    }

    /** Checks an answer, and closes it unless it is returned. */
    private Optional<PeerDownload.Reply> validate(URI peer, PeerDownload.Reply reply, long from) throws IOException {
        int status = reply.answer().getCode();
        if (status == (from > 0 ? 206 : 200) && reply.answer().getEntity() != null) {
            long length = reply.answer().getEntity().getContentLength();
            if (length >= 0 && length <= maxBytes) {
                return Optional.of(reply);
            }
            reply.close();
            throw new IOException(peer + (length < 0 ? " does not send the length of the file"
                    : " sends " + length + " bytes, more than this node stores"));
        }
        reply.close();
        if (status == 404 || status == 403) {
            return Optional.empty();
        }
        throw new IOException(peer + " answers with status " + status);
    }
}
