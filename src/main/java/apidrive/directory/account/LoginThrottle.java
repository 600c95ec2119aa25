package apidrive.directory.account;

import static apidrive.common.problem.Problem.LOCKED_OUT;

import java.lang.ref.Reference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.Bulkhead;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.directory.secret.Secret;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Limits how fast clients can guess passwords. It counts failures in the database, so all WARs on it agree, and
 * refuses further attempts for 15 minutes if there were too many failures within 15 minutes. Thread-safe.
 */
public final class LoginThrottle {
    private static final int PER_ADDRESS_AND_TARGET = 5;
    private static final int PER_ADDRESS = 50;  // an attacker tries one password with many accounts
    private static final int PER_TARGET = 100;  // an attacker has many addresses
    private static final Duration LOCKOUT = Duration.ofMinutes(15);
    private static final String TOO_MANY = "there were too many attempts";
    private static final String LOCKED = """
            SELECT failed_at FROM directory.sign_in_failure WHERE counter = ? AND failures >= ? AND failed_at > ?""";
    private static final String COUNT = """
            INSERT INTO directory.sign_in_failure AS known (counter, failures, failed_at) VALUES (?, 1, ?)
                ON CONFLICT (counter) DO UPDATE
               SET failures = CASE WHEN known.failed_at > ? THEN known.failures + 1 ELSE 1 END,
                   failed_at = CASE WHEN known.failed_at > ? AND known.failures + 1 < ? THEN known.failed_at
                                    ELSE excluded.failed_at END""";
    /** Also lowers the target's counter, or two addresses that know the password could lock its owner out. */
    private static final String RESET = """
            WITH own AS (DELETE FROM directory.sign_in_failure WHERE counter = ? RETURNING failures, failed_at)
            UPDATE directory.sign_in_failure AS target SET failures = GREATEST(0, target.failures - own.failures)
              FROM own WHERE counter = ? AND own.failed_at > ?""";
    private static final String DELETE_OLD = "DELETE FROM directory.sign_in_failure WHERE failed_at <= ?";

    private record Counter(String name, int limit) {
        /** Names are hashed, because people sometimes type their password into the user name field. */
        byte[] key() {
            return Secret.sha256(name);
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final LoadingCache<String, Bulkhead> addresses = Caffeine.newBuilder().weakValues()
            .executor(Runnable::run).build(address -> new Bulkhead(1, "too many sign-ins come from your address"));

    public LoginThrottle(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /**
     * Runs {@code check}, and counts a failure if its result is empty. Attempts from one address run one after
     * another, so concurrent requests get no additional guesses. Throws LOCKED_OUT and BUSY.
     *
     * @param target what the password protects, such as {@code account ada}
     */
    public <T> Optional<T> attempt(String target, String client, Supplier<Optional<T>> check) {
        return attempt(target, client, () -> false, check);
    }

    /**
     * Like {@link #attempt(String, String, Supplier)}, but counts the failures of the target's known addresses apart
     * from all others. So strangers with many addresses cannot lock the owner out of the usual places.
     */
    <T> Optional<T> attempt(String target, String client, BooleanSupplier isKnownAddress,
            Supplier<Optional<T>> check) {
        Counter both = new Counter(client + " " + target, PER_ADDRESS_AND_TARGET);
        Counter ofAddress = new Counter(client, PER_ADDRESS);
        return runSerially(client, () -> {
            requireBelowLimit(both, TOO_MANY);
            requireBelowLimit(ofAddress, TOO_MANY);
            Counter ofTarget = new Counter(isKnownAddress.getAsBoolean() ? "known to " + target : target, PER_TARGET);
            requireBelowLimit(ofTarget, TOO_MANY);
            Optional<T> result = check.get();
            if (result.isPresent()) {
                database.update(RESET, both.key(), ofTarget.key(), clock.instant().minus(LOCKOUT));
            } else {
                List.of(both, ofAddress, ofTarget).forEach(this::add);
            }
            return result;
        });
    }

    /** Counts an event, such as a wrong token, against an address. Throws LOCKED_OUT after five of them, and BUSY. */
    public void count(String event, String client) {
        count(event, client, TOO_MANY);
    }

    /** Counts an attempt to register an account, like {@link #count(String, String)}. */
    public void countRegistration(String client) {
        count("registration", client, "at most " + PER_ADDRESS_AND_TARGET + " registrations in "
                + LOCKOUT.toMinutes() + " minutes are allowed from one address");
    }

    /** Deletes expired counters. */
    public void deleteOld(Instant now) {
        database.update(DELETE_OLD, now.minus(LOCKOUT));
    }

    private void count(String event, String client, String refusal) {
        Counter counter = new Counter(client + " " + event, PER_ADDRESS_AND_TARGET);
        runSerially(client, () -> {
            requireBelowLimit(counter, refusal);
            add(counter);
            return counter;
        });
    }

    /** Each address has a queue of its own, so it waits for no other address. */
    private <T> T runSerially(String client, Supplier<T> work) {
        Bulkhead queue = addresses.get(client);
        try {
            return queue.run(work);
        } finally {
            Reference.reachabilityFence(queue);  // the cache forgets a queue that no thread refers to
        }
    }

    private void add(Counter counter) {
        Instant now = clock.instant();
        database.update(COUNT, counter.key(), now, now.minus(LOCKOUT), now.minus(LOCKOUT), counter.limit());
    }

    private void requireBelowLimit(Counter counter, String refusal) {
        Instant now = clock.instant();
        Optional<Instant> failedAt = database.first(LOCKED, row -> Instants.instant(row, 1), counter.key(),
                counter.limit(), now.minus(LOCKOUT));
        if (failedAt.isPresent()) {
            Duration left = Duration.between(now, failedAt.get().plus(LOCKOUT));
            throw LOCKED_OUT.because(refusal + "; try again in " + (left.toMinutes() + 1) + " min",
                    left.plusSeconds(1));
        }
    }
}
