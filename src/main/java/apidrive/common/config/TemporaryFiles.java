package apidrive.common.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates files and folders in {@code java.io.tmpdir} that only this user can open. The caller deletes them. Their
 * names contain the id of this process, so that the next {@code apidrive} command deletes them if it is killed.
 */
public final class TemporaryFiles {
    private static final String PREFIX = "apidrive-" + ProcessHandle.current().pid() + "-";

    private TemporaryFiles() {
    }

    public static Path createFile() throws IOException {
        return Files.createTempFile(PREFIX, "");
    }

    public static Path createFolder() throws IOException {
        return Files.createTempDirectory(PREFIX);
    }
}
