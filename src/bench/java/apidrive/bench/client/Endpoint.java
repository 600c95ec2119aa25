package apidrive.bench.client;

import java.io.IOException;
import java.net.InetAddress;
import javax.net.SocketFactory;

/** A port on loopback, and the sockets that speak its protocol: plain ones, or TLS. */
public record Endpoint(int port, SocketFactory sockets) {
    /** Connects from a loopback address such as 127.0.1.1. */
    public HttpConnection connect(String from) throws IOException {
        return new HttpConnection(sockets.createSocket(InetAddress.getLoopbackAddress(), port,
                InetAddress.getByName(from), 0), HttpConnection.SMALL);
    }
}
