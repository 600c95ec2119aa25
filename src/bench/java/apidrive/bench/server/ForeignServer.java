package apidrive.bench.server;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;

/**
 * A server that the user started; the benchmark leaves it running. It must be on loopback, because all contenders
 * have to share the same processors, and a load generator must not be pointed at other people's machines.
 *
 * @param port where it listens
 * @param path the URL prefix of all names, without a trailing slash
 * @param pid  its main process, or 0 if unknown
 */
public record ForeignServer(int port, String path, long pid) implements Server {
    private static final int HTTP_PORT = 80;

    public static ForeignServer at(URI url, long pid) throws UnknownHostException {
        if (!"http".equals(url.getScheme()) || url.getHost() == null
                || !InetAddress.getByName(url.getHost()).isLoopbackAddress()) {
            throw new IllegalArgumentException("--foreign takes an http URL on this machine's loopback, not " + url);
        }
        return new ForeignServer(url.getPort() < 0 ? HTTP_PORT : url.getPort(), url.getRawPath().replaceAll("/+$", ""),
                pid);
    }

    @Override
    public void close() {
        // not ours to stop
    }
}
