package apidrive.app;

import apidrive.chunk.LeaseClock;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Database;
import apidrive.common.sql.DatabaseClock;
import apidrive.common.sql.Disk;
import apidrive.common.sql.ExternalDisk;
import apidrive.directory.Spaces;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

/**
 * The settings, databases, clocks and metric registry that all modules of a node share.
 *
 * @param database          this node's own database
 * @param directoryDatabase the database with the directory; the same as {@code database} unless the settings name one
 * @param disk              the disk of {@code database}
 * @param clock             real time, the same for all WARs on this database
 * @param leaseClock        the node's running time, in which leases expire
 */
record NodeContext(NodeConfig config, Database database, Database directoryDatabase, Spaces spaces, Disk disk,
        DatabaseClock clock, LeaseClock leaseClock, PrometheusMeterRegistry metrics) {

    static NodeContext create(NodeConfig config, NodeDatabase pools) {
        Database database = new Database(pools.runner());
        Database directory = new Database(pools.directory());
        return new NodeContext(config, database, directory, new Spaces(directory),
                pools.disk().orElseGet(ExternalDisk::new), new DatabaseClock(database), new LeaseClock(database),
                new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
    }
}
