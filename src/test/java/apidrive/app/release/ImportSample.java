package apidrive.app.release;

import static apidrive.testing.TestAccounts.PASSWORD;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Base64;

import apidrive.backup.nextcloud.TestNextcloud;
import apidrive.common.sql.SqlFailure;

/** A person from Nextcloud, with the password and the app password from there, a file and a favourite. */
final class ImportSample implements Sample {
    private static final String APP_PASSWORD = "Laptop01".repeat(9);

    @Override
    public void store(SampleDrive drive) throws IOException {
        Path folder = Files.createTempDirectory(Path.of("target"), "nextcloud").toAbsolutePath();
        try (TestNextcloud nextcloud = new TestNextcloud(folder)) {
            nextcloud.user("nia", TestNextcloud.hash(PASSWORD));
            nextcloud.appPassword("nia", "Laptop", APP_PASSWORD);
            long file = nextcloud.file("nia/files/notes.txt", "from Nextcloud");
            nextcloud.sql("INSERT INTO oc_vcategory VALUES (1, 'nia', 'files', '_$!<Favorite>!$_')");
            nextcloud.sql("INSERT INTO oc_vcategory_to_object VALUES (?, 1, 'files')", file);
            nextcloud.importInto(drive.node());
        } catch (SQLException e) {
            throw new SqlFailure(e);
        }
    }

    @Override
    public void check(SampleDrive drive) {
        String login = Base64.getEncoder().encodeToString(("nia:" + APP_PASSWORD).getBytes(UTF_8));
        assertThat(drive.stranger().with("Authorization", "Basic " + login).read("/remote.php/webdav/notes.txt"))
                .isEqualTo("from Nextcloud");
        assertThat(drive.signIn("nia").read("/api/drive/favourites")).contains("notes.txt");
    }
}
