package apidrive.directory.base.secret;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import apidrive.common.gate.Admission;
import apidrive.directory.RowsOnly;
import com.google.common.util.concurrent.Uninterruptibles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PasswordThrottleTest extends RowsOnly {
    private static final String OFFICE = "192.0.2.1/32";
    private static final String RIGHT = "right";
    private static final String GUESSER = "192.0.2.66/32";

    private final List<Long> pauses = new CopyOnWriteArrayList<>();
    private final List<String> checked = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile CountDownLatch endOfPauses = new CountDownLatch(0);
    private volatile Instant now = Instant.parse("2026-01-01T12:00:00Z");
    private final PasswordThrottle throttle = new PasswordThrottle(runner, () -> now, pause -> {
        pauses.add(pause.toMillis());
        Uninterruptibles.awaitUninterruptibly(endOfPauses);
        now = now.plus(pause);
        return true;
    });

    @AfterEach
    void endTries() throws InterruptedException {
        endOfPauses.countDown();
        for (Thread thread : threads) {
            thread.join();
        }
        runner.update("DELETE FROM directory.sign_in_failure");
    }

    @Test
    void pauses_double_up_to_ten_seconds_whatever_the_address() {
        IntStream.range(0, 11).forEach(number -> attempt("ada", "198.51.100." + number, false));

        assertThat(pauses).containsExactly(1_000L, 2_000L, 4_000L, 8_000L, 10_000L, 10_000L);
    }

    @Test
    void a_right_password_cancels_only_the_wrong_ones_of_its_address() {
        guessFiveTimes("link", OFFICE);
        attempt("link", OFFICE, true);
        guessFiveTimes("link", GUESSER);
        attempt("link", OFFICE, true);

        attempt("link", GUESSER, false);
        attempt("link", GUESSER, false);

        assertThat(pauses).containsExactly(1_000L, 1_000L, 0L, 2_000L);
    }

    @Test
    void wrong_passwords_are_forgotten_and_a_wrong_clock_lengthens_no_pause() {
        guessFiveTimes("ada", GUESSER);
        now = now.plus(PasswordThrottle.MEMORY);
        guessFiveTimes("ada", GUESSER);
        now = now.minus(Duration.ofDays(1));

        attempt("ada", OFFICE, true);

        assertThat(pauses).containsExactly(1_000L);
    }

    @Test
    void concurrent_right_passwords_neither_pause_nor_fail() throws InterruptedException {
        IntStream.range(0, 40).forEach(_ -> start("link", OFFICE, true));
        endTries();

        assertThat(checked).hasSize(40);
        assertThat(pauses).isEmpty();
    }

    @Test
    void concurrent_guesses_gain_nothing_and_addresses_take_turns() throws InterruptedException {
        endOfPauses = new CountDownLatch(1);
        IntStream.range(0, 40).forEach(_ -> start("ada", GUESSER, false));
        awaitWaiting(35);
        assertThat(checked).hasSize(5);
        checked.clear();

        start("ada", OFFICE, true);
        awaitWaiting(36);
        endTries();

        assertThat(checked).startsWith(GUESSER, OFFICE, GUESSER, GUESSER);
    }

    @Test
    void after_five_typos_a_whole_office_gets_in_with_one_pause() throws InterruptedException {
        endOfPauses = new CountDownLatch(1);
        guessFiveTimes("link", OFFICE);
        IntStream.range(0, 40).forEach(_ -> start("link", OFFICE, true));
        awaitWaiting(40);

        endTries();

        assertThat(checked).hasSize(45);
        assertThat(pauses).filteredOn(pause -> pause > 0).containsExactly(1_000L);
    }

    @Test
    void a_program_with_an_old_password_delays_its_office_by_one_try() throws InterruptedException {
        endOfPauses = new CountDownLatch(1);
        guessFiveTimes("link", OFFICE);
        IntStream.range(0, 16).forEach(_ -> start("link", OFFICE, "old"));
        awaitWaiting(16);
        start("link", OFFICE, true);
        awaitWaiting(17);

        endTries();

        assertThat(checked).hasSize(7);
        assertThat(pauses).containsExactly(1_000L, 2_000L);
    }

    private boolean attempt(String target, String client, boolean isRight) {
        return attempt(target, client, isRight ? RIGHT : Secret.random());
    }

    private boolean attempt(String target, String client, String password) {
        return throttle.attempt(target, password, client, Admission.NONE, () -> {
            checked.add(client);
            return Optional.of(password).filter(RIGHT::equals);
        }).isPresent();
    }

    private void guessFiveTimes(String target, String client) {
        IntStream.range(0, 5).forEach(_ -> attempt(target, client, false));
    }

    private void start(String target, String client, boolean isRight) {
        start(target, client, isRight ? RIGHT : Secret.random());
    }

    private void start(String target, String client, String password) {
        Thread thread = new Thread(new FutureTask<>(() -> attempt(target, client, password)));
        threads.add(thread);
        thread.start();
    }

    /** Returns when this many tries wait for their turn or pause, and all others have ended. */
    private void awaitWaiting(int count) {
        await().untilAsserted(() -> assertThat(threads).filteredOn(Thread::isAlive).hasSize(count).allSatisfy(thread ->
                assertThat(thread.getStackTrace()).extracting(StackTraceElement::getMethodName)
                        .contains("awaitTurnAndPause")));
    }
}
