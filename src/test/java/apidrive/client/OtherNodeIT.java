package apidrive.client;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.app.TestNetwork;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The server of the login fails, and commands go on with another full node. That server is a proxy for node 0. */
class OtherNodeIT {

    private static final String FILES = "/api/drive/files/ada/";

    @TempDir
    private static Path folder;
    private static TestNetwork network;
    private static TestClient web;

    private RecordingProxy server;
    private Computer ada;

    @BeforeAll
    static void start() throws IOException {
        network = TestNetwork.start(2,
                TestNetwork.closed(Files.writeString(folder.resolve("key"), "0123456789abcdef0123456789abcdef")));
        web = invite(administrator(network.node(0)), "ada");
        awaitBothConfirmed();
    }

    @AfterAll
    static void stop() {
        network.close();
    }

    @BeforeEach
    void logIn() throws IOException {
        server = new RecordingProxy(network.node(0));
        ada = Computer.login(folder, server.url(), "ada");
    }

    @AfterEach
    void stopProxy() {
        server.close();
    }

    @Test
    void later_commands_work_although_the_server_of_the_login_is_dead() throws IOException {
        Path file = ada.file("some text");
        server.close();

        assertThat(ada.warnings("cp", file, "drive:/dead/a")).contains("going on with");
        assertThat(ada.ok("ls", "drive:/dead/")).contains("a");
        assertThat(ada.ok("share", "drive:/dead/a")).contains("/s/");
        ada.ok("put", file, "--out", folder.resolve("chunks.apidrive"));
        ada.ok("get", folder.resolve("chunks.apidrive"), "--out", folder.resolve("chunks"));
        ada.ok("put", "--object", file);
        assertThat(folder.resolve("chunks")).hasContent("some text");
        assertThat(ada.fails("slots")).as("is about that server").contains("cannot reach");
        ada.ok("logout");
    }

    @Test
    void a_node_that_only_claims_to_be_a_full_node_is_not_confirmed() {
        String other = network.node(1).uri("").toString();
        network.stop(1);
        network.directory().execute("DELETE FROM directory.full_node");

        await().until(() -> !web.read("/api/drive/servers?confirmed=true").contains(other));

        assertThat(web.read("/api/drive/servers")).contains(other);
        network.restart(1);
        network.awaitAllActive();
        awaitBothConfirmed();
    }

    @Test
    void a_write_whose_answer_is_lost_succeeds_and_adds_one_version() throws IOException {
        Path local = Files.createDirectory(folder.resolve("synced"));
        Files.writeString(local.resolve("conditional"), "new");
        server.unanswered = line -> line.matches("PUT .*/(conditional|plain)");

        ada.ok("sync", local, "drive:/written/");
        ada.ok("cp", ada.file("new"), "drive:/written/plain");

        assertThat(List.of(versions("written/conditional"), versions("written/plain"))).containsOnly(1);
    }

    @Test
    void a_move_or_deletion_whose_answer_is_lost_is_not_repeated() {
        web.put(FILES + "from", new byte[1]);
        server.unanswered = line -> line.matches("(POST|DELETE) .*");

        ada.ok("mv", "drive:/from", "drive:/to");
        assertThat(web.status("GET", FILES + "to")).isEqualTo(200);

        server.unanswered = line -> line.startsWith("DELETE") && web.put(FILES + "to", new byte[2]).status() == 201;
        assertThat(ada.fails("rm", "--forever", "drive:/to")).contains("may have been made");
        assertThat(web.get(FILES + "to").bytes()).as("the file of another client").hasSize(2);
    }

    @Test
    void a_resumable_upload_continues_on_another_node() throws IOException {
        byte[] data = Cli.bytes((16 << 20) + 1, 1);
        server.unanswered = line -> line.startsWith("PATCH");

        assertThat(ada.warnings("cp", Files.write(folder.resolve("large"), data), "drive:/large"))
                .contains("going on with");

        assertThat(web.get(FILES + "large").bytes()).isEqualTo(data);
    }

    private static void awaitBothConfirmed() {
        await().until(() -> web.read("/api/drive/servers?confirmed=true").split("\"full\"").length == 3);
    }

    private static int versions(String path) {
        return web.read(FILES + path + "?versions").split("\"ETag\"").length - 1;
    }
}
