package apidrive.postgres.failover;

import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

import apidrive.common.job.Threads;
import apidrive.postgres.failover.rules.Observation.Contact;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the primary's PostgreSQL twice a second whether it works, on a thread of its own. It works if its supervisor
 * has just run a query there, and its disk does not hang. So one connection shows the failure of the machine, of
 * PostgreSQL, of the disk and of the node. Thread-safe.
 */
final class PrimaryProbe implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PrimaryProbe.class);
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration UNPROVEN = Duration.ofSeconds(2);  // so that a primary is not good before it answers
    private static final String READ = """
            SELECT EXISTS (SELECT FROM pg_stat_activity
                            WHERE application_name = ? AND query_start > clock_timestamp() - interval '2 seconds'),
                   EXISTS (SELECT FROM pg_stat_activity WHERE wait_event_type = 'IO' AND wait_event LIKE 'WAL%'),
                   CASE WHEN NOT pg_is_in_recovery() THEN pg_current_wal_flush_lsn() - '0/0' END""";

    private record Answer(boolean isSupervised, boolean waitsForDisk, long position) {
    }

    private final Session session;
    private final String supervisor;
    private volatile long answeredNanos = System.nanoTime();
    private volatile long supervisedNanos = System.nanoTime() - UNPROVEN.toNanos();
    private volatile boolean isClosed;

    private PrimaryProbe(GroupRecord record) {
        DataSource source = record.primaryForStandbys(TIMEOUT);
        this.session = new Session(() -> source);
        this.supervisor = LocalPostgres.supervisorName(record.roster().primary().id());
    }

    static PrimaryProbe start(GroupRecord record) {
        PrimaryProbe probe = new PrimaryProbe(record);
        Threads.start("apidrive-primary-probe", probe::run);
        return probe;
    }

    Contact contact() {
        long now = System.nanoTime();
        return new Contact(Duration.ofNanos(now - answeredNanos), Duration.ofNanos(now - supervisedNanos));
    }

    @Override
    public void close() {
        isClosed = true;
        session.close();
    }

    private void run() {
        long position = -1;
        try (session) {
            do {
                try {
                    Answer answer = session.one(READ,
                            row -> new Answer(row.getBoolean(1), row.getBoolean(2), row.getLong(3)), supervisor);
                    answeredNanos = System.nanoTime();
                    if (answer.isSupervised() && !(answer.waitsForDisk() && answer.position() == position)) {
                        supervisedNanos = answeredNanos;
                    }
                    position = answer.position();
                } catch (SQLException e) {
                    LOG.debug("the primary does not answer cause={}", e.getMessage());
                }
            } while (!isClosed && Threads.sleep(INTERVAL) && !isClosed);
        }
    }
}
