package apidrive.postgres.raft;

import java.time.Duration;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import apidrive.common.job.Threads;
import com.google.common.util.concurrent.Uninterruptibles;
import io.microraft.executor.RaftNodeExecutor;
import io.microraft.impl.task.HeartbeatTask;
import io.microraft.impl.task.LeaderElectionTimeoutTask;

/** The one thread of a Raft node. It also corrects two of MicroRaft's delays, which no setting reaches. */
final class RaftThread implements RaftNodeExecutor, AutoCloseable {
    private static final int MAX_BACKOFF = 10;  // times the election timeout
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);  // a write to a busy disk may be under way

    private final ScheduledThreadPoolExecutor executor;
    private volatile Thread thread;
    private boolean hasHeartbeat;
    private int elections;

    RaftThread() {
        executor = new ScheduledThreadPoolExecutor(1, task -> {
            thread = Threads.named("apidrive-raft").newThread(task);
            return thread;
        });
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    /** On the Raft thread the task runs at once, so a check and the change that depends on it are one step. */
    @Override
    public void execute(Runnable task) {
        if (Thread.currentThread() == thread) {
            task.run();
        } else {
            submit(task);
        }
    }

    @Override
    public void submit(Runnable task) {
        executor.execute(task);
    }

    /**
     * The first heartbeat comes at once, because a single voter elects itself only then. Each further election in a
     * row waits longer for its votes: with a fixed timeout, voters with slow disks would always answer too late.
     */
    @Override
    public void schedule(Runnable task, long delay, TimeUnit unit) {
        int factor = 1;
        if (task instanceof HeartbeatTask && !hasHeartbeat) {
            hasHeartbeat = true;
            factor = 0;
        } else if (task instanceof LeaderElectionTimeoutTask) {
            elections = Math.min(elections + 1, MAX_BACKOFF);
            factor = elections;
        }
        executor.schedule(task, delay * factor, unit);
    }

    /** Ends the row of elections. Called on the Raft thread. */
    void leaderElected() {
        elections = 0;
    }

    /** Runs the tasks that are due, and waits for the thread's end. Throws if the thread may still write. */
    @Override
    public void close() {
        if (!executor.isShutdown()) {
            executor.execute(executor::shutdown);  // in turn, because the tasks before it may submit further ones
        }
        Uninterruptibles.joinUninterruptibly(thread, STOP_TIMEOUT);  // a node that stops is often interrupted
        if (thread.isAlive()) {
            throw new IllegalStateException("the Raft thread does not stop; check the disk of the data folder");
        }
    }
}
