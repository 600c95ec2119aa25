package apidrive.api.s3.request;

import java.util.Map;

import apidrive.api.s3.format.S3Error;
import apidrive.directory.base.secret.Secret;

/** Compares signatures. */
final class SignatureMismatch {
    private SignatureMismatch() {
    }

    /**
     * Throws SignatureDoesNotMatch unless two signatures are equal; compares in constant time. The error document has
     * the {@code texts} that the node signed, and never the right signature.
     */
    static void check(String expected, String provided, Map<String, String> texts) {
        if (!Secret.areEqual(expected, provided)) {
            throw S3Error.SIGNATURE_DOES_NOT_MATCH.because("The signature does not match. Check the secret, and that "
                    + "no proxy changes the host, port or path.").withElements(texts);
        }
    }
}
