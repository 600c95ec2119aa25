package apidrive.bench.race;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.HttpConnection;
import apidrive.bench.race.Workload.Access;
import apidrive.bench.server.Databases;
import apidrive.bench.server.Programs;
import apidrive.bench.server.ServerProcess;
import apidrive.postgres.embedded.EmbeddedDatabase;
import apidrive.postgres.embedded.EmbeddedDirectory;
import apidrive.postgres.embedded.Passwords;
import apidrive.testing.Ports;
import com.google.common.primitives.Longs;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * API Drive as an operator starts it: {@code serve} with the embedded PostgreSQL, default settings and no JVM options.
 * Only its capacity is raised. Further nodes join the first with a token, and clients use the first.
 */
class ApiDrive extends Entrant {
    static final String NAME = "API Drive";
    private static final Pattern ACTIVE = Pattern.compile("\"State\" *: *\"active\"");
    private static final long SLOTS = 100_000_000;

    private final RaceOptions options;
    private final Path war;
    private NodeAccounts accounts;
    private Attempt firstStart;

    ApiDrive(String name, Path parent, Path war, RaceOptions options) {
        super(name, parent);
        this.war = war.toAbsolutePath();
        this.options = options;
    }

    @Override
    void start() throws Exception {
        if (options.profile != null) {
            for (Path server : postgresFolders()) {
                new Databases(server).countStatements().close();
            }
        }
        int port = Ports.next();
        int s3Port = Ports.next();
        List<String> first = settings(0, port);
        first.addAll(databaseSettings());
        if (options.nodes > 1) {
            Path key = Files.writeString(folder.resolve("network.key"), OtherServer.randomHex(32));
            first.add("--network-key-file=" + key);
        }
        first.add("--port-protocols=" + s3Port + "=s3");
        firstStart = () -> serve(port, first);
        firstStart.run();
        for (int node = 1; node < options.nodes; node++) {
            int peerPort = Ports.next();
            List<String> peer = settings(node, peerPort);
            peer.add("--join=" + lastWordOf(first, "join-token"));
            serve(peerPort, peer);
        }
        if (options.nodes > 1) {
            retry(() -> requireAllActive(port));
        }
        // On a busy machine, the command may not reach the database in time.
        retry(() -> accounts = new NodeAccounts(port, s3Port, lastWordOf(first, "admin-link", "--as-token")));
    }

    /** Stops the node, does the work, and starts the node again. There must be only one. */
    final void whileStopped(Attempt work) throws Exception {
        close();
        servers().clear();
        work.run();
        firstStart.run();
    }

    final NodeAccounts accounts() {
        return accounts;
    }

    /** Returns the settings that name the first node's database; none for the embedded one. */
    List<String> databaseSettings() throws Exception {
        return List.of();
    }

    @Override
    final Bucket bucket(Access access, int client) throws IOException {
        return accounts.bucket(access, client);
    }

    @Override
    String flushes() {
        return "data and name";
    }

    @Override
    boolean supports(Workload workload) {
        return true;
    }

    @Override
    final long[] postmasters() throws IOException {
        List<Long> ids = new ArrayList<>();
        addPostmasters(folder.toFile(), ids);
        return Longs.toArray(ids);
    }

    /** Connects as superuser to the running PostgreSQL in this folder. */
    static Connection superuser(Path server) throws IOException, SQLException {
        return superuserSource(server).getConnection();
    }

    /** Returns the superuser's connections to the running PostgreSQL in this folder. */
    static DataSource superuserSource(Path server) throws IOException {
        Properties passwords = new Properties();
        passwords.load(new StringReader(Files.readString(server.resolve("database.passwords"))));
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl(EmbeddedDatabase.ofRunningNode(server).orElseThrow().jdbcUrl());
        source.setUser(Passwords.SUPERUSER);
        source.setPassword(passwords.getProperty(Passwords.SUPERUSER));
        return source;
    }

    /** Returns the folder of the PostgreSQL that has the first node's chunks. */
    Path postgresFolder() {
        return data(0);
    }

    /** Returns the folder of the PostgreSQL that has the directory. */
    Path directoryFolder() {
        return EmbeddedDirectory.folder(data(0));
    }

    final List<Path> postgresFolders() {
        return Stream.of(directoryFolder(), postgresFolder()).distinct().toList();
    }

    private Path data(int node) {
        return folder.resolve("node" + node);
    }

    private static void addPostmasters(File folder, List<Long> ids) throws IOException {
        Path pidFile = folder.toPath().resolve("postmaster.pid");
        if (Files.exists(pidFile)) {
            ids.add(Long.parseLong(Files.readAllLines(pidFile).get(0).strip()));
            return;
        }
        for (File child : Objects.requireNonNullElse(folder.listFiles(File::isDirectory), new File[0])) {
            addPostmasters(child, ids);
        }
    }

    private List<String> settings(int node, int port) {
        List<String> settings = new ArrayList<>(List.of("--port=" + port, "--url=http://127.0.0.1:" + port,
                "--data=" + data(node), "--slots=" + SLOTS));
        settings.addAll(options.nodeOptions);
        return settings;
    }

    private void serve(int port, List<String> settings) throws Exception {
        launch(port, Map.of(), command(options.javaOptions, settings, "serve"))
                .awaitAnswer(port, HttpConnection.get("/health/ready"));
    }

    private String lastWordOf(List<String> settings, String... command) throws Exception {
        String[] words = Programs.run(command(List.of(), settings, command)).split("\\s");
        return words[words.length - 1];
    }

    private List<String> command(List<String> javaOptions, List<String> settings, String... words) {
        return Stream.of(List.of(ServerProcess.java(), "-Djava.io.tmpdir=" + folder), javaOptions,
                List.of("-jar", war.toString()), List.of(words), settings).flatMap(List::stream).toList();
    }

    private void requireAllActive(int port) throws IOException {
        try (HttpConnection connection = new HttpConnection(port)) {
            connection.exchange(HttpConnection.get("/api/drive/servers"));
            if (ACTIVE.matcher(new String(connection.body(), UTF_8)).results().count() < options.nodes) {
                throw new IOException("not all nodes have joined");
            }
        }
    }
}
