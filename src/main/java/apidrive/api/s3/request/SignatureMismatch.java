package apidrive.api.s3.request;

import java.util.Map;
import java.util.TreeMap;

import apidrive.directory.secret.Secret;

/** A wrong signature, with the texts that the node signed. It never contains the right signature. */
public final class SignatureMismatch extends RuntimeException {
    private final transient Map<String, String> elements;

    private SignatureMismatch(Map<String, String> elements) {
        super("The signature does not match. Check the secret, and that no proxy changes the host, port or path.");
        this.elements = elements;
    }

    /** Compares in constant time. {@code elements} are added to the error document. */
    static void check(String expected, String provided, Map<String, String> elements) {
        if (!Secret.areEqual(expected, provided)) {
            throw new SignatureMismatch(elements);
        }
    }

    public Map<String, String> elements() {
        return new TreeMap<>(elements);
    }
}
