package apidrive.backup;

import static apidrive.backup.TestBackups.SILENT;
import static apidrive.backup.TestBackups.awaitBackup;
import static apidrive.backup.TestBackups.lockedBucket;
import static apidrive.backup.TestBackups.schedule;
import static apidrive.backup.TestBackups.target;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.backup.restore.BackupRestore;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.cli.ExitCode;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.common.os.DiskFiles;
import apidrive.common.wire.Chunk;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backups that run by themselves, and the watch over them. */
class ScheduleIT {
    private static final String METRIC = "apidrive_backup_last_good_timestamp_seconds";

    private final TestMailServer mail = new TestMailServer();
    @TempDir
    private Path folder;
    private TestNode node;
    private TestClient admin;

    @BeforeEach
    void start() {
        Map<String, String> settings = new HashMap<>(TestNetwork.closed(TestNode.NETWORK_KEY_FILE));
        settings.putAll(mail.settings());
        settings.put("backup-folders", folder.toString());
        node = TestNode.startWithMovableClock(settings);
        admin = adminSession(node);
        administrator(node).put(FILES + "public/file", random(1_000)).ok();
    }

    @AfterEach
    void stop() {
        node.close();
        mail.close();
    }

    @Test
    void warns_until_there_is_a_recent_backup_or_the_dba_makes_them() throws Exception {
        assertThat(isOk()).isFalse();
        await().until(() -> TestClient.of(node).metric(METRIC) == 0);
        await().until(() -> admin.read("health").contains("knows of no backup"));

        try (BackupTarget target = BackupLocation.of(folder).open()) {
            new Backups(target, SILENT).add(TestBackups.server(node), false);
        }
        await().until(() -> isOk() && TestClient.of(node).metric(METRIC) > 0);

        pass(Duration.ofHours(49));
        assertThat(isOk()).isFalse();

        admin.ok("PUT", "backup-plan", "Maker", "dba");
        assertThat(isOk()).isTrue();
    }

    @Test
    void backs_up_daily_makes_up_for_missed_days_and_repairs_what_the_monthly_sample_finds() throws IOException {
        TestAccounts.appoint(administrator(node), "ada");
        node.directory().execute("UPDATE directory.account SET email = 'ada@example.org' WHERE name = 'ada'");
        admin.json("PUT", "backup-plan", "Maker", "schedule", "Target", TestBackups.folder(folder.resolve("../other")))
                .is(422);
        schedule(admin, TestBackups.folder(folder));
        pass(Duration.ofHours(2));
        assertThat(points()).containsExactly(1L);
        pass(Duration.ofDays(1));
        pass(Duration.ofDays(1));
        assertThat(points()).containsExactly(3L, 2L);

        damagePack();
        pass(Duration.ofDays(40));
        assertThat(admin.read("backup-plan")).contains("sample differs");
        assertThat(points()).containsExactly(4L, 3L, 2L);
        runJob("backup-mail");
        runJob("backup-mail");
        assertThat(mail.textsTo("ada@example.org")).hasSize(1);

        pass(Duration.ofMinutes(61));
        assertThat(isOk()).isTrue();
        assertThat(points()).containsExactly(5L, 4L, 3L);
    }

    @Test
    void a_backup_with_a_wrong_date_drops_no_point() throws IOException {
        schedule(admin, TestBackups.folder(folder));
        Instant guarded = Instant.now().plus(Duration.ofHours(1));
        pass(Duration.ofDays(40));

        try (BackupTarget target = BackupLocation.of(folder).open()) {
            new Backups(target, SILENT).keep(new Retention(1, 0, 0), ZoneOffset.UTC, guarded);
        }

        assertThat(points()).containsExactly(2L, 1L);
    }

    @Test
    void notices_an_emptied_pack_a_damaged_summary_and_a_vanished_folder() throws IOException {
        schedule(admin, TestBackups.folder(folder));
        Files.write(DiskFiles.list(DiskFiles.list(folder.resolve("packs")).get(0)).get(0), new byte[0]);
        Files.writeString(folder.resolve("points/1/summary.json"), "damaged");
        pass(Duration.ofDays(1));
        assertThat(points()).containsExactly(2L);
        assertThat(admin.read("backup-plan")).contains("summary.json is damaged");
        try (BackupTarget target = BackupLocation.of(folder).open()) {
            assertThat(new Packs(target).sizes().values()).as("copied again").anyMatch(size -> size > 1_000);
        }

        DiskFiles.deleteTree(folder);
        pass(Duration.ofDays(1));
        assertThat(admin.read("backup-plan")).contains("are gone");

        schedule(admin, TestBackups.folder(folder));
        pass(Duration.ofMinutes(61));
        assertThat(isOk()).isTrue();
    }

    @Test
    void incomplete_backups_are_reported_and_displace_no_complete_one() {
        schedule(admin, TestBackups.folder(folder));
        administrator(node).put(FILES + "public/lost", "these bytes get lost").ok();
        node.database().loseChunk(Chunk.of("these bytes get lost".getBytes(UTF_8)).id());

        IntStream.range(0, 3).forEach(_ -> pass(Duration.ofDays(1)));

        assertThat(admin.read("backup-plan")).contains("public/lost");
        assertThat(points()).containsExactly(4L, 3L, 1L);
    }

    @Test
    void refuses_a_bucket_on_the_drive_itself() {
        try (TestS3 own = TestS3.on(node, "ada")) {
            assertThat(admin.json("PUT", "backup-plan", "Maker", "schedule", "Target", target(lockedBucket(own)))
                    .is(422).text()).contains("drive itself");
        }
    }

    @Test
    void takes_over_the_run_of_a_dead_node_and_a_restored_copy_leaves_the_bucket_alone() throws Exception {
        try (TestS3 s3 = TestS3.start(); TestDatabase copy = TestDatabase.empty()) {
            BackupLocation bucket = lockedBucket(s3);
            admin.json("PUT", "backup-plan", "Maker", "schedule", "Target", target(bucket).with("SecretKey", "wrong"))
                    .is(422);
            schedule(admin, target(bucket));
            assertThat(admin.read("backup-plan") + admin.read("audit") + node.directory()
                    .texts("SELECT plan::text FROM directory.backup_plan AS plan")).doesNotContain(bucket.secretKey());

            node.directory().execute("UPDATE directory.backup_status SET run = gen_random_uuid(), "
                    + "alive_at = now() + interval '50 s', is_requested = true");
            runJob("backup");
            assertThat(node.directory().number("SELECT is_requested::int FROM directory.backup_status")).isOne();
            node.directory().execute("UPDATE directory.backup_status SET is_requested = false");
            pass(Duration.ofMinutes(2));
            assertThat(points()).containsExactly(2L, 1L);

            NodeConfig config = ConfigReader.read(Settings.of(new Properties(), Map.of(
                    "APIDRIVE_DATA", folder.toString(),
                    "APIDRIVE_MASTER_KEY_FILE", TestNode.MASTER_KEY_FILE.toString(),
                    "APIDRIVE_JDBC_URL", copy.jdbcUrl(), "APIDRIVE_JDBC_USER", TestDatabase.RUNNER,
                    "APIDRIVE_JDBC_OWNER", TestDatabase.OWNER)));
            BackupRestore.Plan plan = new BackupRestore.Plan(bucket, Optional.empty(), 1, false, false, false);
            assertThat(new BackupRestore(config, plan, SILENT).run()).isEqualTo(ExitCode.DONE);
            assertThat(copy.texts("SELECT maker FROM directory.backup_plan")).containsExactly("command");
        }
    }

    /** Returns after the backup that is due by then, if any. */
    private void pass(Duration time) {
        node.advanceClock(time);
        admin = adminSession(node);
        runJob("backup");
        awaitBackup(admin);
    }

    /** Waits for two steps, because the first may have begun earlier. */
    private void runJob(String name) {
        LongSupplier steps = () -> admin.get("jobs").documents().stream()
                .filter(job -> job.text("Name").orElseThrow().equals(name)).findAny().orElseThrow()
                .number("Steps").orElseThrow();
        long before = steps.getAsLong();
        await().until(() -> {
            admin.post("jobs/" + name + "/run");
            return steps.getAsLong() >= before + 2;
        });
    }

    private boolean isOk() {
        return admin.ok("GET", "backup-plan").get("IsOk", Boolean.class).orElseThrow();
    }

    private List<Long> points() {
        return admin.ok("GET", "restore-points").documents("Points").stream()
                .map(point -> point.number("Point").orElseThrow()).toList();
    }

    private void damagePack() throws IOException {
        Path pack = DiskFiles.list(DiskFiles.list(folder.resolve("packs")).get(0)).get(0);
        byte[] bytes = Files.readAllBytes(pack);
        bytes[500] ^= 1;
        Files.write(pack, bytes);
    }
}
