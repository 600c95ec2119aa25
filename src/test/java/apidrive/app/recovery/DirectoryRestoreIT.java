package apidrive.app.recovery;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;

import apidrive.DocumentedCommands;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.app.launch.WarProcess;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.Settings;
import apidrive.testing.Ports;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of {@code apidrive directory}, in drives whose directory is in the database of one machine. */
class DirectoryRestoreIT {
    private static final String PUBLIC = "/api/drive/files/public/";
    private static final String[] SECRET = {"Apidrive-Secret", "a-secret-that-is-long-enough-for-this-test-0"};
    private static final byte[] BYTES = random(200_000);
    private static final int CHUNKS = 5;  // four leaves and the root

    @TempDir
    private Path folder;
    private final Deque<Machine> machines = new ArrayDeque<>();

    @AfterEach
    void removeMachines() {
        machines.forEach(Machine::stop);
        machines.forEach(machine -> machine.database.close());
    }

    @Test
    void a_survivor_takes_over_everything_after_a_clean_stop() throws Exception {
        Machine old = new Machine().start();
        Machine survivor = new Machine(old).start();
        TestClient ada = invite(administrator(old.node), "ada");
        assertThat(ada.put("/api/drive/files/ada/diary?ack=all", BYTES).status()).isEqualTo(201);
        old.put("last");
        old.stop();
        old.setDatabaseUp(false);

        assertThat(survivor.runWar(DocumentedCommands.blocks("restoring.md").get(0) + " --yes"))
                .contains(old.url() + " does not answer", "Restored 2 files", "epoch 2");

        survivor.awaitFile("last");
        assertThat(survivor.database.texts("SELECT action FROM directory.audit")).contains("create-account");
        assertThat(survivor.database.number("SELECT count(*) FROM directory.session")).isZero();
        assertThat(survivor.web().put(PUBLIC + "later?ack=1", BYTES, SECRET).status()).isEqualTo(201);
        await().until(() -> survivor.database.number("SELECT max(epoch) FROM apidrive.directory_dump") == 2);
        old.setDatabaseUp(true);
        old.start().awaitFile("later");
    }

    @Test
    void a_replaced_directory_is_refused_until_it_is_adopted() {
        Machine old = new Machine().start();
        Machine storage = new Machine(old).withoutMasterKey().start();
        old.put("kept");
        old.stop();
        Machine successor = new Machine(storage);
        successor.restore(null);
        successor.start().awaitFile("kept");
        successor.stop();

        old.startUnchecked();

        assertThat(old.web().get(PUBLIC + "kept").status()).isEqualTo(503);
        assertThat(old.database.texts("SELECT is_behind FROM directory.identity")).containsExactly("t");
        assertThat(old.command(DirectoryTool::adopt)).contains("epoch 3");
        old.awaitFile("kept");
    }

    @Test
    void restores_a_chosen_dump_over_the_present_directory_and_back() {
        Machine lone = new Machine().start();
        TestClient ada = invite(administrator(lone.node), "ada");
        lone.put("early");
        String early = lone.dump(1);
        lone.put("late");
        lone.database.execute("INSERT INTO directory.audit (actor, action, subject, outcome) "
                + "VALUES ('ada', 'revoke-token', 'phone', 'done')");

        assertThatThrownBy(() -> lone.command(tool -> new DirectoryRestore(tool).run(Optional.of(early), () -> false)))
                .hasMessageContaining("Nothing was restored");
        assertThat(lone.web().get(PUBLIC + "late").status()).isEqualTo(200);
        String said = lone.restore(early);

        assertThat(said).contains("has 1 later changes of files", "revoke-token phone");
        lone.awaitFile("early");
        assertThat(lone.web().get(PUBLIC + "late").status()).isEqualTo(404);
        assertThat(ada.get("/api/drive/files/ada/").status()).isEqualTo(401);
        lone.restore(said.replaceAll("(?s).*is in the dump (\\w+).*", "$1"));
        lone.awaitFile("late");
    }

    @Test
    void a_revived_file_gets_its_copies_and_a_lost_one_is_reported() {
        Machine full = new Machine().start();
        Machine storage = new Machine(full).withoutMasterKey().start();
        full.put("revived");
        TestClient admin = administrator(full.node);
        TestClient ada = invite(admin, "ada");
        assertThat(ada.put("/api/drive/files/ada/lost?ack=all", random(10_000)).status()).isEqualTo(201);
        String authorization = "Bearer " + appPassword(ada);
        String dump = full.dump(2);
        assertThat(admin.delete("/api/admin/files/ada?path=lost").status()).isEqualTo(204);
        await().until(() -> storage.chunks() == CHUNKS);
        storage.stop();  // it misses the release, like a backup
        full.web().delete(PUBLIC + "revived", SECRET);
        await().until(() -> full.chunks() == 0);
        full.stop();

        full.restore(dump);
        storage.start();
        full.start();

        await().until(() -> full.database.texts("SELECT is_lost FROM directory.revived_pin").equals(List.of("t")));
        String pin = full.database.texts("SELECT content FROM directory.content WHERE size > 10000").get(0);
        for (Machine machine : List.of(full, storage)) {
            await().until(() ->
                    machine.database.number("SELECT count(*) FROM apidrive.pin WHERE pin = '" + pin + "'") == CHUNKS);
        }
        assertThat(full.web().get("/api/drive/storage/spaces/ada", "Authorization", authorization).text())
                .contains("their bytes are gone");
        storage.stop();
        full.awaitFile("revived");
    }

    /** The database, data folder and settings of a node, which may be running. */
    private final class Machine {
        private final TestDatabase database = TestDatabase.withPartitions().withoutDirectory();
        private final Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        private final int port = Ports.next();
        private TestNode node;

        Machine(Machine... seeds) {
            settings.putAll(Map.of("port", Integer.toString(port), "url", url(), "restore-window", "PT0S", "data",
                    folder.resolve(database.name()).toString(), "master-key-file",
                    TestNode.MASTER_KEY_FILE.toString()));
            List.of(seeds).forEach(seed -> settings.put("join", seed.url()));
            machines.push(this);
        }

        Machine withoutMasterKey() {
            settings.put("master-key-file", folder.resolve("missing").toString());
            return this;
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
                        : command(DirectoryTool::listDumps).lines().skip(1).findFirst().orElseThrow().split(" +");
            }, row -> row != null && row.length == 5 && row[3].equals(Integer.toString(files)))[0];
        }

        /** Restores this dump, or the newest if {@code id} is null. */
        String restore(String id) {
            return command(tool -> new DirectoryRestore(tool).run(Optional.ofNullable(id), () -> true));
        }

        /** Runs a documented command line with this machine's settings; returns what it prints. */
        String runWar(String line) throws Exception {
            List<String> arguments =
                    new ArrayList<>(List.of(line.replace("java -jar apidrive.war ", "").split("\\s+")));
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
    }
}
