package apidrive.screenshots;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;

import apidrive.common.job.Threads;
import apidrive.testing.TestTls;

/** Puts HTTPS with a self-signed certificate in front of a server, until the JVM exits. */
final class TlsProxy {
    private TlsProxy() {
    }

    /** Returns the rule for Chromium's resolver that leads {@code host} through a new proxy to {@code server}. */
    static String start(String host, URI server) throws Exception {
        ServerSocket listener = TestTls.selfSigned(host).getServerSocketFactory()
                .createServerSocket(0, 0, InetAddress.getLoopbackAddress());
        Threads.start("proxy", () -> {
            try (listener) {
                while (true) {
                    Socket browser = listener.accept();
                    Socket node = new Socket(server.getHost(), server.getPort());
                    pipe(browser, node);
                    pipe(node, browser);
                }
            } catch (IOException e) {
                System.err.println("The proxy for " + host + " has ended: " + e);
            }
        });
        return "MAP " + host + " 127.0.0.1:" + listener.getLocalPort();
    }

    private static void pipe(Socket from, Socket to) {
        Threads.start("proxy", () -> {
            try (from; to) {
                to.setTcpNoDelay(true);
                from.getInputStream().transferTo(to.getOutputStream());
            } catch (IOException closed) {
                // the other direction has ended first
            }
        });
    }
}
