package apidrive.api.s3.request;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.api.s3.format.S3Error;
import apidrive.api.s3.format.S3Failure;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Digest;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.people.credential.AccessKeys;
import com.google.common.base.Strings;
import jakarta.servlet.http.HttpServletRequest;

/** Authenticates S3 requests by their signature and its time, without reading a body. Thread-safe. */
public final class Signatures {
    private static final String S3 = "s3";
    private static final String STS = "sts";
    private static final Duration MAX_SKEW = Duration.ofMinutes(15);  // as at AWS
    private static final Duration MAX_LIFETIME = Duration.ofDays(7);  // as at AWS, for version 4
    private static final Pattern V4 = Pattern.compile(SignatureV4.ALGORITHM
            + " +Credential=([^, ]+), *SignedHeaders=([^, ]+), *Signature=(\\w+)");
    private static final Pattern V2 = Pattern.compile("AWS ([^: ]+):(\\S+)");
    /** A request with one of these parameters or fields is not anonymous, even if the others are missing. */
    private static final Pattern OF_SIGNATURE =
            Pattern.compile("(?i)x-amz-credential|awsaccesskeyid|(x-amz-)?signature");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** The key that signed a request. {@code chunks} checks signed chunks, which only version 4 has. */
    public record Signer(AccessKeys.Key key, Optional<SignatureV4> chunks) {
    }

    private final BiFunction<String, Optional<String>, Optional<AccessKeys.Key>> keys;
    private final InstantSource clock;

    /** {@code keys} finds an access key by its id and any session token. */
    public Signatures(BiFunction<String, Optional<String>, Optional<AccessKeys.Key>> keys, InstantSource clock) {
        this.keys = keys;
        this.clock = clock;
    }

    /** Returns empty for an anonymous request. */
    public Optional<Signer> check(RequestHead head) {
        boolean isSigned = head.header("authorization").isPresent()
                || head.parameters().keySet().stream().anyMatch(OF_SIGNATURE.asMatchPredicate());
        return isSigned ? Optional.of(inEitherCase(head, this::checkExactly)) : Optional.empty();
    }

    /** Whether a request is signed for STS. That signature is in a header, and always covers the body. */
    public static boolean isForSts(HttpServletRequest request) {
        return String.valueOf(request.getHeader("Authorization")).contains("/" + STS + "/aws4_request");
    }

    /** Returns the key that has signed a request {@linkplain #isForSts for STS}. */
    public AccessKeys.Key checkForSts(RequestHead head, byte[] body) {
        return inEitherCase(head, sent -> checkHeaderV4(sent, STS, Digest.of(body).toString())).key();
    }

    /** Returns the key that a presigned URL names, without checking its signature. This authenticates nothing. */
    public Optional<Identity> namedInUrl(RequestHead head) {
        return Optional.ofNullable(head.parameters().get("X-Amz-Credential")).map(text -> text.split("/", 2)[0])
                .or(() -> Optional.ofNullable(head.parameters().get("AWSAccessKeyId")))
                .flatMap(id -> keys.apply(id, head.sessionToken())).map(AccessKeys.Key::identity);
    }

    /** The error for an access key that does not work. */
    public static S3Failure unknownKey() {
        return S3Error.INVALID_ACCESS_KEY_ID.because(
                "The access key is unknown, has ended, or was encrypted with another master key.");
    }

    private static Signer inEitherCase(RequestHead head, Function<RequestHead, Signer> check) {
        try {
            return check.apply(head);
        } catch (S3Failure asReceived) {
            try {
                return check.apply(head.withOtherCaseOfCharset().orElseThrow(() -> asReceived));
            } catch (S3Failure _) {
                throw asReceived;
            }
        }
    }

    private Signer checkExactly(RequestHead head) {
        if (head.parameters().containsKey("X-Amz-Credential")) {
            return checkQueryV4(head);
        }
        if (head.parameters().containsKey("AWSAccessKeyId")) {
            return checkQueryV2(head);
        }
        String header = head.header("authorization").filter(text -> text.startsWith("AWS"))
                .orElseThrow(Signatures::unsigned);
        return header.startsWith("AWS4")
                ? checkHeaderV4(head, S3, required(head.headers(), SignatureV4.PAYLOAD_HEADER))
                : checkHeaderV2(head, parse(V2, header));
    }

    /** Checks the signature of a form's policy; returns empty if it has neither. Names of fields are in lower case. */
    public Optional<AccessKeys.Key> checkForm(Map<String, String> fields) {
        if (!fields.containsKey("policy") && fields.keySet().stream().noneMatch(OF_SIGNATURE.asMatchPredicate())) {
            return Optional.empty();
        }
        Optional<String> token = Optional.ofNullable(Strings.emptyToNull(fields.get(RequestHead.SESSION_TOKEN)));
        if (fields.containsKey("x-amz-credential")) {
            SignatureV4 signature = new SignatureV4(fields.get("x-amz-credential"), required(fields, "x-amz-date"), S3,
                    id -> key(id, token));
            signature.checkText(required(fields, "policy"), required(fields, "x-amz-signature"));
            return Optional.of(signature.key());
        }
        AccessKeys.Key key =
                key(Optional.ofNullable(fields.get("awsaccesskeyid")).orElseThrow(Signatures::unsigned), token);
        SignatureV2.checkText(key, required(fields, "policy"), required(fields, "signature"));
        return Optional.of(key);
    }

    private Signer checkHeaderV4(RequestHead head, String service, String payload) {
        Matcher header = parse(V4, required(head.headers(), "authorization"));
        SignatureV4 signature = new SignatureV4(header.group(1), TIME.format(requireRecentTime(head)), service,
                id -> key(id, head.sessionToken()));
        signature.checkRequest(head, header.group(2), payload, header.group(3));
        return new Signer(signature.key(), Optional.of(signature));
    }

    private Signer checkQueryV4(RequestHead head) {
        Map<String, String> query = head.parameters();
        Instant start = time(required(query, "X-Amz-Date"));
        if (start.isAfter(clock.instant().plus(MAX_SKEW))) {
            throw FORBIDDEN.because("Request is not valid yet");
        }
        requireUnexpired(start, start.plusSeconds(seconds(required(query, "X-Amz-Expires"))));
        String signed = required(query, "X-Amz-SignedHeaders");
        String payload = head.header(SignatureV4.PAYLOAD_HEADER)
                .filter(_ -> signed.contains(SignatureV4.PAYLOAD_HEADER))
                .orElse(query.getOrDefault("X-Amz-Content-Sha256", SignatureV4.UNSIGNED_PAYLOAD));
        SignatureV4 signature = new SignatureV4(query.get("X-Amz-Credential"), TIME.format(start), S3,
                id -> key(id, head.sessionToken()));
        signature.checkRequest(head, signed, payload, required(query, "X-Amz-Signature"));
        return new Signer(signature.key(), Optional.of(signature));
    }

    private Signer checkHeaderV2(RequestHead head, Matcher header) {
        requireRecentTime(head);
        AccessKeys.Key key = key(header.group(1), head.sessionToken());
        String date = head.allHeaders().containsKey("x-amz-date") ? "" : head.headers().get("date");
        SignatureV2.checkRequest(key, head, date, header.group(2));
        return new Signer(key, Optional.empty());
    }

    private Signer checkQueryV2(RequestHead head) {
        String expires = required(head.parameters(), "Expires");
        requireUnexpired(clock.instant().plus(MAX_SKEW), Instant.ofEpochSecond(seconds(expires)));
        AccessKeys.Key key = key(head.parameters().get("AWSAccessKeyId"), head.sessionToken());
        SignatureV2.checkRequest(key, head, expires, required(head.parameters(), "Signature"));
        return new Signer(key, Optional.empty());
    }

    private AccessKeys.Key key(String id, Optional<String> token) {
        return keys.apply(id, token).orElseThrow(Signatures::unknownKey);
    }

    /** Returns the time of a request that is signed in its headers; throws if it is far from now. */
    private Instant requireRecentTime(RequestHead head) {
        Instant time = time(head.allHeaders().getOrDefault("x-amz-date", head.header("date").orElse("")));
        if (Duration.between(time, clock.instant()).abs().compareTo(MAX_SKEW) > 0) {
            throw S3Error.REQUEST_TIME_TOO_SKEWED.because("The time of the request is more than "
                    + MAX_SKEW.toMinutes() + " minutes from the server's, " + TIME.format(clock.instant()) + ".");
        }
        return time;
    }

    private void requireUnexpired(Instant start, Instant end) {
        if (!clock.instant().isBefore(end)) {
            throw FORBIDDEN.because("Request has expired");
        }
        if (end.isAfter(start.plus(MAX_LIFETIME))) {
            throw FORBIDDEN.because("a presigned URL is valid for at most " + MAX_LIFETIME.toDays() + " days");
        }
    }

    private static Instant time(String text) {
        try {
            return TIME.parse(text, Instant::from);
        } catch (DateTimeException _) {
            return RequestHead.date(text).filter(Instant.EPOCH::isBefore)
                    .orElseThrow(() -> FORBIDDEN.because("the request needs a valid Date or X-Amz-Date"));
        }
    }

    private static long seconds(String text) {
        if (!text.matches("\\d{1,12}")) {
            throw FORBIDDEN.because("the expiry must be a number of seconds");
        }
        return Long.parseLong(text);
    }

    private static Matcher parse(Pattern pattern, String header) {
        return Optional.of(pattern.matcher(header)).filter(Matcher::matches)
                .orElseThrow(() -> MALFORMED.because("the Authorization header is malformed"));
    }

    private static String required(Map<String, String> values, String name) {
        return Optional.ofNullable(values.get(name)).orElseThrow(() -> MALFORMED.because(name + " is missing"));
    }

    private static ProblemException unsigned() {
        return FORBIDDEN.because("sign the request with an access key from your account page");
    }
}
