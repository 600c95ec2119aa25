package apidrive.common.tls;

import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import javax.net.ssl.SSLContext;

/**
 * TLS for calls to servers that may be hostile. Java makes a session of each ticket (RFC 8446 §4.6.1) that a server
 * sends, and caches thousands. These contexts discard tickets, so each new connection needs a full handshake. The
 * caller must still limit their bytes, which Java keeps until the connection ends.
 *
 * <p>For sockets only: after it has discarded a ticket, an {@code SSLEngine} claims to be in a handshake for ever.
 */
public final class OutgoingTls {
    /** Java has no switch for tickets, but discards them all if sessions may outlive the RFC's seven days. */
    private static final Duration LONGER_THAN_TICKETS = Duration.ofDays(8);
    private static final int MAX_SESSIONS = 16;  // each keeps the server's certificates

    private OutgoingTls() {
    }

    /** Returns a {@link #limited} copy of Java's default context, which other applications in a container share. */
    public static SSLContext newContext() {
        try {
            return limited(SSLContext.getInstance("Default"));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no usable default for TLS: " + e.getMessage(), e);
        }
    }

    /** Limits what an initialized context keeps of its servers, and returns it. */
    public static SSLContext limited(SSLContext context) {
        context.getClientSessionContext().setSessionCacheSize(MAX_SESSIONS);
        context.getClientSessionContext().setSessionTimeout((int) LONGER_THAN_TICKETS.toSeconds());
        return context;
    }
}
