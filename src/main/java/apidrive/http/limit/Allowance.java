package apidrive.http.limit;

import static apidrive.common.problem.Problem.RATE_LIMITED;

import java.time.Duration;

/**
 * The result of a rate limit check: how much a client may still store in the current period.
 *
 * @param granted   whether the requested chunks may be stored; refused chunks are not counted
 * @param limit     chunks per period
 * @param remaining chunks left in this period
 * @param period    length of the period
 * @param reset     time until the period ends
 */
public record Allowance(boolean granted, long limit, long remaining, Duration period, Duration reset) {
    /** Seconds until the period ends, at least 1: the value of Retry-After. */
    public long resetSeconds() {
        return Math.max(1, reset.plusMillis(999).toSeconds());
    }

    /** Throws RATE_LIMITED unless the request was granted. */
    public void require() {
        if (!granted) {
            throw RATE_LIMITED.because("this address may store " + limit + " chunks in " + period
                    + "; the next period begins in " + resetSeconds() + " s", Duration.ofSeconds(resetSeconds()));
        }
    }
}
