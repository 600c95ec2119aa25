package apidrive.postgres.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

import org.postgresql.ds.PGSimpleDataSource;

/** One run of the embedded server in {@code folder}, as its file {@code postmaster.pid} describes it. */
record ServerRun(Path folder, long pid, long startSeconds, int port) {
    /** Returns the present run, or one that has crashed. Empty if the server is stopped, or not yet set up. */
    static Optional<ServerRun> in(Path folder) {
        try {
            List<String> lines = Files.readAllLines(ServerProcess.pidFile(folder));
            ServerRun run = new ServerRun(folder, Long.parseLong(lines.get(ServerProcess.PID_LINE).strip()),
                    Long.parseLong(lines.get(ServerProcess.START_LINE).strip()),
                    Integer.parseInt(lines.get(ServerProcess.PORT_LINE).strip()));
            return Passwords.existIn(folder) ? Optional.of(run) : Optional.empty();
        } catch (IOException | NumberFormatException | IndexOutOfBoundsException _) {
            return Optional.empty();  // the file is missing or incomplete
        }
    }

    /** Connects to the database {@code postgres} as the superuser. The timeout is for each answer. */
    Connection connect(int timeoutSeconds) throws SQLException {
        String password = Passwords.load(folder).of(Passwords.SUPERUSER);
        PGSimpleDataSource source = ServerSetup.superuser(port, "postgres", password);
        source.setSocketTimeout(timeoutSeconds);
        return source.getConnection();
    }
}
