package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Failure;
import apidrive.http.auth.AuthHeaders;

/** Refuses requests whose headers ask for a feature that the node lacks. */
public final class Features {
    /** The header with which a client asks for encryption by the server, and with which the server confirms it. */
    public static final String ENCRYPTION = "x-amz-server-side-encryption";
    /** The files of an account or a group are always encrypted with AES-256. */
    public static final String AES256 = "AES256";

    private static final Pattern MISSING_HEADERS = Pattern.compile("x-amz-(grant-|website-|write-offset-"
            + "|object-lock-(?!mode$|retain-until-date$|legal-hold$)"
            + "|checksum-(?!algorithm|mode|type|crc32|crc64nvme|sha1|sha256))");
    private static final Pattern OTHER_ENCRYPTION =
            Pattern.compile("x-amz-(copy-source-)?server-side-encryption-(?!bucket-key-enabled)");

    private Features() {
    }

    /** Throws NotImplemented or MALFORMED. */
    public static void check(S3Request request) {
        checkEncryption(request);
        request.headers().keySet().forEach(name -> {
            if (MISSING_HEADERS.matcher(name).lookingAt()) {
                throw notImplemented("The header " + name);
            }
        });
        if (request.method().equals("PUT") && request.header("content-range").isPresent()) {  // RFC 9110 §14.5
            throw MALFORMED.because("a PUT replaces the whole object, so it cannot have a Content-Range");
        }
    }

    /** Throws NotImplemented for the algorithms of KMS, and MALFORMED for any other but {@link #AES256}. */
    public static void requireAes256(String algorithm) {
        if (algorithm.startsWith("aws:")) {
            throw notImplemented("Encryption with KMS");
        }
        if (!algorithm.equals(AES256)) {
            throw MALFORMED.because("the algorithm of the encryption must be " + AES256);
        }
    }

    public static S3Failure notImplemented(String feature) {
        return S3Error.NOT_IMPLEMENTED.because(feature + " is not implemented.");
    }

    private static void checkEncryption(S3Request request) {
        Optional<String> algorithm = request.header(ENCRYPTION).filter(name -> !name.isEmpty());
        algorithm.ifPresent(Features::requireAes256);
        if (algorithm.isPresent() && AuthHeaders.SAFE.contains(request.method())) {
            throw MALFORMED.because("only a write can have " + ENCRYPTION);
        }
        if (request.headers().keySet().stream().anyMatch(name -> OTHER_ENCRYPTION.matcher(name).lookingAt())) {
            throw algorithm.isPresent() ? MALFORMED.because("with " + AES256 + ", the server chooses the key")
                    : notImplemented("Encryption with the client's key or with KMS");
        }
    }
}
