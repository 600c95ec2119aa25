package apidrive.api.admin.node;

import apidrive.common.sql.Database;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;

/** Shows the statistics of the node's database. */
@Path("/api/admin/database")
@Produces(Format.JSON_TYPE)
public final class DatabaseResource {
    private final DatabaseStatistics statistics;

    public DatabaseResource(Database database) {
        this.statistics = new DatabaseStatistics(database);
    }

    /** Returns the statistics. {@code Slowest} is null if pg_stat_statements is missing or not readable. */
    @GET
    public Document get() {
        return statistics.describe();
    }
}
