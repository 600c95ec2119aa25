package apidrive.directory.base.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Database;

/** How a node reaches the database of the directory, which may move. Thread-safe. */
public interface DirectorySource {
    /** What happens if the server fails. */
    enum Failover {
        /** Nothing that the nodes know of. */
        EXTERNAL,
        /** The nodes promote a standby within seconds. */
        POSSIBLE,
        /** The nodes would promote a standby, but most of the voters do not answer. */
        NO_MAJORITY
    }

    /**
     * Looks for the database, before the first check and after each that failed. Returns whether connections now lead
     * to another place. Throws {@link DirectoryRefusal} if it knows no place.
     *
     * @param last the result of the last check; empty before the first
     */
    boolean find(Optional<DirectoryState> last);

    /** Whether this node, which knows no drive, may start one in the empty database. */
    boolean mayCreate();

    /** Marks the directory as behind if this node or a peer has a dump of a later state. */
    void compareWithDumps(Database directory);

    /** Lends a connection for a request or a job. */
    Connection open() throws SQLException;

    /** Returns the queue for the connections from {@link #open}. Never waits. */
    ConnectionQueue queue();

    /** Lends a connection that no request can occupy, unless the directory {@link #isInNodeDatabase}. */
    Connection openForCheck() throws SQLException;

    /** Waits briefly until no connection is lent; returns whether that happened. */
    boolean awaitIdle();

    /** Never waits. */
    Failover failover();

    boolean isInNodeDatabase();

    /** Whether the database can be restored or fail over without this node. */
    boolean isRemote();

    /** Runs {@link apidrive.common.sql.Migrations#migrate} for the directory, and returns its result. */
    int migrate();
}
