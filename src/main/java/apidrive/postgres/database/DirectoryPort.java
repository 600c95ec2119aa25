package apidrive.postgres.database;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.NodeConfig;
import apidrive.common.tls.ServerCertificate;
import apidrive.postgres.embedded.ServerPlan;
import apidrive.postgres.failover.rules.ServerAddress;
import org.postgresql.ssl.SingleCertValidatingFactory;

/**
 * How other machines reach a directory on this one. An embedded directory has a self-signed certificate, derived from
 * the node's key, and the URL that other nodes get accepts no other.
 */
public final class DirectoryPort {
    private static final int PORT_OFFSET = 10_000;  // from the HTTP port
    private static final int MAX_PORT = 65_535;
    private static final int ANY_PORT = 0;
    private static final int PEM_COLUMNS = 64;  // RFC 7468 §2
    private static final String LOOPBACK = "(localhost|127\\.[\\d.]+|\\[::1])";
    private static final Pattern LOOPBACK_IN_URL = Pattern.compile("(?<=//|,)" + LOOPBACK + "(?=[:/,])");

    private final NodeConfig config;
    private final Supplier<NodeKey> key;

    DirectoryPort(NodeConfig config, Supplier<NodeKey> key) {
        this.config = config;
        this.key = key;
    }

    /** The name by which other nodes reach this machine. */
    public String host() {
        return config.url().getHost().equals("localhost") ? "127.0.0.1" : config.url().getHost();
    }

    /** Returns a JDBC URL in which this machine has the name that other nodes know it by. */
    String forOtherMachines(String url) {
        return host().matches(LOOPBACK) ? url
                : LOOPBACK_IN_URL.matcher(url).replaceAll(Matcher.quoteReplacement(host()));
    }

    /** Returns a {@link #jdbcUrl} of this node's own server with the loopback address in place of its name. */
    String forThisMachine(String url) {
        return url.replace("//" + host() + ":", "//127.0.0.1:");
    }

    /** Returns the URL of a database of an embedded directory, which accepts only that server's certificate. */
    public static String jdbcUrl(ServerAddress server, String database) {
        return "jdbc:postgresql://" + server.host() + ":" + server.port() + "/" + database
                + "?sslmode=require&sslfactory=" + SingleCertValidatingFactory.class.getName() + "&sslfactoryarg="
                + URLEncoder.encode(server.certificate(), US_ASCII);
    }

    /** Returns how the embedded directory listens for other nodes. */
    public ServerPlan.Exposure exposure() {
        int usual = config.serve().port() + PORT_OFFSET;
        List<Integer> ports = config.postgres().directoryPort().map(List::of)
                .orElse(usual > PORT_OFFSET && usual <= MAX_PORT ? List.of(usual, ANY_PORT) : List.of(ANY_PORT));
        try {
            ServerCertificate own = ServerCertificate.derive(key.get().encoded(), host());
            return new ServerPlan.Exposure(listenAddress(), ports, pem("CERTIFICATE", own.chain().get(0).getEncoded()),
                    pem("PRIVATE KEY", own.key().getEncoded()));
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the certificate of the directory could not be created: " + e, e);
        }
    }

    /** A node that listens on loopback but has a public URL is behind a proxy, which does not carry this port. */
    private String listenAddress() {
        if (host().matches(LOOPBACK)) {
            return host().replaceAll("[\\[\\]]", "");
        }
        String http = config.serve().host();
        return http.matches(LOOPBACK) || List.of("0.0.0.0", "::", "::1").contains(http) ? "*" : http;
    }

    private static String pem(String label, byte[] der) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(PEM_COLUMNS, new byte[] {'\n'}).encodeToString(der)
                + "\n-----END " + label + "-----\n";
    }
}
