package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Map;
import java.util.Optional;

import apidrive.common.text.LowerCase;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.AccessKeys;

/**
 * An S3 request whose signature has been checked. A POST form becomes the PUT that has the same effect.
 *
 * @param signer   empty if the request has no signature
 * @param bucket   decoded; empty if the request names none
 * @param key      decoded; empty if the request names none
 * @param headers  by their names in lower case; each character of a value is one byte
 */
public record S3Request(Optional<AccessKeys.Key> signer, String method, String bucket, String key,
        Map<String, String> headers, Map<String, String> parameters, VerifiedBody body) {

    /** The client; empty if the request has no signature. */
    public Optional<Identity> identity() {
        return signer.map(AccessKeys.Key::identity);
    }

    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(LowerCase.of(name)));
    }

    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name));
    }

    /** Returns a parameter that is a number. Throws MALFORMED if it is negative or has more than ten digits. */
    public Optional<Integer> number(String name) {
        return parameter(name).map(text -> number(name, text));
    }

    /** Reads the value of a parameter or header. Throws MALFORMED if it is negative or has more than ten digits. */
    public static int number(String name, String text) {
        if (!text.matches("\\d{1,10}")) {
            throw MALFORMED.because(name + " must be a number that is not negative");
        }
        return (int) Math.min(Integer.MAX_VALUE, Long.parseLong(text));
    }
}
