package apidrive.client;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.app.TestNode;
import apidrive.client.cli.ExitCode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that a new user is likely to type, and that would not do what the user means. */
class MistakesTest {
    private static TestNode node;
    private static Computer ada;

    @TempDir
    private Path folder;
    private Path report;

    @BeforeAll
    static void start(@TempDir Path homes) throws IOException {
        node = TestNode.start();
        TestClient admin = administrator(node);
        invite(admin, "ada");
        for (String group : List.of("marketing", "sales")) {
            admin.ok("POST", "/api/admin/accounts", "Name", group, "IsGroup", true);
            admin.ok("PUT", "/api/admin/accounts/" + group + "/members/ada");
        }
        ada = Computer.login(homes, node.uri(""), "ada");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void writeReport() throws IOException {
        report = Files.writeString(folder.resolve("report.pdf"), "confidential");
    }

    @Test
    void put_with_a_target_stores_nothing_and_names_cp() {
        long chunks = node.database().number("SELECT count(*) FROM apidrive.chunk");

        assertThat(refused("put", report, "drive:/My files/")).contains("cp " + report + " 'drive:/My files/'");
        assertThat(List.of(refused("put", "--object", report, "drive:@sales/"), refused("put", "drive:/a", report),
                refused("put", report, "--out=drive:/a/"), refused("put", report, "/Documents/")))
                .allMatch(message -> message.contains("apidrive cp "));
        refused("put", report, "--server", "drive:/a");

        assertThat(node.database().number("SELECT count(*) FROM apidrive.chunk")).isEqualTo(chunks);
        assertThat(folder.toFile().list()).containsExactly("report.pdf");
    }

    @Test
    void the_other_commands_for_chunks_name_the_right_command() {
        assertThat(refused("get", "drive:/a.pdf")).contains("apidrive cp -r drive:/a.pdf .");
        assertThat(refused("get", node.uri("/s/secret"), "--out", "drive:/a/")).contains("apidrive cp ");
        assertThat(refused("verify", "drive:/a.pdf")).contains("apidrive storage");
        assertThat(refused("replicate", report, "drive:/a.pdf")).contains("apidrive storage policy");
        assertThat(refused("renew", "drive:/a.pdf")).contains("apidrive rm");
        assertThat(refused("rm", "--object", "drive:/a.pdf")).contains("apidrive rm PATH");
    }

    @Test
    void a_server_may_be_named_drive() {
        Cli.Run run = ada.run("verify", folder.resolve("none.apidrive"), "--server", "drive:8080");

        assertThat(run.err()).contains("there is no file");
    }

    @Test
    void no_private_folder_gets_the_name_of_a_group_by_accident() {
        ada.ok("cp", report, "drive:/plan.pdf");

        assertThat(List.of(refused("cp", report, "drive:/marketing/"), refused("cp", report, "drive:/Marketing"),
                refused("sync", folder, "drive:/marketing/2027"), refused("mkdir", "drive:/@marketing/a"),
                refused("mv", "drive:/plan.pdf", "drive:/marketing/"), ada.fails("ls", "drive:/marketing")))
                .allMatch(message -> message.contains("write drive:@marketing/"));
        assertThat(ada.ok("ls")).doesNotContainIgnoringCase("marketing");
    }

    @Test
    void a_private_folder_gets_the_name_of_a_group_on_purpose() {
        ada.ok("mkdir", "drive:@ada/sales", "drive:/ada");
        ada.ok("cp", report, "drive:/sales/");

        assertThat(ada.ok("ls", "drive:/sales")).contains("report.pdf");
        assertThat(ada.ok("ls", "drive:@sales/")).isEmpty();
    }

    @Test
    void a_broken_link_is_called_what_it_is() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("broken"), Path.of("none"));

        assertThat(List.of(ada.fails("cp", link, "drive:/links/"), ada.warnings("cp", "-r", folder, "drive:/links/")))
                .allMatch(message -> message.contains("symbolic link whose target does not exist"));
    }

    private static String refused(Object... arguments) {
        Cli.Run run = ada.run(arguments);
        assertThat(run.code()).as(run.err()).isEqualTo(ExitCode.USAGE);
        return run.err();
    }
}
