package apidrive.piece.desktop;

import java.io.IOException;
import java.net.Socket;
import java.util.Optional;
import java.util.UUID;
import javax.net.ssl.SSLSocket;

import apidrive.common.wire.DesktopProtocol;

/**
 * A connection whose client has sent its GUID.
 *
 * @param tcp        the socket to close; closing a TLS socket can block
 * @param stream     the socket to read and write: TLS on top of {@code tcp}, or {@code tcp} itself
 * @param store      the id that belongs to the GUID; such a store may not exist
 * @param isExtended whether the client has asked for the extended protocol
 */
record Handshake(Socket tcp, Socket stream, UUID store, boolean isExtended) {
    /** Blocks until the GUID has arrived, or the socket is closed. */
    static Handshake read(Socket tcp, Optional<DesktopTls> tls) throws IOException {
        tcp.setTcpNoDelay(true);
        Socket stream = tls.isPresent() ? tls.get().wrap(tcp) : tcp;
        UUID store = DesktopClient.storeId(DesktopProtocol.readHello(stream.getInputStream()));
        return new Handshake(tcp, stream, store,
                stream instanceof SSLSocket secure
                        && DesktopProtocol.EXTENDED.equals(secure.getApplicationProtocol()));
    }
}
