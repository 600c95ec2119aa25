package apidrive.app.launch;

import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;

import apidrive.backup.keys.AdminAccess;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.SecretFile;
import apidrive.common.config.Setting;
import apidrive.common.config.Settings;
import apidrive.common.os.OperatingSystem;
import apidrive.common.problem.HelpPage;
import apidrive.postgres.embedded.EmbeddedDatabase;
import apidrive.postgres.embedded.Passwords;
import apidrive.postgres.embedded.Tenant;

/** One node of a demo: its folder with settings, passwords and log, and its process. */
final class DemoNode {
    /**
     * The heap is small because several nodes share the machine. With five nodes on two cores, after three minutes of
     * load, a store cost 4.1 ms of CPU with the default G1 and 2.3 ms with the serial collector. The young generation
     * and its survivor spaces are large enough for the batches of running transactions; otherwise these move to the
     * old generation and cause frequent full collections.
     */
    private static final List<String> JAVA_OPTIONS = List.of("-XX:+UseSerialGC", "-Xmx256m", "-Xmn128m",
            "-XX:SurvivorRatio=3");
    private static final String SETTINGS = "apidrive.properties";
    private static final String PROGRAMS = "postgresql";
    private static final Duration READY_TIMEOUT = Duration.ofSeconds(5);

    private final int number;
    private final DemoPlan plan;
    private final Path folder;
    private Process process;

    private DemoNode(int number, DemoPlan plan) {
        this.number = number;
        this.plan = plan;
        this.folder = plan.folder(number);
    }

    /**
     * Creates the database, the settings and missing keys. Throws {@link apidrive.common.config.ConfigException}
     * for invalid settings.
     */
    static DemoNode prepare(int number, DemoPlan plan, EmbeddedDatabase server) throws IOException {
        DemoNode node = new DemoNode(number, plan);
        Files.createDirectories(node.folder);
        Path programs = node.folder.resolve(PROGRAMS);
        // Unpacking them again takes seconds. On Windows, only an administrator may create a link.
        if (!OperatingSystem.isWindows() && Files.notExists(programs, LinkOption.NOFOLLOW_LINKS)) {
            Files.createSymbolicLink(programs, Path.of("..", PROGRAMS));
        }
        Tenant tenant = new Tenant("node_" + number, Passwords.random(), Passwords.random());
        Map<Setting, String> settings = plan.settings(number);
        settings.put(Setting.JDBC_URL, server.provision(tenant));
        settings.put(Setting.JDBC_USER, tenant.runner());
        settings.put(Setting.JDBC_PASSWORD_FILE,
                node.writeSecret("runner.password", tenant.runnerPassword()).toString());
        settings.put(Setting.JDBC_OWNER, tenant.owner());
        settings.put(Setting.JDBC_OWNER_PASSWORD_FILE,
                node.writeSecret("owner.password", tenant.ownerPassword()).toString());
        for (Setting key : List.of(Setting.NETWORK_KEY_FILE, Setting.MASTER_KEY_FILE)) {
            SecretFile.create(Path.of(settings.get(key)), List.of(Passwords.random()));
        }
        Properties file = new Properties();
        if (Files.exists(node.folder.resolve(SETTINGS))) {
            try (Reader reader = Files.newBufferedReader(node.folder.resolve(SETTINGS))) {
                file.load(reader);
            }
        }
        settings.forEach((setting, value) -> file.setProperty(setting.key(), value));
        try (Writer writer = Files.newBufferedWriter(node.folder.resolve(SETTINGS))) {
            file.store(writer, "Node " + number + " of a demo, which resets its own settings and keeps those you add");
        }
        node.config();
        return node;
    }

    int number() {
        return number;
    }

    URI url() {
        return plan.url(number);
    }

    String zone() {
        return plan.zone(number);
    }

    Path log() {
        return folder.resolve("node.log");
    }

    long pid() {
        return process.pid();
    }

    /** A single-use link to the node's admin page. */
    String adminLink() {
        return AdminAccess.link(config());
    }

    /** An administrator's token for this node. */
    String adminToken() {
        return AdminAccess.token(config());
    }

    /** The command that starts this node by hand. */
    List<String> command() {
        return List.of("java", "-jar", plan.war().toString(), "serve", "--data", folder.toString());
    }

    /** Starts the process of the node. */
    Process launch() throws IOException {
        List<String> command =
                new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(JAVA_OPTIONS);
        command.addAll(List.of("-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"), "-jar",
                plan.war().toString(), "serve", "--data", folder.toString(), ServeCommand.END_WITH_INPUT));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(key -> key.startsWith("APIDRIVE_"));
        process = builder.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile())).start();
        return process;
    }

    /** Describes a failed start in one line: what happened to the node, and the last message in its log. */
    IllegalStateException failure(String event) {
        return new IllegalStateException("node " + number + " " + event + ". Its log, " + log() + ", ends: "
                + lastMessage());
    }

    /** Asks the process to exit; call {@link #awaitExit} next. */
    void stop() {
        if (process == null) {
            return;
        }
        try {
            process.getOutputStream().close();  // the node exits; Windows has no signal for a clean stop
        } catch (IOException _) {
            process.destroy();
        }
    }

    /** Waits for the process to exit, and kills it at the deadline. */
    void awaitExit(long untilNanos) {
        if (process == null) {
            return;
        }
        try {
            if (!process.waitFor(Math.max(0, untilNanos - System.nanoTime()), TimeUnit.NANOSECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException _) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }

    private NodeConfig config() {
        return ConfigReader.read(Settings.of(new Properties(),
                Map.of(Setting.DATA.environmentKey(), folder.toString())));
    }

    boolean isReady(HttpClient http) throws InterruptedException {
        try {
            return http.send(HttpRequest.newBuilder(url().resolve("/health/ready")).timeout(READY_TIMEOUT).build(),
                    BodyHandlers.discarding()).statusCode() == 200;
        } catch (IOException _) {
            return false;
        }
    }

    /** Returns the last line of the log that is neither a frame of a stack trace nor a hint at a page. */
    private String lastMessage() {
        try {
            return Files.readAllLines(log()).stream().filter(line -> !line.isBlank() && !line.startsWith("\t"))
                    .filter(line -> !line.startsWith(HelpPage.PREFIX))
                    .reduce((earlier, later) -> later).orElse("(nothing)");
        } catch (IOException e) {
            return "(it cannot be read: " + e + ")";
        }
    }

    private Path writeSecret(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        SecretFile.replace(file, List.of(text));
        return file;
    }
}
