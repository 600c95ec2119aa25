package apidrive.backup.recovery;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.app.launch.WarProcess;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.SecretFile;
import apidrive.common.config.Settings;
import apidrive.postgres.embedded.UnpackedPrograms;
import apidrive.testing.Ports;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;

/** The database, data folder and settings of a node, which may be running. */
final class Machine {
    static final String PUBLIC = "/api/drive/files/public/";
    static final String[] SECRET = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};
    static final byte[] BYTES = random(200_000);

    final TestDatabase database = TestDatabase.withPartitions().withoutDirectory();
    final Path data;
    TestNode node;
    private final Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
    private final int port = Ports.next();
    private final Path folder;
    private final Deque<Machine> machines;

    /** Adds itself to {@code machines}. Its data folder is below {@code folder}. */
    Machine(Path folder, Deque<Machine> machines) {
        this.folder = folder;
        this.machines = machines;
        this.data = folder.resolve(database.name());
        settings.putAll(Map.of("port", Integer.toString(port), "url", url(), "restore-window", "PT0S", "data",
                data.toString(), "master-key-file", TestNode.MASTER_KEY_FILE.toString()));
        machines.push(this);
    }

    static void removeAll(Deque<Machine> machines) {
        machines.forEach(Machine::stop);
        machines.forEach(machine -> machine.database.close());
    }

    /** Returns a new machine that has this one as its seed. */
    Machine joiner() {
        Machine joiner = new Machine(folder, machines);
        joiner.settings.put("join", url());
        return settings.containsKey("directory-embedded") ? joiner.withEmbeddedDirectory().withKeyOf(this) : joiner;
    }

    /** Also gives the machine a file of its own for the network key, which a take-over changes. */
    Machine withEmbeddedDirectory() {
        Path shared = networkKey();
        settings.putAll(Map.of("directory-embedded", "true", "network-key-file", data + ".key"));
        try {
            UnpackedPrograms.copyInto(data);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return copyKey(shared);
    }

    Machine withKeyOf(Machine other) {
        return copyKey(other.networkKey());
    }

    Machine withoutMasterKey() {
        settings.put("master-key-file", folder.resolve("missing").toString());
        return this;
    }

    Machine withRestoreWindow(String duration) {
        settings.put("restore-window", duration);
        return this;
    }

    /** Returns after a whole step of the job that began after the call. */
    void runTwice(String job) {
        LongSupplier steps = () -> node.jobs().statuses().stream().filter(status -> status.name().equals(job))
                .findFirst().orElseThrow().steps();
        long before = steps.getAsLong();
        await().until(() -> node.jobs().runNow(job) && steps.getAsLong() > before + 1);
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    void startUnchecked() {
        node = TestNode.start(database, settings);
    }

    /** Returns when the node is ready, and all running nodes have saved each other. */
    Machine start() {
        startUnchecked();
        await().until(() -> web().get("/health/ready").status() == 200);
        List<Machine> running = machines.stream().filter(machine -> machine.node != null).toList();
        running.forEach(one -> running.stream().filter(other -> other != one).forEach(other -> await().until(() ->
                one.database.texts("SELECT url FROM apidrive.peer WHERE observed = 'alive'")
                        .contains(other.url()))));
        return this;
    }

    void stop() {
        if (node != null) {
            node.close();
            node = null;
        }
    }

    void setDatabaseUp(boolean isUp) {
        database.executeOutside("ALTER DATABASE " + database.name() + " ALLOW_CONNECTIONS " + isUp);
        database.executeOutside("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '"
                + database.name() + "'");
    }

    TestClient web() {
        return TestClient.of(node);
    }

    void put(String name) {
        assertThat(web().put(PUBLIC + name + "?ack=all", BYTES, SECRET).status()).isEqualTo(201);
    }

    void awaitFile(String name) {
        await().untilAsserted(() -> assertThat(web().get(PUBLIC + name).bytes()).isEqualTo(BYTES));
    }

    long chunks() {
        return database.number("SELECT count(*) FROM apidrive.chunk");
    }

    /** Has the node dump its directory, which has this many files; returns the id of the dump. */
    String dump(int files) {
        TestClient admin = TestAdmin.adminSession(node);
        return await().until(() -> {
            admin.post("jobs/directory-dump/run");
            return database.number("SELECT count(*) FROM apidrive.directory_dump WHERE is_complete") == 0 ? null
                    : command(DirectoryTool::listDumps).lines().dropWhile(line -> !line.startsWith("ID ")).skip(1)
                            .findFirst().orElseThrow().split(" {2,}");
        }, row -> row != null && row.length == 5 && row[3].equals(Integer.toString(files)))[0];
    }

    boolean hasDump(String id) {
        return database.texts("SELECT encode(sha256, 'hex') FROM apidrive.directory_dump WHERE is_complete").stream()
                .anyMatch(sha256 -> sha256.startsWith(id));
    }

    /** Makes PostgreSQL answer each part of a dump as it does on a full disk. */
    void refuseDumps() {
        database.execute("""
                CREATE FUNCTION apidrive.refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END';
                CREATE TRIGGER refuse BEFORE INSERT ON apidrive.directory_dump_part
                    EXECUTE FUNCTION apidrive.refuse()""");
    }

    /** Restores this dump, or the newest if {@code id} is null. */
    String restore(String id) {
        return command(tool -> new DirectoryRestore(tool).run(Optional.ofNullable(id), () -> true));
    }

    /** Runs a documented command line with this machine's settings; returns what it prints. */
    String runWar(String line) throws Exception {
        String bare = line.replace("runuser -u apidrive -- apidrive ", "").replace(" --data /var/lib/apidrive", "");
        List<String> arguments = new ArrayList<>(List.of(bare.split("\\s+")));
        arguments.addAll(List.of("--jdbc-url", database.jdbcUrl(), "--jdbc-user", TestDatabase.RUNNER,
                "--jdbc-owner", TestDatabase.OWNER));
        settings.forEach((name, value) -> arguments.add("--" + name + "=" + value));
        try (WarProcess command = WarProcess.command(folder.resolve("log"), arguments.toArray(String[]::new))) {
            command.awaitExit();
            return command.output();
        }
    }

    /** Returns what the command prints. */
    String command(Consumer<DirectoryTool> command) {
        Map<String, String> environment = new HashMap<>(Map.of("APIDRIVE_JDBC_URL", database.jdbcUrl(),
                "APIDRIVE_JDBC_USER", TestDatabase.RUNNER, "APIDRIVE_JDBC_OWNER", TestDatabase.OWNER));
        settings.forEach((name, value) ->
                environment.put("APIDRIVE_" + name.toUpperCase().replace('-', '_'), value));
        StringWriter out = new StringWriter();
        DirectoryTool.run(ConfigReader.read(Settings.of(new Properties(), environment)),
                new PrintWriter(out, true), command);
        return out.toString();
    }

    private Path networkKey() {
        return Path.of(settings.get("network-key-file"));
    }

    private Machine copyKey(Path from) {
        try {
            SecretFile.replace(networkKey(), Files.readAllLines(from));
            return this;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
