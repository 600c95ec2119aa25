package apidrive.app.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import apidrive.app.TestNode;
import apidrive.backup.Backups;
import apidrive.backup.Console;
import apidrive.backup.storage.BackupLocation;
import apidrive.backup.storage.BackupTarget;
import apidrive.client.http.NodeQuery;
import apidrive.client.http.ServerUrl;
import apidrive.common.config.KeyFile;
import apidrive.common.config.SecretFile;
import apidrive.common.sql.Database;
import apidrive.common.sql.Schema;
import apidrive.common.sql.SchemaVersion;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.dumps.PlainDump;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestMailServer;

/** The program behind {@code ops/test/record-release}: stores all samples in a new drive, and saves that drive. */
public final class ReleaseRecorder {
    private final RecordedRelease release;

    private ReleaseRecorder(Path folder) {
        this.release = new RecordedRelease(folder, new Properties());
    }

    /** The only argument is the version of the release. */
    public static void main(String[] arguments) throws Exception {
        Path archive = Files.createDirectories(RecordedRelease.ARCHIVES).resolve(arguments[0] + ".zip");
        new ReleaseRecorder(Files.createTempDirectory(Path.of("target"), "release")).record(archive);
        System.out.println("Wrote " + archive + ": " + Files.size(archive) + " bytes");
    }

    private void record(Path archive) throws Exception {
        SecretFile.create(release.masterKey(), List.of(Secret.random()));
        SecretFile.create(release.networkKey(), List.of(Secret.random()));
        try (TestDatabase database = TestDatabase.migrated(); TestMailServer mail = new TestMailServer()) {
            mail.addUser("drive", "secret");
            try (TestNode node = TestNode.start(database, release.settings())) {
                SampleDrive drive = new SampleDrive(node, release, false);
                drive.admin().ok("PUT", "mail", "SmtpUrl", "smtp://drive@" + mail.address(), "Password", "secret",
                        "From", "drive@example.org");
                storeAndBackUp(drive);
            }
            database.execute("TRUNCATE apidrive.directory_dump CASCADE");  // large, and the backup has one
            database.execute("TRUNCATE apidrive.chunk_sum, apidrive.chunk_change");  // loading the chunks makes them
            for (Schema schema : Schema.values()) {
                saveRows(new Database(database.superuser()), schema);
            }
        }
        release.pack(archive);
    }

    private void storeAndBackUp(SampleDrive drive) throws IOException, InterruptedException {
        for (Sample sample : Sample.ALL) {
            sample.store(drive);
            drive.remember(sample.name(), "stored");
        }
        drive.remember("time", drive.node().now().toString());
        drive.remember("url", drive.node().uri("").toString());
        PrintWriter out = new PrintWriter(System.out);
        NodeQuery server = new NodeQuery(ServerUrl.parse(drive.recall("url")), drive.recall("admin-token"));
        try (BackupTarget target = BackupLocation.of(release.backup()).open()) {
            assertThat(new Backups(target, new Console(out, out, true)).add(server, false)).isTrue();
        }

        Map<String, String> tables = PlainDump.entries(release.backup().resolve("points/1/directory.dump"),
                new MasterKey(new KeyFile(release.masterKey())));
        assertThat(tables.keySet()).filteredOn(name -> tables.get(name).lines().count() == 1)
                .as("entries without rows; add a sample for each table")
                .containsOnly("schema-version", "backup_restore");  // a drive that is being restored makes no backup
        requireNothingOfThisMachine(tables.toString());
    }

    private void saveRows(Database database, Schema schema) throws IOException {
        String script = RowScript.of(database, schema);
        requireNothingOfThisMachine(script);
        Files.writeString(release.rows(schema), script);
        int version = database.autocommit(connection -> SchemaVersion.read(connection, schema)).current();
        release.facts().setProperty(schema.name(), Integer.toString(version));
    }

    private static void requireNothingOfThisMachine(String rows) throws IOException {
        for (String name : List.of(System.getProperty("user.dir"), System.getProperty("user.home") + "/",
                System.getProperty("java.io.tmpdir") + "/", InetAddress.getLocalHost().getHostName())) {
            Pattern word = Pattern.compile("(?<![\\w+/-])" + Pattern.quote(name) + "\\b.{0,100}");
            assertThat(word.matcher(rows).results().map(MatchResult::group)).as("names of this machine").isEmpty();
        }
    }
}
