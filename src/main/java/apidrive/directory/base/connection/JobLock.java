package apidrive.directory.base.connection;

import static apidrive.common.problem.Problem.NOT_READY;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

import apidrive.common.job.Activity;
import apidrive.common.job.Job;
import apidrive.common.job.Progress;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.wire.NodeId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets one full node at a time run the jobs of the directory. The lock is a row with an end and a number. Its holder
 * renews it; when it ends, another node takes it and raises the number. A job commits only with the current number (a
 * fencing token: Kleppmann, "How to do distributed locking", 2016), so a node that was frozen changes nothing when it
 * wakes up. Thread-safe.
 */
public final class JobLock implements Job, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JobLock.class);
    private static final long NOT_HELD = -1;
    private static final Duration RENEWAL = Duration.ofSeconds(5);
    private static final Duration TERM = RENEWAL.multipliedBy(3);
    private static final Duration IDLE_TERM = Activity.SLEEP.plus(TERM);
    private static final Duration STANDBY_POLL = Duration.ofSeconds(1);
    /** A node that starts takes the lock of its earlier process at once. No term is as long as two minutes. */
    private static final String TAKE = """
            UPDATE directory.job_lock SET number = number + 1, node = ?, ends_at = now() + ? * interval '1 s'
             WHERE ends_at NOT BETWEEN now() AND now() + interval '2 min' OR ? AND node = ? RETURNING number""";
    private static final String RENEW =
            "UPDATE directory.job_lock SET ends_at = now() + ? * interval '1 s' WHERE number = ? AND node = ?";
    private static final String GIVE_UP =
            "UPDATE directory.job_lock SET ends_at = 'epoch' WHERE number = ? AND node = ?";
    private static final String HOLDER = "SELECT node FROM directory.job_lock WHERE ends_at > now()";
    private static final String HAS_WRITTEN = "SELECT pg_current_xact_id_if_assigned() IS NOT NULL";
    private static final String IS_HELD = "SELECT FROM directory.job_lock WHERE number = ? AND node = ? FOR KEY SHARE";

    private final DirectoryConnection directory;
    private final NodeId self;
    private final Activity activity;
    private final Set<String> guarded = ConcurrentHashMap.newKeySet();
    private volatile Optional<NodeId> otherHolder = Optional.empty();
    private volatile long number = NOT_HELD;
    private boolean isFirstAttempt = true;
    private volatile Duration term = TERM;  // of the last step

    public JobLock(DirectoryConnection directory, NodeId self, Activity activity) {
        this.directory = directory;
        this.self = self;
        this.activity = activity;
    }

    /** The database for jobs. A transaction that has written throws NOT_READY unless this node holds the lock. */
    public Database database() {
        return directory.database().withCheckBeforeCommit(this::requireHeld);
    }

    /**
     * Returns a job that runs {@code job} only while this node holds the lock, and sleeps while the node is idle. The
     * job uses {@link #database}.
     */
    public Job guard(Job job) {
        guarded.add(job.name());
        return new Guarded(job);
    }

    /** Whether the job with this name runs only under the lock. */
    public boolean guards(String name) {
        return guarded.contains(name);
    }

    /** Returns the node that held the lock when this node last asked; empty if none did, or the directory is away. */
    public Optional<NodeId> holder() {
        return isHeld() ? Optional.of(self) : otherHolder.filter(_ -> directory.isUp());
    }

    /** Whether this node held the lock when it last asked. */
    public boolean isHeld() {
        return number != NOT_HELD && directory.state() == DirectoryState.UP;
    }

    /**
     * Commits a write under the lock; throws if that fails. A job calls this between reading that bytes may go and
     * deleting them: what it read may be a commit that no standby has yet, and this write waits for the standby.
     * In a step of a {@link #guard guarded} job, it also throws if the primary has changed since that read.
     */
    public void confirm() {
        UnconfirmedReads.current().ifPresent(UnconfirmedReads::confirm);
        if (!renew()) {
            throw lost();
        }
    }

    @Override
    public String name() {
        return "directory-lock";
    }

    @Override
    public String description() {
        return "Decides which server runs the jobs of the directory; another one takes over within 20 seconds";
    }

    @Override
    public synchronized Duration step(Instant now) {
        if (directory.state() != DirectoryState.UP) {
            return STANDBY_POLL;
        }
        term = activity.isIdle() ? IDLE_TERM : TERM;
        if (number != NOT_HELD && renew()) {
            return RENEWAL;
        }
        number = NOT_HELD;
        Database database = directory.database();
        Optional<Long> next = database.first(TAKE, row -> row.getLong(1), self.uuid(), term.toSeconds(),
                isFirstAttempt, self.uuid());
        next.ifPresent(taken -> {
            LOG.info("this node runs the jobs of the directory lock={}", taken);
            number = taken;
        });
        isFirstAttempt = false;
        otherHolder = number != NOT_HELD ? Optional.empty()
                : database.first(HOLDER, row -> new NodeId(row.getObject(1, UUID.class)));
        return number == NOT_HELD ? STANDBY_POLL : RENEWAL;
    }

    @Override
    public boolean maySleep() {
        return term.equals(IDLE_TERM);
    }

    /** Gives the lock up, so that another node takes over at once. Call it after the jobs have stopped. */
    @Override
    public synchronized void close() {
        try {
            if (isHeld()) {
                directory.database().update(GIVE_UP, number, self.uuid());
            }
        } catch (RuntimeException e) {
            LOG.debug("the lock of the directory's jobs was not given up, and ends by itself", e);
        }
        number = NOT_HELD;
    }

    private boolean renew() {
        return directory.database().update(RENEW, term.toSeconds(), number, self.uuid()) == 1;
    }

    private void requireHeld(Connection connection) throws SQLException {
        if (Sql.first(connection, HAS_WRITTEN, row -> row.getBoolean(1)).orElseThrow()
                && !Sql.exists(connection, IS_HELD, number, self.uuid())) {
            throw lost();
        }
    }

    private static RuntimeException lost() {
        return NOT_READY.because("another server has taken over the jobs of the directory");
    }

    private final class Guarded implements Job {
        private final Job job;

        Guarded(Job job) {
            this.job = job;
        }

        @Override
        public String name() {
            return job.name();
        }

        @Override
        public String description() {
            return job.description();
        }

        @Override
        public Duration step(Instant now) {
            if (!isHeld()) {
                return STANDBY_POLL;
            }
            UnconfirmedReads reads = UnconfirmedReads.track(directory.database());
            try (reads) {
                return job.step(now);
            }
        }

        @Override
        public boolean maySleep() {
            return isHeld();
        }

        @Override
        public Optional<Progress> progress() {
            return isHeld() ? job.progress() : Optional.empty();
        }
    }
}
