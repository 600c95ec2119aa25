package apidrive.directory.connection;

import java.util.Optional;
import java.util.function.IntSupplier;
import javax.sql.DataSource;

/**
 * How a node reaches the database of the directory.
 *
 * @param pool      the connections for requests and jobs
 * @param heartbeat a connection that no request can occupy; empty if the directory is in the node's own database
 * @param isRemote  whether the database is not this node's to start, back up and restore
 * @param migration runs {@link apidrive.common.sql.Schema#migrate} for the directory, and returns its result
 */
public record DirectorySource(DataSource pool, Optional<DataSource> heartbeat, boolean isRemote,
        IntSupplier migration) {
}
