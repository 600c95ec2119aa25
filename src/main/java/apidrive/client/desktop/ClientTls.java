package apidrive.client.desktop;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

import apidrive.common.net.DesktopUrl;
import apidrive.common.wire.DesktopProtocol;
import apidrive.common.wire.Digest;

/** Verifies the server before a member sends its GUID. */
final class ClientTls {
    private ClientTls() {
    }

    /**
     * Starts TLS on a connected socket. With a fingerprint, accepts only that key, and asks for the extended protocol.
     * Without one, needs a certificate for the host that Java trusts, as Cloudstrype's client does.
     */
    static SSLSocket handshake(Socket tcp, DesktopUrl url, Optional<Digest> fingerprint) throws IOException {
        SSLSocket socket =
                (SSLSocket) context(fingerprint).getSocketFactory().createSocket(tcp, url.host(), url.port(), false);
        SSLParameters parameters = socket.getSSLParameters();
        if (fingerprint.isPresent()) {
            parameters.setApplicationProtocols(new String[] {DesktopProtocol.EXTENDED});
        } else {
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
        }
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static SSLContext context(Optional<Digest> fingerprint) throws SSLException {
        try {
            if (fingerprint.isEmpty()) {
                return SSLContext.getDefault();
            }
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new PinnedKey(fingerprint.get())}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new SSLException(e);
        }
    }

    /** Trusts one public key, whatever its certificate says. */
    private record PinnedKey(Digest fingerprint) implements X509TrustManager {
        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            if (!DesktopProtocol.fingerprint(chain[0].getPublicKey()).equals(fingerprint)) {
                throw new CertificateException("its key is not that of the server where this member is registered");
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            throw new CertificateException("a member accepts no connections");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
