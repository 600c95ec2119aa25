package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.config.AddressRange;
import apidrive.common.net.Hosts;
import apidrive.common.text.LowerCase;

/**
 * Where an LDAP server is, and how a node recognises it.
 *
 * @param host        a name or an IP address, without brackets
 * @param authorities the only trusted certificates; empty to trust those of the JVM
 */
record LdapAddress(boolean isLdaps, String host, int port, List<Certificate> authorities) {
    private static final Pattern URL =
            Pattern.compile("(ldaps?)://([a-z0-9][a-z0-9.-]{0,252}|\\[[0-9a-f:.]{2,45}])(?::([1-9]\\d{0,4}))?/?");
    private static final int LDAP_PORT = 389;
    private static final int LDAPS_PORT = 636;
    private static final int MAX_PORT = 65_535;

    /** Reads a URL, and certificates in PEM (RFC 7468). Throws MALFORMED. */
    static LdapAddress parse(String url, Optional<String> pem) {
        Matcher parts = URL.matcher(LowerCase.of(url));
        if (!parts.matches() || parts.group(3) != null && Integer.parseInt(parts.group(3)) > MAX_PORT) {
            throw MALFORMED.because("the address looks like ldaps://ldap.example.org or ldap://ldap.example.org:389");
        }
        if (!Hosts.isCanonical(parts.group(2))) {
            throw MALFORMED.because(Hosts.RULE);
        }
        boolean isLdaps = parts.group(1).equals("ldaps");
        int port = parts.group(3) != null ? Integer.parseInt(parts.group(3)) : isLdaps ? LDAPS_PORT : LDAP_PORT;
        return new LdapAddress(isLdaps, parts.group(2).replaceAll("[\\[\\]]", ""), port,
                pem.map(LdapAddress::certificates).orElse(List.of()));
    }

    /** Whether the connection has no TLS. Only the host's own address allows that, and only without a certificate. */
    boolean isPlain() {
        return !isLdaps && authorities.isEmpty() && (host.equals("localhost")
                || AddressRange.address(host).filter(InetAddress::isLoopbackAddress).isPresent());
    }

    private static List<Certificate> certificates(String pem) {
        String rule = "the CA certificate must be in PEM format, which begins with -----BEGIN CERTIFICATE-----";
        if (pem.contains("PRIVATE KEY")) {
            throw MALFORMED.because("this text contains a private key; enter only the CA certificate");
        }
        try {
            return Optional.of(List.<Certificate>copyOf(CertificateFactory.getInstance("X.509")
                            .generateCertificates(new ByteArrayInputStream(pem.getBytes(US_ASCII)))))
                    .filter(found -> !found.isEmpty()).orElseThrow(() -> MALFORMED.because(rule));
        } catch (CertificateException e) {
            throw MALFORMED.because(rule, e);
        }
    }
}
