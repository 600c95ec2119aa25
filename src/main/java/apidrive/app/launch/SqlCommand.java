package apidrive.app.launch;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.client.cli.Subcommand;
import apidrive.common.config.ConfigReader;
import apidrive.postgres.database.ReaderLogin;
import apidrive.postgres.embedded.ReaderRole;
import org.postgresql.PGConnection;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sql}: opens psql, runs one query, or prints a connection, always with a role that reads only the views. */
@Command(name = "sql", footerHeading = "%nExamples:%n", description = {
    "Lets you ask about files, changes and rights in SQL, with a role that can read only the views.",
    "Run it on a full node that is running, with that node's settings. It opens psql, or prints the connection if "
        + "psql is not installed. With your own PostgreSQL, first create the role with ops/postgresql/reader.sql; "
        + "its password comes from PGPASSWORD or .pgpass."}, footer = {
    "  apidrive sql --data /var/lib/apidrive",
    "  apidrive sql 'SELECT * FROM apidrive_view.members' > members.csv"})
final class SqlCommand extends Subcommand {
    @Parameters(arity = "0..1", paramLabel = "QUERY", description = "Prints its answer as CSV, and needs no psql.")
    private String query;

    @Option(names = "--print", description = "Print the URL of the connection, for another program.")
    private boolean isPrinting;

    @Option(names = "--role", paramLabel = "NAME", defaultValue = ReaderRole.NAME,
            description = "The role that reader.sql has created. Default: ${DEFAULT-VALUE}.")
    private String reader;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (isPrinting && query != null) {
            throw new CommandFailure(ExitCode.USAGE, "--print takes no query");
        }
        ReaderLogin login = ReaderLogin.of(ConfigReader.ofProcess(), reader);
        if (query != null || login.password().isPresent()) {  // an embedded database stops with its node
            try (Connection connection = connect(login)) {
                if (query != null) {
                    return printAnswer(connection);
                }
            } catch (SQLException e) {
                throw new CommandFailure(ExitCode.FAILED, e.getMessage().lines().findFirst().orElseThrow());
            }
        }
        return isPrinting ? print(login) : openPsql(login);
    }

    private static Connection connect(ReaderLogin login) {
        try {
            return login.connect();
        } catch (SQLException e) {
            throw new CommandFailure(ExitCode.FAILED, "cannot connect to " + login + "; "
                    + (login.password().isPresent() ? "is the node running? " : "") + e.getMessage());
        }
    }

    /** The line break ends a comment at the end of the query. */
    private int printAnswer(Connection connection) throws SQLException, IOException {
        String copy = "COPY (" + query.strip().replaceFirst(";$", "") + "\n) TO STDOUT (FORMAT csv, HEADER)";
        connection.unwrap(PGConnection.class).getCopyAPI().copyOut(copy, out());
        out().flush();
        return ExitCode.DONE;
    }

    private int print(ReaderLogin login) {
        out().println(login.url(true));
        return ExitCode.DONE;
    }

    /** The password is in the environment, because other users can see the arguments. */
    private int openPsql(ReaderLogin login) throws InterruptedException {
        ProcessBuilder psql = new ProcessBuilder("psql", login.url(false)).inheritIO();
        login.password().ifPresent(password -> psql.environment().put("PGPASSWORD", password));
        try {
            Process running = psql.start();
            // Ctrl-C reaches both processes. It cancels a query in psql, which must keep the terminal.
            Runtime.getRuntime().addShutdownHook(new Thread(() -> running.onExit().join()));
            return running.waitFor() == 0 ? ExitCode.DONE : ExitCode.FAILED;
        } catch (IOException _) {
            err().println("psql is not installed. Give this command a query, or another program this connection:");
            return print(login);
        }
    }
}
