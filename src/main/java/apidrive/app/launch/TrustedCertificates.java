package apidrive.app.launch;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Lets this process trust a private CA through {@code SSL_CERT_FILE}, as curl and rclone do. Java's own CAs stay
 * trusted. All go into a new trust store, because that is the only source that every library here reads.
 */
final class TrustedCertificates {
    private static final String VARIABLE = "SSL_CERT_FILE";
    private static final String PROPERTY = "javax.net.ssl.trustStore";
    private static final String DEBIAN_BUNDLE = "/etc/ssl/certs/ca-certificates.crt";
    private static final String DEBIAN_STORE = "/etc/ssl/certs/java/cacerts";
    private static final String TYPE = "JKS";  // can be read without a password

    private TrustedCertificates() {
    }

    /** Writes the store into {@code folder}. An unusable file only causes a warning: other programs share it. */
    static void addFromEnvironment(Path folder) {
        String file = System.getenv().getOrDefault(VARIABLE, "");
        if (file.isEmpty() || isTrustedAlready(file)) {
            return;
        }
        try (InputStream in = Files.newInputStream(Path.of(file))) {
            List<Certificate> all = new ArrayList<>(CertificateFactory.getInstance("X.509").generateCertificates(in));
            all.addAll(trustedByJava());
            install(all, folder.resolve("trusted.jks"));
        } catch (IOException | GeneralSecurityException _) {
            System.err.println("apidrive: " + VARIABLE + " is ignored: " + file + " is not a readable PEM file");
        }
    }

    /** Debian fills its Java's store from the system's bundle. Reading both would delay each command by 0.5 s. */
    private static boolean isTrustedAlready(String file) {
        try {
            return file.equals(DEBIAN_BUNDLE) && Files.isSameFile(Path.of(DEBIAN_STORE),
                    Path.of(System.getProperty("java.home"), "lib", "security", "cacerts"));
        } catch (IOException _) {
            return false;
        }
    }

    private static List<Certificate> trustedByJava() throws GeneralSecurityException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init((KeyStore) null);
        return List.of(((X509TrustManager) trust.getTrustManagers()[0]).getAcceptedIssuers());
    }

    private static void install(List<Certificate> all, Path file) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(TYPE);
        store.load(null, null);
        for (Certificate certificate : all) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, new char[0]);
        }
        System.setProperty(PROPERTY, file.toString());
        System.setProperty(PROPERTY + "Type", TYPE);
        System.clearProperty(PROPERTY + "Password");
    }
}
