package apidrive.postgres.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.sql.DataSource;

import apidrive.common.job.SleepingJob;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SchemaVersion;

/**
 * Keeps a running node out of its database after a later build has migrated that too far. This happens where two
 * containers share a node's database, and are upgraded in turn. Thread-safe.
 */
public final class NodeSchemaJob implements SleepingJob {
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final DataSource runner;
    private final int build;
    private volatile Optional<String> refusal = Optional.empty();

    /** {@code build} is the version of the node's schema in this build. */
    public NodeSchemaJob(DataSource runner, int build) {
        this.runner = runner;
        this.build = build;
    }

    /** Returns the node's database. While its schema is too new, each use fails as in an outage, with the reason. */
    public Database database() {
        return Database.of(this::open);
    }

    @Override
    public String name() {
        return "schema";
    }

    @Override
    public String description() {
        return "Checks that this build still works with the tables of the node's database";
    }

    @Override
    public Duration step(Instant now) {
        refusal = new Database(runner).first(SchemaVersion.query(Schema.NODE), SchemaVersion::of)
                .flatMap(found -> found.refusalOf(build));
        return INTERVAL;
    }

    private Connection open() throws SQLException {
        Optional<String> reason = refusal;
        if (reason.isPresent()) {
            throw new SQLException(reason.get());
        }
        return runner.getConnection();
    }
}
