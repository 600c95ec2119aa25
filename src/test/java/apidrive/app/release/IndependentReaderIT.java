package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;

import apidrive.DocumentedCommands;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The Python program that follows the page on formats reads the backup of each release. */
class IndependentReaderIT {
    @ParameterizedTest
    @MethodSource("apidrive.app.release.RecordedRelease#archives")
    void extracts_the_current_files(Path archive, @TempDir Path folder) throws Exception {
        RecordedRelease release = RecordedRelease.unpack(archive, folder);

        DocumentedCommands.run(folder,
                "/usr/bin/python3 " + Path.of("ops/backup/extract").toAbsolutePath() + " backup master.key files");

        assertThat(release.files()).isNotEmpty().allSatisfy((path, sha256) ->
                assertThat(folder.resolve("files").resolve(path)).hasDigest("SHA-256", sha256));
        assertThat(folder.resolve("files/ada/trashed")).doesNotExist();
    }
}
