package apidrive.bench.server;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import apidrive.bench.client.HttpConnection;
import apidrive.postgres.embedded.EmbeddedDatabase;

/** A node as its operator runs it: {@code java -jar apidrive.war serve}, on a database of the run's server. */
public final class NodeProcess implements Server {
    static final byte[] READY = HttpConnection.get("/health/ready");
    private static final Pattern SERVES = Pattern.compile("API Drive serves at http://[^ ]*:(\\d+)/");

    private static volatile Path war = Path.of("target", "apidrive.war");

    private final ServerProcess process;
    private final int port;
    private final Duration startTime;

    /** Starts a node and waits until it is ready. {@code settings} are command-line options. */
    public NodeProcess(Path folder, Databases databases, String database, List<String> settings) throws Exception {
        this(folder, 0, databases, database, List.of(), settings);
    }

    /** Starts a node on the given port with the JVM options {@code java}, and waits until it is ready. */
    public NodeProcess(Path folder, int port, Databases databases, String database, List<String> java,
            List<String> settings) throws Exception {
        Files.createDirectories(folder);
        List<String> command = new ArrayList<>(List.of(ServerProcess.java()));
        command.addAll(java);
        command.addAll(List.of("-Djava.io.tmpdir=" + folder, "-jar",
                war().toString(), "serve", "--port", Integer.toString(port), "--data", folder.toString(),
                "--jdbc-url", databases.jdbcUrl(database), "--jdbc-user", EmbeddedDatabase.RUNNER,
                "--jdbc-password-file", databases.passwordFile(EmbeddedDatabase.RUNNER).toString(),
                "--jdbc-owner", EmbeddedDatabase.OWNER,
                "--jdbc-owner-password-file", databases.passwordFile(EmbeddedDatabase.OWNER).toString()));
        command.addAll(settings);
        process = new ServerProcess(folder.resolve("log"), Map.of(), command);
        this.port = process.awaitPort(SERVES);
        process.awaitAnswer(this.port, READY);
        startTime = process.age();
    }

    public static Path war() {
        return war.toAbsolutePath();
    }

    /** Chooses the WAR for all nodes that start from now on. */
    public static void use(Path chosen) {
        war = chosen;
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public long pid() {
        return process.pid();
    }

    /** Returns the time from the start of the process to its first answer. */
    public Duration startTime() {
        return startTime;
    }

    @Override
    public boolean isJava() {
        return true;
    }

    @Override
    public void close() throws InterruptedException {
        process.close();
    }
}
