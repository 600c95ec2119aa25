package apidrive.piece.desktop;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;

import apidrive.common.tls.HelloExtensions;
import apidrive.common.tls.ServerCertificate;
import apidrive.common.wire.DesktopProtocol;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS for members. Clients of the extended protocol always get the drive's self-signed certificate, so renewing the
 * configured one never breaks their pin. Thread-safe.
 */
public final class DesktopTls {
    private static final Logger LOG = LoggerFactory.getLogger(DesktopTls.class);
    private static final String SELF_SIGNED = "self-signed";
    private static final String CONFIGURED = "configured";
    private static final int CACHED_SESSIONS = 16;  // members stay connected, and a stranger's session can be large

    private final SSLContext context;

    /**
     * {@code configured} is for clients of the original protocol. The suppliers are called several times in each
     * handshake. If one throws, the handshake fails.
     */
    public DesktopTls(Supplier<ServerCertificate> selfSigned, Supplier<ServerCertificate> configured)
            throws GeneralSecurityException {
        if (!HelloExtensions.areDisabled()) {
            LOG.warn("Any client of the TLS port for members can fill the heap. Give Java the option {}",
                    HelloExtensions.JAVA_OPTION);
        }
        this.context = SSLContext.getInstance("TLS");
        KeyManager keys = new Keys(Map.of(SELF_SIGNED, selfSigned, CONFIGURED, configured));
        context.init(new KeyManager[] {keys}, new TrustManager[0], null);
        context.getServerSessionContext().setSessionCacheSize(CACHED_SESSIONS);
    }

    /** Returns a server socket on top of an accepted one. Its handshake has not begun. */
    SSLSocket wrap(Socket tcp) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(tcp, null, false);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        parameters.setApplicationProtocols(new String[] {DesktopProtocol.EXTENDED});
        socket.setSSLParameters(parameters);
        return socket;
    }

    /** Chooses the certificate by the protocol that the client asks for. */
    private static final class Keys extends X509ExtendedKeyManager {
        private final Map<String, Supplier<ServerCertificate>> certificates;

        Keys(Map<String, Supplier<ServerCertificate>> certificates) {
            this.certificates = certificates;
        }

        @Override
        public String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            String protocol = ((SSLSocket) socket).getHandshakeApplicationProtocol();
            String alias = DesktopProtocol.EXTENDED.equals(protocol) ? SELF_SIGNED : CONFIGURED;
            return getPrivateKey(alias).getAlgorithm().equals(keyType) ? alias : null;
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return certificates.get(alias).get().chain().toArray(X509Certificate[]::new);
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return certificates.get(alias).get().key();
        }

        @Override
        public String[] getServerAliases(String keyType, Principal[] issuers) {
            return certificates.keySet().toArray(String[]::new);
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return null;
        }

        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return null;
        }
    }
}
