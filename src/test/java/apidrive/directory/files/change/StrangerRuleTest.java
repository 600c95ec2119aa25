package apidrive.directory.files.change;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class StrangerRuleTest {
    @Shared
    private static TestNode node;
    private static TestClient stranger;
    private static TestClient account;

    @BeforeAll
    static void start() {
        stranger = TestClient.of(node);
        account = stranger.basic(appPassword(invite(administrator(node), "archivist")));
    }

    @Test
    void a_stranger_cannot_delete_the_dtfc_file_of_an_account() {
        stranger.put("/dtfc/before.txt", "the minutes").is(200);
        String file = "/dtfc/" + account.put("/dtfc/minutes.txt", "the minutes").one("sha512");
        assertThat(stranger.put("/dtfc/after.exe", "the minutes").one("filename")).isEqualTo("after.exe");

        stranger.delete(file).is(403);

        assertThat(account.get(file).is(200).header("Content-Disposition")).contains("minutes.txt");
        account.delete(file).is(200);
        account.get(file).is(404);
    }

    @Test
    void a_stranger_cannot_take_over_the_dtfc_name_of_an_account() {
        String hash = account.put("/dtfc/installer.bin", "good installer").one("sha512");

        stranger.put("/dtfc/installer.bin", "evil installer").is(200);

        assertThat(account.get("/dtfc/installer.bin/sha512").one("sha512")).isEqualTo(hash);
    }

    @Test
    void a_stranger_changes_neither_bytes_nor_metadata_of_the_blob_of_an_account() {
        String blob = "/sos/blob/archived";
        account.post(blob, "good", "X-Author", "archivist").is(200);

        stranger.post(blob, "good", "X-Author", "eve", "X-Mime-Type", "text/html").is(200);
        stranger.post(blob, "evil").is(403);

        assertThat(account.read(blob)).isEqualTo("good");
        assertThat(account.get(blob).header("X-Author")).isEqualTo("archivist");
        assertThat(account.get(blob).header("Content-Type")).doesNotContain("html");
        account.post(blob, "better").is(200);
    }
}
