package apidrive.app.launch;

import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.config.ConfigReader;
import apidrive.postgres.database.NodeDatabase;
import picocli.CommandLine.Command;

/** {@code migrate}: lets a DBA create or upgrade the tables, so that no node needs the owner's password. */
@Command(name = "migrate", description = {
    "Creates or upgrades the tables in an external PostgreSQL.",
    "Name the database and both roles: --jdbc-url, --jdbc-user, --jdbc-password-file, --jdbc-owner and "
        + "--jdbc-owner-password-file. For a directory in a database of its own, the options begin with "
        + "--directory-jdbc. It needs no keys, and the nodes may be running."})
final class MigrateCommand extends Subcommand {
    @Override
    public Integer call() {
        List<String> schemas = NodeDatabase.migrateExternal(ConfigReader.ofProcess());
        if (schemas.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "name a database with --jdbc-url or --directory-jdbc-url; "
                    + "a node migrates its embedded PostgreSQL by itself");
        }
        schemas.forEach(schema -> out().println("The schema " + schema + " is ready for this build."));
        return ExitCode.DONE;
    }
}
