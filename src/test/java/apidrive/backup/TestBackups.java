package apidrive.backup;

import static org.awaitility.Awaitility.await;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.backup.storage.BackupLocation;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.config.ConfigReader;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.Settings;
import apidrive.common.wire.Document;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;

/** Steps of the tests of backups. Each {@code admin} is a client whose paths are below {@code /api/admin/}. */
public final class TestBackups {
    static final Console SILENT =
            new Console(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()), true);

    private TestBackups() {
    }

    /** Creates a bucket that locks each object for a day. */
    public static BackupLocation lockedBucket(TestS3 s3) {
        String bucket = "vault-" + UUID.randomUUID();
        s3.client().createBucket(request -> request.bucket(bucket).objectLockEnabledForBucket(true));
        s3.client().putObjectLockConfiguration(request -> request.bucket(bucket).objectLockConfiguration(lock -> lock
                .objectLockEnabled("Enabled")
                .rule(rule -> rule.defaultRetention(it -> it.mode("COMPLIANCE").days(1)))));
        return new BackupLocation("s3://" + bucket + "/drive", s3.node().uri("/s3").toString(), "",
                s3.key().accessKeyId(), s3.key().secretAccessKey());
    }

    public static Document folder(Path folder) {
        return new Document().with("Location", folder.toString());
    }

    static Document target(BackupLocation bucket) {
        return new Document().with("Location", bucket.name()).with("Url", bucket.url())
                .with("AccessKey", bucket.accessKey()).with("SecretKey", bucket.secretKey());
    }

    /** Saves a schedule for which it is now about noon, far from its time, and waits for its first backup. */
    public static void schedule(TestClient admin, Document target) {
        admin.ok("PUT", "backup-plan", "Maker", "schedule", "Target", target, "Time", "00:00", "Daily", 2, "Weekly", 0,
                "Monthly", 0, "Zone", ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour()).getId());
        awaitBackup(admin);
    }

    /** Returns once no backup runs or waits. */
    public static void awaitBackup(TestClient admin) {
        await().until(() -> admin.ok("GET", "backup-plan"),
                plan -> !plan.get("IsWanted", Boolean.class).orElseThrow());
    }

    /** Returns the configuration of a command that opens {@code database}, with the data folder {@code folder}. */
    public static NodeConfig config(Path folder, TestDatabase database, Map<String, String> settings) {
        Map<String, String> environment = new HashMap<>(Map.of("APIDRIVE_DATA", folder.toString(),
                "APIDRIVE_JDBC_URL", database.jdbcUrl(), "APIDRIVE_JDBC_USER", TestDatabase.RUNNER,
                "APIDRIVE_JDBC_OWNER", TestDatabase.OWNER,
                "APIDRIVE_MASTER_KEY_FILE", TestNode.MASTER_KEY_FILE.toString()));
        settings.forEach((key, value) -> environment.put("APIDRIVE_" + key.toUpperCase().replace('-', '_'), value));
        return ConfigReader.read(Settings.of(new Properties(), environment));
    }

    /** The node as the command reaches it. */
    static NodeQuery server(TestNode node) {
        return new NodeQuery(ServerUrl.parse(node.uri("").toString()), TestAccounts.administratorToken(node));
    }
}
