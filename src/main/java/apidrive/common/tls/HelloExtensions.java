package apidrive.common.tls;

import java.util.List;

/**
 * Keeps Java's TLS servers from parsing the names in a client's hello. Java copies the rest of an X.500 name for each
 * value of indefinite length (X.690 §8.1.3.6), so 32 KB take 58 MB of heap. It also sorts the accents of a host name
 * in quadratic time. The node needs none of these extensions: it staples no OCSP response (RFC 6066 §8), and chooses
 * no certificate by its authority (RFC 8446 §4.2.4) or host (RFC 6066 §3).
 */
public final class HelloExtensions {
    private static final String PROPERTY = "jdk.tls.server.disableExtensions";
    private static final String WITH_NAMES = "status_request,status_request_v2,certificate_authorities,server_name";

    /** The option for a container's JVM, which an application must not change. */
    public static final String JAVA_OPTION = "-D" + PROPERTY + "=" + WITH_NAMES;

    private HelloExtensions() {
    }

    /** Disables them for the whole JVM. Has no effect after its first use of TLS. */
    public static void disable() {
        String others = System.getProperty(PROPERTY, "");
        System.setProperty(PROPERTY, others.isBlank() ? WITH_NAMES : others + "," + WITH_NAMES);
    }

    public static boolean areDisabled() {
        return List.of(System.getProperty(PROPERTY, "").split(","))
                .containsAll(List.of(WITH_NAMES.split(",")));
    }
}
