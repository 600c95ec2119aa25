package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.common.config.TemporaryFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StaleFilesIT {
    private static final String UNUSED_PID = "999999999";

    @TempDir
    private Path folder;

    @Test
    void a_start_deletes_the_temporary_files_of_killed_processes() throws Exception {
        Path created = TemporaryFiles.createFile();
        String name = created.getFileName().toString();
        Path inUse = Files.move(created, folder.resolve(name));
        Files.createFile(folder.resolve(name.replaceFirst("\\d+", UNUSED_PID)));
        List<String> withSamePid = List.of("sh", "-c", "mkdir \"$0/apidrive-$$-1\" && exec \"$@\"", folder.toString());
        Path log = folder.resolve("log");

        try (WarProcess process =
                WarProcess.start(withSamePid, log, Path.of(System.getProperty("apidrive-test.war")), "--help")) {
            assertThat(process.awaitExit()).isZero();
        }

        assertThat(folder.toFile().listFiles()).containsExactlyInAnyOrder(inUse.toFile(), log.toFile());
    }
}
