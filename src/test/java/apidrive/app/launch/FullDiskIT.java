package apidrive.app.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with its embedded PostgreSQL on a small file system that really fills up. */
@Thorough
class FullDiskIT {
    private static final String FILES = "/api/drive/files/public/";
    private static final String SECRET = "0123456789abcdef".repeat(4);
    private static final int FILE_BYTES = 4 << 20;
    private static final int MARGIN_BYTES = 64 << 20;  // that uploads leave free on a small disk
    private static final int MAX_FILES = 100;  // more than the disk holds

    @TempDir
    private static Path folder;
    private static Path disk;
    private static WarProcess node;
    private static URI url;
    private static String adminToken;

    @BeforeAll
    static void mountAndStart() throws Exception {
        Path mountPoint = Files.createDirectory(folder.resolve("disk"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=388m", "tmpfs", mountPoint.toString()) == 0,
                "mounting needs root");
        disk = mountPoint;
        start();
        adminToken = node.output().replaceFirst("(?s).*/admin/#(\\S+).*", "$1");
    }

    @AfterAll
    static void stopAndUnmount() throws Exception {
        if (node != null) {
            node.close();
        }
        if (disk != null) {
            assertThat(run("umount", "--lazy", disk.toString())).isZero();
        }
    }

    @Test
    void a_node_keeps_its_files_and_recovers_whenever_its_disk_fills_up() throws Exception {
        refusesUploadsBeforeTheyFillTheDisk();
        acceptsUploadsAfterFilesAreDeleted();
        recoversAfterAnotherProgramFillsTheDisk();
        startsAfterCrashWithoutFreeSpace();
        restoresItsReserveWhenTheDiskIsEnlarged();
        refusesRowsUntilFilesAreDeleted();
    }

    private static void refusesUploadsBeforeTheyFillTheDisk() throws Exception {
        AtomicInteger next = new AtomicInteger();
        soon().untilAsserted(() -> {  // a checkpoint may free some space after the first refusal
            Reply answer;
            do {
                answer = upload(next.get());  // repeats a refused file, because later steps delete it
            } while (answer.status() == 201 && next.incrementAndGet() < MAX_FILES);

            assertThat(answer.status()).as(answer.text()).isEqualTo(507);
            assertThat(answer.text()).contains("disk", "delete files");
            assertThat(owner().read("/health/ready")).contains("\"Status\":\"up\"", "\"Disk\":\"full\"");
            assertThat(node.output()).contains("The disk of the data folder is full");
        });
        assertThat(owner().read("/metrics")).contains("apidrive_disk_low 1");
        assertThat(node.output()).doesNotContain("PostgreSQL has ended");
        assertReadable(0);
    }

    private static void acceptsUploadsAfterFilesAreDeleted() throws Exception {
        long used = disk.toFile().getTotalSpace() - disk.toFile().getUsableSpace();
        resize(used + MARGIN_BYTES + FILE_BYTES / 2);  // some room is left, but too little for a file

        replace(1, 2);
    }

    private static void recoversAfterAnotherProgramFillsTheDisk() throws Exception {
        node.signal("STOP");  // or the other program might use up the reserve too
        fillDisk();
        node.signal("CONT");
        node.awaitOutput("freed reserved space");
        soon().until(() -> upload(ThreadLocalRandom.current().nextInt()).status() == 507);

        replace(3, 4);
    }

    private static void startsAfterCrashWithoutFreeSpace() throws Exception {
        node.kill();
        Path pidFile = disk.resolve("data/pgdata-18/postmaster.pid");
        run("kill", "-QUIT", Files.readAllLines(pidFile).get(0));  // ends without a checkpoint
        soon().until(() -> Files.notExists(pidFile));
        fillDisk();

        start();

        assertReadable(0);
        assertReadable(-3);
        replace(5, 6);
    }

    private static void restoresItsReserveWhenTheDiskIsEnlarged() throws Exception {
        resize(1 << 30);

        soon().untilAsserted(() -> {
            assertThat(owner().read("/health/ready")).contains("\"Disk\":\"ok\"");
            assertThat(disk.resolve("data/reserve-running")).isNotEmptyFile();
            assertThat(disk.resolve("data/reserve-start")).isNotEmptyFile();
        });
        assertThat(upload(Integer.MAX_VALUE).status()).isEqualTo(201);
    }

    private static void refusesRowsUntilFilesAreDeleted() throws Exception {
        resize(disk.toFile().getTotalSpace() - disk.toFile().getUsableSpace() + MARGIN_BYTES / 2 - FILE_BYTES);
        AtomicInteger next = new AtomicInteger(MAX_FILES);
        soon().pollInterval(Duration.ofMillis(10)).until(() -> {
            byte[] small = Arrays.copyOf(bytes(next.incrementAndGet()), 256 << 10);  // into the reusable space
            owner().put(FILES + next, small);
            return owner().put(FILES + "folder" + next + "/", "").status() == 507;
        });

        assertThat(owner().post(FILES + "0?move=renamed").is(507).text()).contains("disk");
        assertReadable(0);
        replace(7, 8);
    }

    private static void start() throws Exception {
        node = WarProcess.command(folder.resolve("log"), "serve", "--port", "0", "--data",
                disk.resolve("data").toString(), "--cache-bytes", "0", "--restore-window", "PT0S");
        url = node.awaitUrl();
    }

    /** Deletes two files, and uploads the file {@code -first} into their space. */
    private static void replace(int first, int second) {
        for (int file : List.of(first, second)) {
            assertThat(owner().delete(FILES + file).status()).isEqualTo(204);
        }
        soon().untilAsserted(() -> assertThat(owner().read("/health/ready")).contains("\"Disk\":\"low\""));
        soon().untilAsserted(() -> assertThat(upload(-first).status()).isEqualTo(201));
        assertReadable(-first);
    }

    private static void resize(long bytes) throws Exception {
        assertThat(run("mount", "-o", "remount,size=" + bytes, disk.toString())).isZero();
    }

    private static void fillDisk() throws IOException {
        try (OutputStream out = Files.newOutputStream(Files.createTempFile(disk, "other", null))) {
            byte[] block = new byte[FILE_BYTES];
            assertThatThrownBy(() -> {
                for (int i = 0; i < MAX_FILES; i++) {
                    out.write(block);
                }
            }).hasMessageContaining("No space left");
        }
    }

    private static void assertReadable(int file) {
        assertThat(owner().get(FILES + file).bytes()).isEqualTo(bytes(file));
    }

    private static Reply upload(int file) {
        return owner().put(FILES + file, bytes(file));
    }

    private static TestClient owner() {
        return TestClient.of(url).with("Apidrive-Secret", SECRET);
    }

    private static byte[] bytes(int file) {
        byte[] bytes = new byte[FILE_BYTES];
        new Random(file).nextBytes(bytes);
        return bytes;
    }

    private static ConditionFactory soon() {
        return Awaitility.await().pollInterval(Duration.ofMillis(300));
    }

    private static int run(String... command) throws Exception {
        return new ProcessBuilder(command).start().waitFor();
    }
}
