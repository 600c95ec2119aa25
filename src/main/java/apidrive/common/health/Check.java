package apidrive.common.health;

import java.time.Duration;

/**
 * What one check of the drive's health has found.
 *
 * @param age    the time since the facts were read; zero for facts that are read now
 * @param reason what was found, as a heading without a full stop: "The disk of node2:8080 is full"
 * @param advice the consequence and what to do, in whole sentences; empty if the result is OK
 */
public record Check(Result result, Duration age, String reason, String advice) {
    public static Check ok(String reason) {
        return new Check(Result.OK, Duration.ZERO, reason, "");
    }

    public static Check warning(String reason, String advice) {
        return new Check(Result.WARNING, Duration.ZERO, reason, advice);
    }

    public static Check unknown(String reason, String advice) {
        return new Check(Result.UNKNOWN, Duration.ZERO, reason, advice);
    }

    public static Check critical(String reason, String advice) {
        return new Check(Result.CRITICAL, Duration.ZERO, reason, advice);
    }

    /** Returns the same result for facts that were read {@code time} earlier. */
    public Check olderBy(Duration time) {
        return new Check(result, age.plus(time), reason, advice);
    }

    public boolean isOk() {
        return result == Result.OK;
    }
}
