package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;

import apidrive.common.sql.Migrations;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SchemaVersion;
import apidrive.common.sql.Sql;
import apidrive.common.sql.TimeLimit;
import apidrive.directory.base.connection.GuardedClock;
import apidrive.directory.files.quota.Ledger;

/**
 * Restores the dump of this build or of any earlier one. The rows go into the tables that they were dumped from, and
 * the later migrations then convert them as in an upgrade. The methods throw {@link IllegalStateException} with a
 * message for the operator.
 */
public record DumpRestore(Dump dump, Migrations migrations) {
    private static final String DROP_SCHEMA = "DROP SCHEMA directory CASCADE";

    /** Restores with the migrations of this build. */
    public DumpRestore(Dump dump) {
        this(dump, Migrations.of(Schema.DIRECTORY));
    }

    /** Refuses the dump of a later schema. The connection may be to any database. */
    public void requireKnownVersion(Connection any) throws SQLException {
        requireKnown(dump.schemaVersion(), any);
    }

    /**
     * Replaces the directory, if the database has one, and leaves the schema as this build needs it; see
     * {@link Dump#load}. All of that is part of the open transaction of {@code owner}, which is safe to retry.
     *
     * @param runner the role of the nodes
     */
    public void run(Connection owner, String runner) throws SQLException {
        int dumped = dump.schemaVersion();
        requireKnown(dumped, owner);
        migrations.takeTurn(owner);
        int present = SchemaVersion.read(owner, Schema.DIRECTORY).current();
        if (present == dumped) {
            dump.load(owner);
        } else {
            if (present > 0) {
                Sql.run(owner, DROP_SCHEMA);
            }
            migrations.applyUpTo(owner, dumped);
            dump.load(owner);
            Adoption.advanceSequences(owner, 1);  // a migration may add rows
        }
        TimeLimit.runDeferredTriggers(owner);  // a table with waiting triggers cannot be altered
        migrations.apply(owner, runner);
        Ledger.recount(owner);
        GuardedClock.startRestored(owner);
    }

    private void requireKnown(int dumped, Connection any) throws SQLException {
        int known = migrations.lastVersion(any);
        if (dumped > known) {
            throw new IllegalStateException("The dump is newer than this build: it has version " + dumped + " of the "
                    + "schema, and this build knows version " + known + ". Use a later build; nothing was restored.");
        }
    }
}
