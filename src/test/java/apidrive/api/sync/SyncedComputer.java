package apidrive.api.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import apidrive.app.TestNode;

/** A computer that syncs an account with a real {@code nextcloudcmd}. It keeps all its files below {@code home}. */
public record SyncedComputer(TestNode node, Path home, String account, String appPassword) {
    private static final Path NEXTCLOUDCMD = Path.of("/usr/bin/nextcloudcmd");

    /** Skips the test unless Debian's nextcloud-desktop-cmd is installed. */
    public static void assumeInstalled() {
        assumeTrue(Files.isExecutable(NEXTCLOUDCMD), "nextcloudcmd is missing: see .ci/run");
    }

    /** Syncs once, which must succeed, and returns the synced folder. */
    public Path sync() throws IOException, InterruptedException {
        assertThat(trySync()).as(Files.readString(home.resolve("log"))).isTrue();
        return home.resolve("synced");
    }

    /** Syncs once, and returns whether that has worked. */
    public boolean trySync() throws IOException, InterruptedException {
        Path folder = Files.createDirectories(home.resolve("synced"));
        ProcessBuilder command = new ProcessBuilder(NEXTCLOUDCMD.toString(), "--non-interactive", "-u", account,
                "-p", appPassword, folder.toString(), node.uri("").toString());
        command.environment().clear();
        command.environment().put("HOME", home.toString());
        Process process = command.redirectErrorStream(true).redirectOutput(home.resolve("log").toFile()).start();
        try {
            return process.waitFor() == 0;
        } finally {
            process.destroyForcibly();
        }
    }
}
