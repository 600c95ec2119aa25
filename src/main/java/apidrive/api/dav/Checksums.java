package apidrive.api.dav;

import static apidrive.common.problem.Problem.DIGEST_MISMATCH;
import static apidrive.common.problem.Problem.MALFORMED;

import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.Adler32;

import apidrive.common.text.UpperCase;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.wire.Digest;
import apidrive.common.wire.MultiHasher;
import apidrive.common.xml.XmlElement;
import apidrive.directory.files.version.FileVersion;
import jakarta.servlet.http.HttpServletRequest;

/**
 * Checks an upload against ownCloud's header {@code OC-Checksum}, and writes the property {@code oc:checksums}. Both
 * have the form {@code SHA1:hex MD5:hex}. As in ownCloud, an unknown algorithm is ignored. For one request.
 */
public final class Checksums {
    public static final String HEADER = "OC-Checksum";
    public static final String PROPERTY = "oc:checksums";
    private static final String ADLER32 = "ADLER32";
    /** The names in Java of the algorithms other than Adler-32. */
    private static final Map<String, String> ALGORITHMS = Map.of("MD5", "MD5", "SHA1", "SHA-1", "SHA256", "SHA-256");

    private final Map<String, String> expected = new HashMap<>();
    private final MultiHasher hasher;
    private final Adler32 adler = new Adler32();

    /** {@code hasher} gets the bytes of the body. Throws MALFORMED. */
    Checksums(HttpServletRequest request, MultiHasher hasher) {
        this.hasher = hasher;
        for (String checksum : Objects.requireNonNullElse(request.getHeader(HEADER), "").split(" ")) {
            String[] parts = UpperCase.of(checksum).split(":", 2);
            if (parts.length < 2 && !checksum.isEmpty()) {
                throw MALFORMED.because(HEADER + " must have the form SHA1:hex");
            }
            if (ALGORITHMS.containsKey(parts[0])) {
                hasher.add(Digest.begin(ALGORITHMS.get(parts[0])));
            }
            if (ALGORITHMS.containsKey(parts[0]) || parts[0].equals(ADLER32)) {
                expected.put(parts[0], parts[1]);
            }
        }
    }

    /** Returns the value of {@link #PROPERTY}. */
    public static XmlElement property(FileVersion version) {
        return XmlElement.of("oc:checksum").withText(known(version));
    }

    /** Whether all checksums in a text are among those of {@link #property}. */
    static boolean has(FileVersion version, String checksums) {
        return Stream.of(UpperCase.of(checksums).split("\\s+")).allMatch(UpperCase.of(known(version))::contains);
    }

    /** Returns the checksums that are known of a version; an empty text if there are none. */
    private static String known(FileVersion version) {
        ObjectDigests digests = version.object().digests();
        return Stream.of(digests.sha1().map("SHA1:"::concat), version.md5().map("MD5:"::concat),
                digests.sha256().map("SHA256:"::concat)).flatMap(Optional::stream).collect(Collectors.joining(" "));
    }

    void update(byte[] bytes, int offset, int length) {
        if (expected.containsKey(ADLER32)) {
            adler.update(bytes, offset, length);
        }
    }

    /** Call this after the last byte. Throws DIGEST_MISMATCH. */
    void verify() {
        expected.forEach((algorithm, value) -> {
            String actual = algorithm.equals(ADLER32) ? Long.toHexString(adler.getValue())
                    : HexFormat.of().formatHex(hasher.digest(ALGORITHMS.get(algorithm)));
            if (!value.matches("(?i)0*" + actual)) {  // clients differ in whether they pad an Adler-32
                throw DIGEST_MISMATCH.because("these bytes have the checksum " + algorithm + ":" + actual);
            }
        });
    }
}
