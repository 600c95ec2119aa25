package apidrive.app.jetty;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;

import apidrive.common.config.TlsFiles;
import apidrive.common.job.JobRunner;
import apidrive.common.tls.CertificateJob;
import apidrive.common.tls.ServerCertificate;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.ssl.X509;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** TLS 1.2 and 1.3 with Jetty's ciphers. Each connection keeps the certificate that was current when it opened. */
final class TlsContext extends SslContextFactory.Server {
    private static final Logger LOG = LoggerFactory.getLogger(TlsContext.class);
    /** Strangers can fill the cache, and Java's default is 20,480. Most clients resume with tickets instead. */
    private static final int CACHED_SESSIONS = 1_000;
    private static final char[] NO_PASSWORD = {};

    private final Supplier<ServerCertificate> certificates;
    private ServerCertificate loaded;
    private SSLContext context;

    TlsContext(Supplier<ServerCertificate> certificates) {
        this.certificates = certificates;
        setIncludeProtocols("TLSv1.3", "TLSv1.2");
        setRenegotiationAllowed(false);  // one connection could cause any number of handshakes
        setSslContext(currentContext());
    }

    /**
     * Reads the certificate of the node at {@code url}, and lets {@code jobs} reload it. Throws
     * {@link IllegalStateException} with a message for the operator.
     */
    static TlsContext start(TlsFiles files, URI url, JobRunner jobs) {
        if (!url.getScheme().equals("https")) {
            throw new IllegalStateException("With a TLS certificate, APIDRIVE_URL must begin with https://");
        }
        CertificateJob job = new CertificateJob(files);
        if (!new X509("node", job.current().chain().get(0)).matches(url.getHost())) {
            LOG.warn("The TLS certificate is not for {}, so browsers and other nodes will refuse {}. Set APIDRIVE_URL "
                    + "to a name in the certificate.", url.getHost(), url);
        }
        jobs.start(job);
        return new TlsContext(job::current);
    }

    /** Returns the TLS layer of one connector. */
    ConnectionFactory connections() {
        return new SslConnectionFactory(this, HttpVersion.HTTP_1_1.asString()) {
            @Override
            protected SslConnection newSslConnection(Connector connector, EndPoint socket, SSLEngine engine) {
                return new TlsConnection(connector, TlsContext.this, socket, engine);
            }
        };
    }

    @Override
    public SSLEngine newSSLEngine(InetSocketAddress client) {
        SSLEngine engine = currentContext().createSSLEngine();
        customize(engine);
        return engine;
    }

    @SuppressWarnings("ReferenceEquality")  // a reloaded certificate is a new object
    private synchronized SSLContext currentContext() {
        ServerCertificate current = certificates.get();
        if (current != loaded) {
            context = createContext(current);
            loaded = current;
        }
        return context;
    }

    private static SSLContext createContext(ServerCertificate certificate) {
        try {
            KeyStore store = KeyStore.getInstance("JKS");  // PKCS12 refuses chains that are out of order
            store.load(null, null);
            store.setKeyEntry("node", certificate.key(), NO_PASSWORD, certificate.chain().toArray(Certificate[]::new));
            KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            SSLContext created = SSLContext.getInstance("TLS");
            created.init(keys.getKeyManagers(), new TrustManager[0], null);
            created.getServerSessionContext().setSessionCacheSize(CACHED_SESSIONS);
            return created;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("this Java cannot use the certificate of " + certificate, e);
        }
    }
}
