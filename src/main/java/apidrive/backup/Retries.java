package apidrive.backup;

import java.time.Duration;

/** Paces the attempts of one request. Its time runs from the construction. */
public final class Retries {
    private final long start = System.nanoTime();
    private final Duration limit;
    private final Duration pause;

    public Retries(Duration limit, Duration pause) {
        this.limit = limit;
        this.pause = pause;
    }

    /** Waits before the next attempt; throws {@code failure} instead if the time is up. */
    public void pauseOrThrow(RuntimeException failure) throws InterruptedException {
        if (System.nanoTime() - start > limit.toNanos()) {
            throw failure;
        }
        Thread.sleep(pause);
    }
}
