package apidrive.directory.base.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.job.Background;
import apidrive.common.problem.Problem;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.UnconfirmedReads.Server;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each test has a thread of its own, so the tracking ends with it. */
class UnconfirmedReadsTest {
    private final TestDatabase database = TestDatabase.empty();
    private final Database tracked = Database.of(this::open).withListener(UnconfirmedReads::recordEnd);
    private final Server old = new Server(Instant.EPOCH);
    private final Server next = new Server(UnconfirmedReads.write(new Database(database.runner())));
    private Server primary = old;

    @AfterEach
    void drop() {
        database.close();
    }

    @Test
    void a_write_confirms_the_reads_from_its_server() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        primary = next;
        read();

        reads.confirm();
    }

    @Test
    void a_write_on_the_next_server_confirms_no_earlier_read() {
        database.execute("CREATE TABLE note (); GRANT ALL ON note TO PUBLIC");
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        read();
        primary = next;
        old.endedReads().confirm(next.started());
        tracked.update("INSERT INTO note DEFAULT VALUES");

        assertThatThrownBy(reads::confirm).matches(Problem.OUTCOME_UNKNOWN::matches);
    }

    @Test
    void reads_that_were_confirmed_before_a_failover_hold() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        read();
        old.endedReads().confirm(old.started());
        primary = next;

        reads.confirm();
    }

    @Test
    void a_transaction_that_still_runs_is_not_confirmed() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        read();
        tracked.run(_ -> old.endedReads().confirm(old.started()));
        primary = next;

        assertThatThrownBy(reads::confirm).matches(Problem.DIRECTORY_UNAVAILABLE::matches);
    }

    @Test
    void what_another_thread_reads_for_a_request_must_be_confirmed_too() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        Background.run(() -> {
            try (UnconfirmedReads.Others others = UnconfirmedReads.forOthers()) {
                tracked.run(_ -> others.add(reads));
            }
        }).join();
        primary = next;

        assertThatThrownBy(reads::confirm).matches(Problem.DIRECTORY_UNAVAILABLE::matches);
    }

    private void read() {
        tracked.first("SELECT", _ -> true);
    }

    private Connection open() throws SQLException {
        UnconfirmedReads.recordStart(Optional.of(primary));
        return database.runner().getConnection();
    }
}
