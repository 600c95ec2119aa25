package apidrive.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Reserves ports of 127.0.0.1 for servers that need their address before they start, or across a restart. A socket
 * that does not listen stays bound to each port until the JVM exits. Linux then never assigns it as an ephemeral port,
 * but a server can still bind it explicitly with SO_REUSEADDR, any number of times (socket(7), ip(7)).
 */
public final class Ports {
    private static final List<Socket> RESERVED = Collections.synchronizedList(new ArrayList<>());

    private Ports() {
    }

    /** Reserves and returns an unused port. */
    public static int next() {
        try {
            Socket socket = new Socket();
            socket.setReuseAddress(true);
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            RESERVED.add(socket);
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
