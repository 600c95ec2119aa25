package apidrive.directory.connection;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.common.sql.Instants;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.connection.UnconfirmedReads.Server;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each test has a thread of its own, so the tracking ends with it. */
class UnconfirmedReadsTest {
    private final TestDatabase database = TestDatabase.empty();
    private final Database direct = new Database(database.runner());
    private final Database tracked = Database.of(this::open).withListener(UnconfirmedReads::recordEnd);
    private Server server = new Server(
            direct.first("SELECT pg_postmaster_start_time()", row -> Instants.instant(row, 1)).orElseThrow());
    private boolean hasStopped;

    @AfterEach
    void drop() {
        database.close();
    }

    @Test
    void a_read_needs_its_server_to_be_confirmed() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        read();
        hasStopped = true;

        assertThatThrownBy(reads::confirm).isInstanceOf(SqlFailure.class);
        hasStopped = false;
        reads.confirm();
    }

    @Test
    void a_write_on_the_next_server_confirms_no_read() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        Server next = server;
        server = new Server(Instant.EPOCH);
        read();
        server = next;
        read();

        assertThatThrownBy(reads::confirm).isInstanceOf(ProblemException.class);
    }

    @Test
    void a_planned_switch_confirms_the_reads_that_have_ended() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        read();
        server.confirmEndedReads(direct);
        hasStopped = true;

        reads.confirm();
    }

    @Test
    void a_planned_switch_confirms_no_transaction_that_still_runs() {
        UnconfirmedReads reads = UnconfirmedReads.track(tracked);
        read();
        tracked.run(connection -> server.confirmEndedReads(direct));
        hasStopped = true;

        assertThatThrownBy(reads::confirm).isInstanceOf(SqlFailure.class);
    }

    private void read() {
        tracked.first("SELECT", row -> true);
    }

    private Connection open() throws SQLException {
        if (hasStopped) {
            throw new SQLException("the server has stopped", "08001");
        }
        UnconfirmedReads.recordStart(Optional.of(server));
        return database.runner().getConnection();
    }
}
