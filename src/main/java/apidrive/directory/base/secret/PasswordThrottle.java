package apidrive.directory.base.secret;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.LOCKED_OUT;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import apidrive.common.batch.FairQueue;
import apidrive.common.gate.Admission;
import apidrive.common.gate.RequestClass;
import apidrive.common.job.Threads;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Slows the guessing of passwords. After five wrong passwords for a target, the next try waits for a second, and after
 * each further one twice as long, up to ten seconds. Addresses take turns, and a right password cancels the wrong ones
 * of its address. Tries that have the same wrong password at the same time count as one, so a program with an old
 * password does not fill the queue of its office.
 *
 * <p>The counts are in the directory, and the waiting tries in this object, so a node needs exactly one. Each node
 * can check one password after a pause. Thread-safe.
 */
public final class PasswordThrottle {
    /** How long the wrong passwords of an address count after the last of them. */
    public static final Duration MEMORY = Duration.ofMinutes(15);

    private static final int FREE_FAILURES = 5;
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    private static final String SUM = """
            SELECT sum(failures), max(failed_at) FROM directory.sign_in_failure
             WHERE counter = ? AND failed_at > ? HAVING sum(failures) >= ?""";
    private static final String COUNT = """
            INSERT INTO directory.sign_in_failure AS known (counter, client, failures, failed_at) VALUES (?, ?, 1, ?)
                ON CONFLICT (counter, client) DO UPDATE
               SET failures = CASE WHEN known.failed_at > ? THEN known.failures + 1 ELSE 1 END,
                   failed_at = excluded.failed_at""";
    private static final String CANCEL = "DELETE FROM directory.sign_in_failure WHERE counter = ? AND client = ?";

    /** Lets time pass. */
    interface Sleeper {
        /** Returns false if the thread was interrupted. */
        boolean sleep(Duration time);
    }

    /** {@code failures} counts how often this password was wrong; it was {@code failuresBefore} when the try began. */
    private record Try(String target, String client, AtomicLong failures, long failuresBefore) {
        boolean isKnownWrong() {
            return failures.get() > failuresBefore;
        }

        /** Targets are hashed, because people sometimes type their password into the field for the name. */
        byte[] counter() {
            return Secret.sha256(target);
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final Sleeper sleeper;
    /** By target. All three caches forget a value that no thread refers to. */
    private final LoadingCache<String, Lock> checks =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build(_ -> new ReentrantLock(true));
    private final LoadingCache<String, FairQueue> turns = Caffeine.newBuilder().weakValues().executor(Runnable::run)
            .build(_ -> new FairQueue(1, FairQueue.UNLIMITED));
    /** By a hash of the target and the password. */
    private final LoadingCache<String, AtomicLong> failuresOfGuesses =
            Caffeine.newBuilder().weakValues().executor(Runnable::run).build(_ -> new AtomicLong());

    public PasswordThrottle(Database database, InstantSource clock) {
        this(database, clock, Threads::sleep);
    }

    PasswordThrottle(Database database, InstantSource clock, Sleeper sleeper) {
        this.database = database;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /**
     * Runs {@code check} when it is its turn, and counts a wrong password if its result is empty. Throws LOCKED_OUT if
     * its turn has not come after a minute, and BUSY.
     *
     * @param target  what the password protects, such as {@code account ada}
     * @param guess   what {@code check} tries: the password, or any text that only equal tries have
     * @param client  the address of the client
     * @param request has no place in the gate while it waits, so that it holds up no other sign-in
     */
    public <T> Optional<T> attempt(String target, String guess, String client, Admission request,
            Supplier<Optional<T>> check) {
        AtomicLong failures = failuresOfGuesses.get(Secret.hash(target + "\0" + guess));
        Try attempt = new Try(target, client, failures, failures.get());
        return request.runAs(RequestClass.PASSWORD, () -> checkNowOrInTurn(attempt, request, check));
    }

    private <T> Optional<T> checkNowOrInTurn(Try attempt, Admission request, Supplier<Optional<T>> check) {
        Lock lock = checks.get(attempt.target());
        lock.lock();  // or concurrent guesses would all pass before the first of them is counted
        try {
            if (remainingPause(attempt).isEmpty()) {
                return checkAndCount(attempt, check);
            }
        } finally {
            lock.unlock();
        }
        FairQueue.Ticket turn = turns.get(attempt.target()).enter(attempt.client());
        try {
            request.awaitWithoutPlace(() -> awaitTurnAndPause(turn, attempt, request));
            return checkAndCount(attempt, check);
        } finally {
            turn.release();
        }
    }

    private void awaitTurnAndPause(FairQueue.Ticket turn, Try attempt, Admission request) {
        long start = System.nanoTime();
        boolean hasTurn = turn.awaitWhile(() ->
                !attempt.isKnownWrong() && !request.isAbandoned() && System.nanoTime() - start < MAX_WAIT.toNanos());
        if (attempt.isKnownWrong()) {
            return;
        }
        if (!hasTurn) {
            throw LOCKED_OUT.because("there were several wrong passwords, and other tries are waiting; try again in "
                    + MAX_PAUSE.toSeconds() + " seconds", MAX_PAUSE);
        }
        if (!sleeper.sleep(Duration.ofMillis(remainingPause(attempt).orElse(0L)))) {
            throw BUSY.because("the node is stopping", MAX_PAUSE);
        }
    }

    private <T> Optional<T> checkAndCount(Try attempt, Supplier<Optional<T>> check) {
        if (attempt.isKnownWrong()) {
            return Optional.empty();
        }
        Optional<T> result = check.get();
        if (result.isPresent()) {
            database.update(CANCEL, attempt.counter(), attempt.client());
        } else {
            Instant now = clock.instant();
            database.update(COUNT, attempt.counter(), attempt.client(), now, now.minus(MEMORY));
            attempt.failures().incrementAndGet();
        }
        return result;
    }

    /** Returns milliseconds, 0 if the pause is over; empty if the target has had too few wrong passwords for one. */
    private Optional<Long> remainingPause(Try attempt) {
        Instant now = clock.instant();
        return database.first(SUM, row -> {
            long pause = (long) Math.min(1_000 * Math.pow(2, row.getLong(1) - FREE_FAILURES), MAX_PAUSE.toMillis());
            long passed = Duration.between(Instants.instant(row, 2), now).toMillis();
            return Math.max(0, pause - Math.max(0, passed));  // the clock of another node may be ahead
        }, attempt.counter(), now.minus(MEMORY), FREE_FAILURES);
    }
}
