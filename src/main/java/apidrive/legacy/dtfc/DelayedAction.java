package apidrive.legacy.dtfc;

import java.time.Duration;

import apidrive.common.job.Threads;

/**
 * Runs an action after a delay, unless it is closed first. (The thread of {@code CompletableFuture.delayedExecutor}
 * would keep the classes of an undeployed web application in memory.)
 */
final class DelayedAction implements AutoCloseable {
    private final Thread thread;

    DelayedAction(Duration delay, Runnable action) {
        thread = Threads.start("apidrive-alarm", () -> {
            if (Threads.sleep(delay)) {
                action.run();
            }
        });
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
