package apidrive.directory.base.connection;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import javax.sql.DataSource;

import apidrive.cluster.membership.KnownDirectory;
import apidrive.common.config.KeyRing;
import apidrive.common.job.Activity;
import apidrive.common.sql.DamageWatch;
import apidrive.common.sql.Database;
import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.wire.NodeId;
import apidrive.directory.base.secret.MasterKey;
import apidrive.postgres.failover.rules.Failover;
import apidrive.testing.TestDatabase;

/** A directory in the database of a test. Its checks do not use {@code pool}. */
record SameDatabase(TestDatabase database, DataSource pool, ConnectionQueue queue) implements DirectorySource {
    DirectoryConnection connect(NodeId node) {
        DirectoryConnection directory = new DirectoryConnection(this, new DirectoryCheck(this, node,
                new KnownDirectory(new Database(database.runner())), new MasterKey(KeyRing.of(new byte[32]))),
                new DamageWatch(_ -> { }), new Activity(System::nanoTime));
        directory.start();
        return directory;
    }

    @Override
    public boolean awaitIdle() {
        return true;
    }

    @Override
    public Failover failover() {
        return Failover.EXTERNAL;
    }

    @Override
    public void compareWithDumps(Database directory) {
        // there are none
    }

    @Override
    public boolean find(Optional<DirectoryState> last) {
        return false;
    }

    @Override
    public boolean mayCreate() {
        return true;
    }

    @Override
    public Connection open() throws SQLException {
        return pool.getConnection();
    }

    @Override
    public Connection openForCheck() throws SQLException {
        return database.runner().getConnection();
    }

    @Override
    public boolean isInNodeDatabase() {
        return true;
    }

    @Override
    public boolean isRemote() {
        return false;
    }

    @Override
    public int migrate() {
        return Migrations.of(Schema.DIRECTORY).migrate(database.owner(), database.runner());
    }
}
