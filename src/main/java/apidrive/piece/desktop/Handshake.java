package apidrive.piece.desktop;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLSocket;

import apidrive.common.tls.TlsRecordSocket;
import apidrive.common.wire.DesktopProtocol;
import com.google.common.io.CountingInputStream;

/**
 * A connection whose client has sent its GUID.
 *
 * @param tcp        the socket to close; closing a TLS socket can block
 * @param in         the plain text from the member
 * @param out        the plain text to the member
 * @param store      the id that belongs to the GUID; such a store may not exist
 * @param isExtended whether the client has asked for the extended protocol
 */
record Handshake(Socket tcp, InputStream in, OutputStream out, UUID store, boolean isExtended) {
    /** Allows 150 key updates, of which a member needs one for many GB, and no renegotiation. */
    private static final int MAX_TLS_MESSAGES = TlsRecordSocket.RENEGOTIATION_BYTES;

    /** Blocks until the GUID has arrived, or the socket is closed. */
    static Handshake read(TlsRecordSocket tcp, Optional<DesktopTls> tls) throws IOException {
        tcp.setTcpNoDelay(true);
        if (tls.isEmpty()) {
            return readHello(tcp, tcp.getInputStream(), tcp.getOutputStream(), false);
        }
        SSLSocket secure = tls.get().wrap(tcp);
        secure.startHandshake();
        CountingInputStream in = new CountingInputStream(secure.getInputStream());
        tcp.startLimit(in::getCount, MAX_TLS_MESSAGES);
        return readHello(tcp, in, secure.getOutputStream(),
                DesktopProtocol.EXTENDED.equals(secure.getApplicationProtocol()));
    }

    private static Handshake readHello(Socket tcp, InputStream in, OutputStream out, boolean isExtended)
            throws IOException {
        return new Handshake(tcp, in, out, DesktopClient.storeId(DesktopProtocol.readHello(in)), isExtended);
    }
}
