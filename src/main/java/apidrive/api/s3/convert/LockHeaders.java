package apidrive.api.s3.convert;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Optional;
import java.util.stream.Stream;

import apidrive.api.s3.request.S3Request;
import apidrive.directory.files.version.ObjectLock;
import apidrive.http.Answer;

/** Converts between an {@link ObjectLock} and the headers and words of S3. An empty header counts as missing. */
public final class LockHeaders {
    private static final String MODE = "x-amz-object-lock-mode";
    private static final String RETAIN_UNTIL = "x-amz-object-lock-retain-until-date";
    private static final String LEGAL_HOLD = "x-amz-object-lock-legal-hold";

    private LockHeaders() {
    }

    /** Returns the lock that a write asks for. Throws MALFORMED. */
    public static ObjectLock read(S3Request request) {
        Optional<ObjectLock.Mode> mode = value(request, MODE).map(text -> parseMode(text)
                .orElseThrow(() -> MALFORMED.because(MODE + " must be GOVERNANCE or COMPLIANCE")));
        Optional<Instant> until = value(request, RETAIN_UNTIL).map(text -> parseTime(text)
                .orElseThrow(() -> MALFORMED.because(RETAIN_UNTIL + " must be a time like 2030-01-31T12:00:00Z")));
        if (mode.isPresent() != until.isPresent()) {
            throw MALFORMED.because("a request has both " + MODE + " and " + RETAIN_UNTIL + ", or neither");
        }
        return new ObjectLock(mode.map(chosen -> new ObjectLock.Retention(chosen, until.orElseThrow())),
                value(request, LEGAL_HOLD).map(text -> parseStatus(text)
                        .orElseThrow(() -> MALFORMED.because(LEGAL_HOLD + " must be ON or OFF"))));
    }

    /** Adds the lock of a version that was read. */
    public static void add(Answer answer, ObjectLock lock) {
        lock.retention().ifPresent(retention ->
                answer.with(MODE, retention.mode()).with(RETAIN_UNTIL, retention.until().toString()));
        lock.legalHold().ifPresent(isOn -> answer.with(LEGAL_HOLD, status(isOn)));
    }

    /** Whether a new bucket is to have object lock. Throws MALFORMED. */
    public static boolean enablesObjectLock(S3Request request) {
        return isTrue(request, "x-amz-bucket-object-lock-enabled");
    }

    /** Whether the request may override a retention in governance mode. Throws MALFORMED. */
    public static boolean bypassesGovernance(S3Request request) {
        return isTrue(request, "x-amz-bypass-governance-retention");
    }

    public static Optional<ObjectLock.Mode> parseMode(String text) {
        return Stream.of(ObjectLock.Mode.values()).filter(mode -> mode.name().equals(text)).findFirst();
    }

    public static Optional<Instant> parseTime(String text) {
        try {
            return Optional.of(OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /** Reads the {@link #status} of a legal hold. */
    public static Optional<Boolean> parseStatus(String text) {
        return Stream.of(true, false).filter(isOn -> status(isOn).equals(text)).findFirst();
    }

    public static String status(boolean hasLegalHold) {
        return hasLegalHold ? "ON" : "OFF";
    }

    private static boolean isTrue(S3Request request, String header) {
        String text = value(request, header).orElse("false");
        if (!text.matches("(?i)true|false")) {
            throw MALFORMED.because(header + " must be true or false");
        }
        return Boolean.parseBoolean(text);
    }

    private static Optional<String> value(S3Request request, String header) {
        return request.header(header).filter(text -> !text.isEmpty());
    }
}
