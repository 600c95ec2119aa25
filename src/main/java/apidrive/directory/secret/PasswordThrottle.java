package apidrive.directory.secret;

import static apidrive.common.problem.Problem.BUSY;
import static apidrive.common.problem.Problem.LOCKED_OUT;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;

/**
 * Slows the guessing of passwords. After five wrong passwords for a target, the next try waits for a second, and after
 * each further one twice as long, up to ten seconds. Addresses take turns, and a right password cancels the wrong ones
 * of its address.
 *
 * <p>The counts are in the directory, and the waiting tries in this object, so a node needs exactly one. Each node
 * can check one password after a pause. Thread-safe.
 */
public final class PasswordThrottle {
    /** How long the wrong passwords of an address count after the last of them. */
    public static final Duration MEMORY = Duration.ofMinutes(15);
    /** The most tries that wait because of wrong passwords. Each holds the thread of its request. */
    public static final int MAX_WAITING = 12;

    private static final int MAX_WAITING_PER_ADDRESS = 4;
    private static final int MAX_WAITING_PER_ADDRESS_AND_TARGET = 3;
    private static final int FREE_FAILURES = 5;
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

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
        void sleep(long millis) throws InterruptedException;
    }

    private interface Work<T> {
        T run() throws InterruptedException;
    }

    private record Try(String target, String client) {
        /** Targets are hashed, because people sometimes type their password into the field for the name. */
        byte[] counter() {
            return Secret.sha256(target);
        }
    }

    private final Database database;
    private final InstantSource clock;
    private final Sleeper sleeper;
    private final List<Try> waiting = new ArrayList<>();
    private final LoadingCache<String, Lock> checks = fairLocks();
    private final LoadingCache<String, Lock> turns = fairLocks();
    private final LoadingCache<Try, Lock> turnsWithinAddress = fairLocks();

    public PasswordThrottle(Database database, InstantSource clock) {
        this(database, clock, Thread::sleep);
    }

    PasswordThrottle(Database database, InstantSource clock, Sleeper sleeper) {
        this.database = database;
        this.clock = clock;
        this.sleeper = sleeper;
    }

    /**
     * Runs {@code check} when it is its turn, and counts a wrong password if its result is empty. Throws LOCKED_OUT if
     * too many tries are waiting, and BUSY if the thread is interrupted.
     *
     * @param target what the password protects, such as {@code account ada}
     * @param client the address of the client
     */
    public <T> Optional<T> attempt(String target, String client, Supplier<Optional<T>> check) {
        Try attempt = new Try(target, client);
        // The lock keeps concurrent guesses from all passing before the first of them is counted.
        Optional<Optional<T>> atOnce = holding(checks.get(target), () ->
                remainingPause(attempt).isPresent() ? Optional.empty() : Optional.of(checkAndCount(attempt, check)));
        return atOnce.orElseGet(() -> checkInTurn(attempt, check));
    }

    /** Only the oldest try of each address queues for the target, so addresses take turns. */
    private <T> Optional<T> checkInTurn(Try attempt, Supplier<Optional<T>> check) {
        addWaiting(attempt);
        try {
            return holding(turnsWithinAddress.get(attempt), () -> holding(turns.get(attempt.target()), () -> {
                sleeper.sleep(remainingPause(attempt).orElse(0L));
                return checkAndCount(attempt, check);
            }));
        } finally {
            removeWaiting(attempt);
        }
    }

    private <T> Optional<T> checkAndCount(Try attempt, Supplier<Optional<T>> check) {
        Optional<T> result = check.get();
        if (result.isPresent()) {
            database.update(CANCEL, attempt.counter(), attempt.client());
        } else {
            Instant now = clock.instant();
            database.update(COUNT, attempt.counter(), attempt.client(), now, now.minus(MEMORY));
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

    private synchronized void addWaiting(Try attempt) {
        long ofAddress = waiting.stream().filter(other -> other.client().equals(attempt.client())).count();
        if (waiting.size() >= MAX_WAITING || ofAddress >= MAX_WAITING_PER_ADDRESS
                || Collections.frequency(waiting, attempt) >= MAX_WAITING_PER_ADDRESS_AND_TARGET) {
            throw LOCKED_OUT.because("there were several wrong passwords, and other tries are waiting; try again in "
                    + MAX_PAUSE.toSeconds() + " seconds", MAX_PAUSE);
        }
        waiting.add(attempt);
    }

    private synchronized void removeWaiting(Try attempt) {
        waiting.remove(attempt);
    }

    private static <T> T holding(Lock lock, Work<T> work) {
        try {
            lock.lockInterruptibly();
            try {
                return work.run();
            } finally {
                lock.unlock();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw BUSY.because("the server is stopping", MAX_PAUSE, e);
        }
    }

    /** The cache forgets a lock that no thread refers to. */
    private static <K> LoadingCache<K, Lock> fairLocks() {
        return Caffeine.newBuilder().weakValues().executor(Runnable::run).build(key -> new ReentrantLock(true));
    }
}
