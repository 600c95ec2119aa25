package apidrive.piece.desktop;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.security.GeneralSecurityException;

import apidrive.common.tls.ServerCertificate;

/** Does what stunnel does: accepts TLS on a free port, and passes the bytes to a port without TLS. */
final class TlsTerminator implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());

    TlsTerminator(ServerCertificate certificate, int plainPort) throws IOException, GeneralSecurityException {
        DesktopTls tls = new DesktopTls(() -> certificate, () -> certificate);
        new Thread(() -> {
            try {
                while (true) {
                    Socket outer = tls.wrap(port.accept());
                    Socket inner = new Socket(InetAddress.getLoopbackAddress(), plainPort);
                    new Thread(() -> copy(outer, inner)).start();
                    new Thread(() -> copy(inner, outer)).start();
                }
            } catch (IOException _) {
                // the port is closed
            }
        }).start();
    }

    String url() {
        return "ssl://127.0.0.1:" + port.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        port.close();
    }

    private static void copy(Socket from, Socket to) {
        try (from; to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // one side has closed its connection
        }
    }
}
