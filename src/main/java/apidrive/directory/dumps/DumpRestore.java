package apidrive.directory.dumps;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.LongConsumer;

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
     * Replaces the directory, if the database has one, and leaves the schema as this build needs it. No node uses it
     * until {@link Adoption#adopt}. All of that is part of the transaction of {@code owner}, which is safe to retry.
     * Call this first in it: the dump is verified before the first statement, which may take too long for an idle
     * transaction.
     *
     * @param runner   the role of the nodes
     * @param progress gets numbers of bytes as they are loaded, which add up to nearly the {@link Dump#size}
     */
    public void run(Connection owner, String runner, LongConsumer progress) throws SQLException {
        try (DumpLoader loader = dump.open(progress)) {
            load(loader, owner);
        }
        TimeLimit.runDeferredTriggers(owner);  // a table with waiting triggers cannot be altered
        migrations.apply(owner, runner);
        Ledger.recount(owner);
        GuardedClock.startRestored(owner);
    }

    private void load(DumpLoader loader, Connection owner) throws SQLException {
        int dumped = loader.schemaVersion();
        requireKnown(dumped, owner);
        migrations.takeTurn(owner);
        int present = SchemaVersion.read(owner, Schema.DIRECTORY).current();
        if (present == dumped) {
            loader.load(owner);
        } else {
            if (present > 0) {
                Sql.run(owner, DROP_SCHEMA);
            }
            migrations.applyUpTo(owner, dumped);
            loader.load(owner);
            Adoption.advanceSequences(owner, 1);  // a migration may add rows
        }
    }

    private void requireKnown(int dumped, Connection any) throws SQLException {
        int known = migrations.lastVersion(any);
        if (dumped > known) {
            throw new IllegalStateException("The dump is newer than this build: it has version " + dumped + " of the "
                    + "schema, and this build knows version " + known + ". Use a later build; nothing was restored.");
        }
    }
}
