package apidrive.app;

import apidrive.backup.keys.NodeKeys;
import apidrive.chunk.ChunkPages;
import apidrive.chunk.LeaseClock;
import apidrive.cluster.release.DirectoryEpochs;
import apidrive.cluster.release.PostgresDirectoryEpochs;
import apidrive.common.config.NodeConfig;
import apidrive.common.health.HealthChecks;
import apidrive.common.health.Topic;
import apidrive.common.job.Activity;
import apidrive.common.sql.DamageWatch;
import apidrive.common.sql.Database;
import apidrive.common.sql.DatabaseClock;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.files.space.Spaces;
import apidrive.postgres.database.NodeDatabase;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/**
 * The settings, keys, databases, clocks, metrics and health checks that all modules of a node share.
 *
 * @param database          this node's own database
 * @param directory         the way to the directory, which may be away at any time, also while the node starts
 * @param disk              the disk of {@code database}
 * @param clock             real time, the same for all WARs on this database
 * @param leaseClock        the node's running time, in which leases expire
 */
record NodeContext(NodeConfig config, NodeKeys keys, Database database, DirectoryModule directory, Spaces spaces,
        Disk disk, DatabaseClock clock, LeaseClock leaseClock, PrometheusMeterRegistry metrics, HealthChecks health,
        Activity activity) {

    static NodeContext create(NodeConfig config, NodeDatabase pools, Database own) {
        ChunkPages pages = new ChunkPages(config.url());
        Database database = own.withLimit(new DamageWatch(pages::recordDamage));
        NodeKeys keys = NodeKeys.start(config, database);
        Activity activity = new Activity(System::nanoTime);
        DirectoryModule directory = new DirectoryModule(config, keys, database, pools.directory(), activity);
        HealthChecks health = new HealthChecks(config.url().getAuthority(), directory.connection()::isUp);
        health.add(Topic.CHUNK_PAGES, pages::check);
        return new NodeContext(config, keys, database, directory, new Spaces(directory.connection().database()),
                pools.disk().orElseGet(ExternalDisk::new), new DatabaseClock(database), new LeaseClock(database),
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT), health, activity);
    }

    /** The directory's database, for requests. Jobs use that of {@link #jobLock}. */
    Database directoryDatabase() {
        return directory.connection().database();
    }

    GuardedClock guardedClock() {
        return new GuardedClock(directoryDatabase(), clock);
    }

    DirectoryEpochs epochs() {
        return new PostgresDirectoryEpochs(database, directory.known());
    }

    JobLock jobLock() {
        return directory.jobLock();
    }
}
