package apidrive.postgres.raft;

import java.time.Duration;

import apidrive.common.job.Threads;
import com.google.common.util.concurrent.Uninterruptibles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that reads from the leader while no heartbeats arrive, and restarts a terminated Raft node. */
final class Poller implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Poller.class);
    private static final Duration TICK = Duration.ofMillis(50);
    private static final Duration READER_INTERVAL = Duration.ofSeconds(1);
    private static final Duration VOTER_INTERVAL = Duration.ofMillis(1_250);  // a heartbeat is late by then
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(5);

    private final LocalVoter local;
    private final KnownState known;
    private final LeaderCalls leader;
    private final Thread thread;
    private volatile boolean isClosed;

    Poller(LocalVoter local, KnownState known, LeaderCalls leader) {
        this.local = local;
        this.known = known;
        this.leader = leader;
        this.thread = Threads.start("apidrive-raft-poller", this::run);
    }

    @Override
    public void close() {
        isClosed = true;
        thread.interrupt();
        Uninterruptibles.joinUninterruptibly(thread, SealedCalls.TIMEOUT);
    }

    private void run() {
        do {
            try {
                local.restartIfTerminated();
                if (isDue()) {
                    leader.run(Revision.NONE);
                }
            } catch (RuntimeException e) {
                LOG.warn("reading from the Raft leader failed", e);
                Threads.sleep(PAUSE_AFTER_FAILURE);
            }
        } while (!isClosed && Threads.sleep(TICK));
    }

    private boolean isDue() {
        long heartbeat = local.majorityTime();
        Duration interval = heartbeat > 0 ? VOTER_INTERVAL : READER_INTERVAL;
        return known.current().isEmpty() || local.isStopped()
                || known.sinceMajority(heartbeat).compareTo(interval) >= 0;
    }
}
