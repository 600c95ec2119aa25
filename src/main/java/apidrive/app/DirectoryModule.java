package apidrive.app;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.cluster.membership.PeerTable;
import apidrive.common.config.NodeConfig;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.common.wire.NodeId;
import apidrive.directory.connection.DirectoryCheck;
import apidrive.directory.connection.DirectoryConnection;
import apidrive.directory.connection.DirectorySource;
import apidrive.directory.connection.JobLock;
import apidrive.directory.secret.MasterKey;

/** The part of a node that connects to the directory, and takes its turn at the directory's jobs. */
final class DirectoryModule implements AutoCloseable {
    private final MasterKey masterKey;
    private final KnownDirectory known;
    private final DirectoryConnection connection;
    private final JobLock jobLock;

    /** {@code database} is the node's own. */
    DirectoryModule(NodeConfig config, NodeKeys keys, Database database, DirectorySource source) {
        NodeId self = new PeerTable(database).own().key().id();
        this.masterKey = keys.master().orElseThrow(() -> new IllegalStateException(
                "The master key " + config.access().masterKeyFile() + " is missing. Copy it from another server."));
        this.known = new KnownDirectory(database);
        this.connection = new DirectoryConnection(source,
                new DirectoryCheck(source, self, known, masterKey, () -> true));
        this.jobLock = new JobLock(connection, self);
    }

    MasterKey masterKey() {
        return masterKey;
    }

    KnownDirectory known() {
        return known;
    }

    DirectoryConnection connection() {
        return connection;
    }

    JobLock jobLock() {
        return jobLock;
    }

    /** Returns after the first check of the directory, whatever its result. */
    void start(JobRunner jobs) {
        connection.start();
        jobs.start(known);
        jobs.start(jobLock);
    }

    @Override
    public void close() {
        jobLock.close();
        connection.close();
    }
}
