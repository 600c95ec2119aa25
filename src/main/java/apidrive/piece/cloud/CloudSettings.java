package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.MALFORMED;

import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;

import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import com.google.common.base.CharMatcher;

/**
 * Checks the values that a user enters for a bucket or a WebDAV server. Methods throw MALFORMED, and never repeat a
 * value, because even a URL may contain a password.
 *
 * @param kind   S3 or WEBDAV
 * @param values returns the value with a name, such as {@code Url}
 */
public record CloudSettings(StoreKind kind, Function<String, Optional<String>> values) {
    private static final String DEFAULT_REGION = "us-east-1";  // servers without regions accept it
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,254}");
    private static final Pattern ACCESS_KEY = Pattern.compile("[!-~&&[^,/]]{1,256}");  // part of a header field
    private static final Pattern USER = Pattern.compile("[^:\\p{Cntrl}]{1,256}");  // RFC 7617 §2
    private static final Pattern SECRET = Pattern.compile("\\P{Cntrl}{1,2048}");
    private static final int MAX_URL_LENGTH = 2_000;

    public CloudSettings {
        if (kind != StoreKind.S3 && kind != StoreKind.WEBDAV) {
            throw MALFORMED.because("only stores of the kinds s3 and webdav have a URL and credentials");
        }
    }

    /** Returns the settings of a bucket with these values, which are checked when they are used. */
    public static CloudSettings ofBucket(Map<String, String> values) {
        return new CloudSettings(StoreKind.S3, name -> Optional.ofNullable(values.get(name)));
    }

    /** Returns the address of a new store. */
    public StoreAddress newAddress() {
        Map<String, String> settings = new HashMap<>();
        if (kind == StoreKind.S3) {
            settings.put(S3Client.URL, url(S3Client.URL));
            settings.put(S3Client.REGION, optional(S3Client.REGION, NAME).orElse(DEFAULT_REGION));
            optional(S3Client.BUCKET, NAME).ifPresent(bucket -> settings.put(S3Client.BUCKET, bucket));
        } else {
            settings.put(WebDavStore.URL, url(WebDavStore.URL));
        }
        return new StoreAddress(UUID.randomUUID(), kind, Map.copyOf(settings));
    }

    public Map<String, String> secrets() {
        return kind == StoreKind.S3
                ? Map.of(S3Client.ACCESS_KEY, required(S3Client.ACCESS_KEY, ACCESS_KEY),
                        S3Client.SECRET_KEY, required(S3Client.SECRET_KEY, SECRET))
                : Map.of(WebDavStore.USER, required(WebDavStore.USER, USER),
                        WebDavStore.PASSWORD, required(WebDavStore.PASSWORD, SECRET));
    }

    /** Returns the URL in ASCII, without a slash at its end. */
    private String url(String name) {
        return values.apply(name).filter(text -> text.length() <= MAX_URL_LENGTH)
                .flatMap(text -> CloudRequest.parseUrl(CharMatcher.is('/').trimTrailingFrom(text.strip())))
                .filter(url -> url.getRawQuery() == null && url.getRawFragment() == null).map(URI::toASCIIString)
                .orElseThrow(() -> MALFORMED.because(
                        name + " must be an http or https URL with a valid host, and no user, query or fragment"));
    }

    private String required(String name, Pattern rule) {
        return optional(name, rule).orElseThrow(() -> MALFORMED.because(name + " is missing"));
    }

    private Optional<String> optional(String name, Pattern rule) {
        Optional<String> value = values.apply(name).filter(text -> !text.isBlank());
        if (value.isPresent() && !rule.matcher(value.get()).matches()) {
            throw MALFORMED.because(name + " is too long, or contains a character that is not allowed");
        }
        return value;
    }
}
