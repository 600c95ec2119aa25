package apidrive.directory.protocols.s3;

import static apidrive.common.problem.Problem.INVALID_RETENTION;

import apidrive.directory.files.version.ObjectLock;

/**
 * The retention that a bucket gives to each new version, whichever protocol writes it. The constructor throws
 * INVALID_RETENTION unless {@code days} is positive.
 *
 * @param isInYears whether the client gave the period in years, and expects to read it so
 */
public record DefaultRetention(ObjectLock.Mode mode, long days, boolean isInYears) {
    public static final int DAYS_PER_YEAR = 365;

    public DefaultRetention {
        if (days < 1) {
            throw INVALID_RETENTION.because("a default retention lasts at least one day");
        }
    }
}
