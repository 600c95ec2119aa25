package apidrive.common.mail;

import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import javax.net.SocketFactory;

import apidrive.common.wire.LimitedSocket;

/**
 * Limits the time and the bytes of all answers to one e-mail. The greeting comes before STARTTLS (RFC 3207 §4), so any
 * machine on the way can make it endless. Jakarta Mail connects the sockets itself, and adds TLS above them.
 */
final class SmtpSockets extends SocketFactory {
    private static final Duration MAX_TIME = Duration.ofSeconds(30);
    private static final int MAX_BYTES = 256 << 10;  // a TLS handshake and the usual answers have about 10 kB

    @Override
    public Socket createSocket() {
        LimitedSocket socket = new LimitedSocket(MAX_TIME);
        socket.limitTotal(MAX_BYTES);
        return socket;
    }

    @Override
    public Socket createSocket(String host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
        throw new UnsupportedOperationException();
    }
}
