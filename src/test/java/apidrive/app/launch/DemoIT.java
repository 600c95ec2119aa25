package apidrive.app.launch;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.Reader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.postgres.embedded.UnpackedPrograms;
import apidrive.testing.Browser;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.support.ui.Select;

/** Runs {@code demo} from the packaged WAR. */
class DemoIT {
    private static final Pattern ROW =
            Pattern.compile("(?m)^(\\d+) +(\\d+) +(zone-\\d+) +(http\\S+)/ +(http\\S+/admin/#\\S+)$");
    private static final String READY = "Ctrl-C stops everything";
    private static final String INSUFFICIENT_PRIVILEGE = "42501";
    private static final String MAY_FAIL = "Safe if any one machine fails";
    private static final int FILE_BYTES = 3_000_000;

    /** A line of the table. */
    private record Row(int node, long pid, String zone, URI page, String link) {
    }

    @TempDir
    private Path folder;

    /** Kills any processes that a failed demo left behind. */
    @AfterEach
    void killRemainingProcesses() {
        processes().forEach(ProcessHandle::destroyForcibly);
    }

    @Test
    void the_demo_survives_the_loss_of_its_primary_and_stops_cleanly() throws Exception {
        UnpackedPrograms.copyInto(folder.resolve("data"));
        Path file = randomFile();
        int port = freePorts(3);
        try (WarProcess demo = startDemo("first", 3, port); Browser browser = new Browser(folder)) {
            List<Row> rows = rows(demo.awaitOutput(READY));
            assertThat(demo.output()).containsSubsequence("node 1 of 3 is ready", "node 3 of 3 is ready", READY);
            assertThat(rows).extracting(Row::zone).containsExactly("zone-1", "zone-2", "zone-3");
            assertThat(rows).extracting(Row::page).containsExactly(URI.create("http://127.0.0.1:" + port),
                    URI.create("http://127.0.0.2:" + (port + 1)), URI.create("http://127.0.0.3:" + (port + 2)));
            assertThat(demo.output()).contains("Node 1 has the primary", "kill -9 " + rows.get(0).pid());
            assertThat(List.of(signIn(rows.get(0)), signIn(rows.get(2)))).containsOnly(200);
            assertThat(connects(1, 1)).isTrue();
            assertThat(connects(1, 2)).as("a node in another's database").isFalse();
            awaitNetwork(rows);
            assertCompany(demo.output(), rows.get(1));

            Row lost = rows.get(2);
            Path lostFolder = folder.resolve("data").resolve("node-3");
            assertThat(client("up", "cp", file.toString(), "drive:@public/", "--server", lost.page().toString()))
                    .isZero();
            switchPrimary(browser, rows.get(1), lost);

            kill(lost.pid());

            demo.awaitOutput("node 3 ended (exit code 137, signal 9)");
            assertThat(demo.awaitOutput("serve --data " + lostFolder))
                    .contains("To start it again, in another terminal: java -jar ");
            await().until(() -> processes().stream()
                    .noneMatch(process -> commandLine(process).contains(lostFolder.toString())));
            awaitText(browser, lost.page().getAuthority() + " stopped answering; 127.0.0.",
                    "At risk if a machine fails");
            await().untilAsserted(() ->
                    assertThat(get(rows.get(0).page().resolve("/api/drive/files/public/samples/"))).contains("large"));
            assertThat(client("down", "cp", "drive:@public/" + file.getFileName(), folder.resolve("back").toString(),
                    "--server", rows.get(0).page().toString())).isZero();
            assertThat(folder.resolve("back")).hasSameBinaryContentAs(file);

            assertThat(demo.stop()).isEqualTo(143);
        }
        assertThat(processes()).as("left running").isEmpty();
    }

    @Thorough
    @Test
    void a_killed_demo_keeps_its_data_but_no_processes() throws Exception {
        UnpackedPrograms.copyInto(folder.resolve("data"));
        Path file = randomFile();
        try (WarProcess demo = startDemo("first", 2, freePorts(2), "--restart")) {
            List<Row> rows = rows(demo.awaitOutput(READY));
            awaitNetwork(rows);
            assertThat(client("put", "put", file.toString(), "--server", rows.get(1).page().toString())).isZero();
            kill(rows.get(1).pid());
            demo.awaitOutput("node 2 was started again");
            demo.kill();
        }
        await().untilAsserted(() -> assertThat(processes()).isEmpty());
        Files.writeString(folder.resolve("data/node-1/apidrive.properties"), "registration=true\n", APPEND);

        try (WarProcess demo = startDemo("second", 2, freePorts(2))) {
            List<Row> rows = rows(demo.awaitOutput(READY));
            assertThat(rows).allSatisfy(row -> assertThat(signIn(row)).isEqualTo(200));
            awaitNetwork(rows);
            assertCompany(demo.output(), rows.get(0));
            assertThat(settings(1)).as("a setting that was added by hand").containsEntry("registration", "true");
            assertThat(client("get", "get", file + ".apidrive", "--server", rows.get(0).page().toString(), "--out",
                    folder.resolve("back").toString())).isZero();
            assertThat(folder.resolve("back")).hasSameBinaryContentAs(file);
        }
        assertThat(processes()).as("left running").isEmpty();
        try (WarProcess demo = startDemo("smaller", 1, freePorts(1))) {
            assertThat(demo.awaitExit()).as("fewer nodes than before").isEqualTo(2);
        }
    }

    @Test
    void reports_invalid_options_before_starting_anything() throws Exception {
        try (WarProcess demo = startDemo("wrong", 0, 8080)) {
            assertThat(demo.awaitExit()).isEqualTo(2);
            assertThat(demo.output()).contains("--nodes must be 1 to 20");
        }
        int port = freePorts(2);
        try (ServerSocket taken = new ServerSocket(port + 1, 1, InetAddress.getByName("127.0.0.2"));
             WarProcess demo = startDemo("taken", 2, port)) {
            assertThat(demo.awaitExit()).isEqualTo(1);
            assertThat(demo.output())
                    .contains("port " + taken.getLocalPort() + " of 127.0.0.2 is not available", "--port");
        }
        assertThat(folder.resolve("data")).doesNotExist();
    }

    @Test
    void reports_invalid_settings_and_leaves_nothing_running() throws Exception {
        UnpackedPrograms.copyInto(folder.resolve("data"));
        try (WarProcess demo = startDemo("fault", 1, freePorts(1), "--heal-delay", "30d")) {
            assertThat(demo.awaitExit()).isEqualTo(2);
            assertThat(demo.output()).contains("APIDRIVE_HEAL_DELAY").doesNotContain("\tat ");
        }
        assertThat(processes()).isEmpty();
    }

    @Test
    void shows_progress_and_explains_a_failed_start_in_one_line() throws Exception {
        int port = freePorts(1);
        try (WarProcess demo = startDemo("failed", 1, port); Socket other = new Socket()) {
            demo.awaitOutput("Starting 1 node");
            other.bind(new InetSocketAddress("127.0.0.1", port));

            assertThat(demo.awaitExit()).isEqualTo(1);
            assertThat(demo.output().lines().toList()).last().asString()
                    .contains("node 1 did not start", "Failed to bind", "node.log");
            assertThat(demo.output()).containsSubsequence("starting PostgreSQL", "starting the nodes")
                    .doesNotContain("\tat ");
        }
        assertThat(processes()).isEmpty();
    }

    /** Signs in as the demo says, and looks at what the company has. */
    private static void assertCompany(String output, Row node) {
        String password = output.split("Password: ")[1].lines().findFirst().orElseThrow();
        TestClient visitor = TestClient.of(node.page()).under("/api/drive/");
        TestClient mara = visitor.session(visitor.json("POST", "session", "Name", "mara", "Password", password));

        assertThat(output).doesNotContain("not all stored");
        assertThat(mara.json("GET", "groups/marketing/members").all("Name"))
                .containsExactlyInAnyOrder("mara", "jonas", "priya", "tom");
        assertThat(mara.json("GET", "files/mara/Spring%20launch.md?versions").all("Entries.Size")).hasSize(3);
        assertThat(mara.json("GET", "files/mara/?trash").all("Entries.Path")).contains("Old price list.pdf");
        assertThat(mara.json("GET", "shares").all("Entries.Kind")).contains("link", "account");
        for (String file : List.of("Price%20list.pdf", "Photos/Dunes.png")) {
            await().untilAsserted(() -> mara.get("files/mara/" + file + "?thumbnail=96").is(200));
        }
        assertThat(visitor.get("files/mara/Budget.csv").status()).as("without signing in").isIn(401, 404);
    }

    /** Uses the admin page of {@code shown}, and leaves its overview open. */
    private static void switchPrimary(Browser browser, Row shown, Row next) {
        browser.size(1280, 900);
        browser.open(URI.create(shown.link()));
        awaitText(browser, MAY_FAIL);
        browser.clickOn("nav a[href='#servers']");
        awaitText(browser, "up to date");
        browser.clickOn(".failover button");
        awaitText(browser, "Switch the primary?");
        new Select(browser.find("dialog[open] select")).selectByVisibleText(next.page().getAuthority());
        browser.clickOn("dialog[open] [type=submit]");
        awaitText(browser, next.page().getAuthority() + " is the primary now");
        awaitText(browser, "to hand over; " + next.page().getAuthority() + " took over");
        assertThat(browser.violations()).isEmpty();
        browser.clickOn("nav a[href='#overview']");
        awaitText(browser, "All failovers", MAY_FAIL);
    }

    private static void awaitText(Browser browser, String... texts) {
        await().untilAsserted(() ->
                assertThat((String) browser.driver.executeScript("return document.body.innerText")).contains(texts));
    }

    private WarProcess startDemo(String log, int nodes, int port, String... more) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("demo", "--nodes", Integer.toString(nodes), "--port",
                Integer.toString(port), "--data", folder.resolve("data").toString(), "--slots", "2048"));
        arguments.addAll(List.of(more));
        return WarProcess.command(folder.resolve(log + ".log"), arguments.toArray(String[]::new));
    }

    private int client(String log, String... arguments) throws Exception {
        try (WarProcess command = WarProcess.command(folder.resolve(log + ".log"), arguments)) {
            return command.awaitExit();
        }
    }

    /** Waits until every node knows the others. */
    private void awaitNetwork(List<Row> rows) {
        await().untilAsserted(() -> {
            for (Row row : rows) {
                assertThat(get(row.page().resolve("/api/drive/servers"))).contains(
                        rows.stream().map(other -> other.page().toString()).toList());
            }
        });
    }

    private Path randomFile() throws IOException {
        byte[] bytes = new byte[FILE_BYTES];
        new Random(6).nextBytes(bytes);
        return Files.write(folder.resolve("film.bin"), bytes);
    }

    private String get(URI url) {
        return TestClient.of(url).get("", "Accept", "application/json").text();
    }

    private int signIn(Row row) {
        String token = row.link().substring(row.link().indexOf('#') + 1);
        return TestClient.of(row.page()).post("/api/admin/session", "{\"Token\":\"" + token + "\"}", "Content-Type",
                "application/json").status();
    }

    /** Whether the role of node {@code of} can connect to the database of node {@code to}. */
    private boolean connects(int of, int to) throws IOException {
        Properties own = settings(of);
        try (Connection connection = DriverManager.getConnection(settings(to).getProperty("jdbc-url"),
                own.getProperty("jdbc-user"),
                Files.readString(Path.of(own.getProperty("jdbc-password-file"))).strip())) {
            return connection.isValid(1);
        } catch (SQLException e) {
            assertThat(e.getSQLState()).as(e.getMessage()).isEqualTo(INSUFFICIENT_PRIVILEGE);
            return false;
        }
    }

    private Properties settings(int node) throws IOException {
        Properties settings = new Properties();
        try (Reader reader = Files.newBufferedReader(folder.resolve("data/node-" + node + "/apidrive.properties"))) {
            settings.load(reader);
        }
        return settings;
    }

    private static List<Row> rows(String output) {
        List<Row> rows = new ArrayList<>();
        Matcher row = ROW.matcher(output);
        while (row.find()) {
            rows.add(new Row(Integer.parseInt(row.group(1)), Long.parseLong(row.group(2)), row.group(3),
                    URI.create(row.group(4)), row.group(5)));
        }
        return rows;
    }

    private static void kill(long pid) {
        ProcessHandle.of(pid).orElseThrow().destroyForcibly();
    }

    /** Returns the processes whose command line contains this test's folder. */
    private List<ProcessHandle> processes() {
        return ProcessHandle.allProcesses()
                .filter(process -> commandLine(process).contains(folder.toString())).toList();
    }

    private static String commandLine(ProcessHandle process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"));
        } catch (IOException _) {
            return "";  // it has just ended
        }
    }

    private static int freePorts(int count) {
        Random random = new Random();
        for (int tries = 0; tries < 100; tries++) {
            int port = 13_000 + random.nextInt(6_990);  // with 10,000 more for directories, none of ops/test/failures
            if (areFree(port, count)) {
                return port;
            }
        }
        throw new IllegalStateException("no free ports");
    }

    private static boolean areFree(int port, int count) {
        for (int node = 1; node <= count; node++) {
            try (ServerSocket socket = new ServerSocket(port + node - 1, 1,
                    InetAddress.getByName("127.0.0." + node))) {
                socket.setReuseAddress(true);
            } catch (IOException _) {
                return false;
            }
        }
        return true;
    }
}
