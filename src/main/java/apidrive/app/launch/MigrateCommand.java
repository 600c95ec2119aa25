package apidrive.app.launch;

import java.util.Optional;

import apidrive.app.backup.Console;
import apidrive.app.database.NodeDatabase;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.sql.Schema;
import picocli.CommandLine.Command;

/** {@code migrate}: lets a DBA create or upgrade the tables, so that no node needs the owner's password. */
@Command(name = "migrate", mixinStandardHelpOptions = true, description = {
    "Creates or upgrades the tables in an external PostgreSQL.",
    "Name the database and both roles: --jdbc-url, --jdbc-user, --jdbc-password-file, --jdbc-owner and "
        + "--jdbc-owner-password-file. For a directory in a database of its own, the options begin with "
        + "--directory-jdbc. It needs no keys, and the nodes may be running."})
final class MigrateCommand extends NodeCommand {
    @Override
    int run(Console console) {
        NodeConfig config = ConfigReader.ofProcess();
        Optional<NodeConfig.Jdbc> node = config.postgres().jdbc();
        Optional<NodeConfig.Jdbc> directory =
                config.directory().jdbc().or(() -> config.directory().isEmbedded() ? Optional.empty() : node);
        if (node.isEmpty() && directory.isEmpty()) {
            throw new CommandFailure(ExitCode.USAGE, "name a database with --jdbc-url or --directory-jdbc-url; "
                    + "a node migrates its embedded PostgreSQL by itself");
        }
        node.ifPresent(jdbc -> migrate(Schema.NODE, jdbc));
        directory.ifPresent(jdbc -> migrate(Schema.DIRECTORY, jdbc));
        return ExitCode.DONE;
    }

    private void migrate(Schema schema, NodeConfig.Jdbc jdbc) {
        NodeDatabase.migrate(schema, jdbc);
        out().printf("The schema %s is ready for this build and the role %s.%n", schema.sqlName(),
                jdbc.runner().name());
    }
}
