package apidrive.legacy.dtfc;

import java.time.Duration;

/**
 * Runs an action after a delay, unless it is closed first. (The thread of {@code CompletableFuture.delayedExecutor}
 * would keep the classes of an undeployed web application in memory.)
 */
final class DelayedAction implements AutoCloseable {
    private final Thread thread;

    DelayedAction(Duration delay, Runnable action) {
        thread = new Thread(() -> {
            try {
                Thread.sleep(delay.toMillis());
                action.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }, "apidrive-alarm");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
