package apidrive.api.dav;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.tree.ObjectDigests;
import apidrive.directory.FileVersion;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/**
 * Checks an upload against ownCloud's header {@code OC-Checksum}, and writes the property {@code oc:checksums}. Both
 * have the form {@code SHA1:hex MD5:hex}. As in ownCloud, an unknown algorithm is ignored. For one request.
 */
final class Checksums {
    private static final String HEADER = "OC-Checksum";
    private static final String NAMESPACE = "http://owncloud.org/ns";
    private static final String ADLER32 = "ADLER32";
    @SuppressWarnings("deprecation")  // the client chooses the algorithm, and only against accidents
    private static final Map<String, HashFunction> ALGORITHMS = Map.of(
            "MD5", Hashing.md5(), "SHA1", Hashing.sha1(), "SHA256", Hashing.sha256(), ADLER32, Hashing.adler32());

    private record Check(Hasher hasher, String expected) {
    }

    private final Map<String, Check> checks = new HashMap<>();

    /** Throws MALFORMED. */
    Checksums(HttpServletRequest request) {
        for (String checksum : Objects.requireNonNullElse(request.getHeader(HEADER), "").split(" ")) {
            String[] parts = checksum.toUpperCase(Locale.ROOT).split(":", 2);
            if (parts.length < 2 && !checksum.isEmpty()) {
                throw MALFORMED.because(HEADER + " must have the form SHA1:hex");
            }
            if (ALGORITHMS.containsKey(parts[0])) {
                checks.put(parts[0], new Check(ALGORITHMS.get(parts[0]).newHasher(), parts[1]));
            }
        }
    }

    static boolean isProperty(Element property) {
        return Xml.name(property).equals("{" + NAMESPACE + "}checksums");
    }

    static Element property(FileVersion version, Xml xml) {
        ObjectDigests digests = version.object().digests();
        Element checksums = xml.elementIn(NAMESPACE, "oc:checksums");
        String known = Stream.of(digests.sha1().map("SHA1:"::concat), version.md5().map("MD5:"::concat),
                digests.sha256().map("SHA256:"::concat)).flatMap(Optional::stream).collect(Collectors.joining(" "));
        checksums.appendChild(xml.elementIn(NAMESPACE, "oc:checksum")).setTextContent(known);
        return checksums;
    }

    void update(byte[] bytes, int offset, int length) {
        checks.values().forEach(check -> check.hasher().putBytes(bytes, offset, length));
    }

    /** Call this after the last byte. Throws DIGEST_MISMATCH. */
    void verify() {
        checks.forEach((algorithm, check) -> {
            HashCode hash = check.hasher().hash();
            String actual = algorithm.equals(ADLER32) ? Integer.toHexString(hash.asInt()) : hash.toString();
            if (!check.expected().matches("(?i)0*" + actual)) {  // clients differ in whether they pad an Adler-32
                throw DIGEST_MISMATCH.because("these bytes have the checksum " + algorithm + ":" + actual);
            }
        });
        checks.clear();
    }
}
