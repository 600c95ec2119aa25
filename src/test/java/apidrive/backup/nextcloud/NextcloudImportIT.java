package apidrive.backup.nextcloud;

import static apidrive.backup.nextcloud.TestNextcloud.DATE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import apidrive.api.sync.SyncedComputer;
import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.client.cli.ExitCode;
import apidrive.testing.Programs;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole imports, with both kinds of database, the command of the WAR, and a real sync app. */
class NextcloudImportIT {
    private static final String PASSWORD = "the old password";
    private static final String APP_PASSWORD = "Laptop01".repeat(9);

    private static TestNode node;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() {
        node = TestNode.start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"postgresql", "mariadb"})
    void a_company_arrives_from_either_database(String kind, @TempDir Path database) throws Exception {
        try (TestNextcloud nextcloud = kind.equals("mariadb") ? new TestNextcloud(folder, TestMariaDb.start(database))
                : new TestNextcloud(folder)) {
            String ada = "ada-" + kind;
            String carl = "Carl " + kind;
            String token = "LinkOf" + kind.substring(0, 7) + "01";
            fillCompany(nextcloud, ada, carl, token);

            assertThat(nextcloud.importInto(node, "--dry-run")).contains("1 comment on a file", "- deck", "/Archive");
            assertThat(node.directory().number("SELECT count(*) FROM directory.account WHERE name = ?", ada)).isZero();
            nextcloud.importInto(node);

            TestClient carlsFiles = signIn(carl).under("/remote.php/dav/files/" + carl.replace(" ", "%20") + "/");
            assertThat(carlsFiles.read("From%20Ada/%C3%9Cbersicht%20%F0%9F%93%88.txt")).isEqualTo("plan");
            assertThat(carlsFiles.read("Company/Salaries/2026.txt")).isEqualTo("secret");
            TestClient adasFiles = signIn(ada).under("/remote.php/dav/files/" + ada + "/");
            assertThat(adasFiles.read("Company/prices.txt")).isEqualTo("prices");
            assertThat(adasFiles.get("Company/Salaries/2026.txt").status()).isIn(403, 404);
            assertThat(adasFiles.read("/api/drive/files/" + ada + "/notes.txt?version=1")).isEqualTo("draft");
            assertThat(adasFiles.read("/api/drive/files/" + ada + "/?trash")).contains("Projects/old.txt");
            assertThat(TestClient.of(node).read("/s/" + token + "/download")).isEqualTo("notes");

            nextcloud.sql("DELETE FROM oc_share");
            nextcloud.importInto(node);

            TestClient.of(node).get("/s/" + token + "/download").is(404);
            assertThat(carlsFiles.get("From%20Ada/%C3%9Cbersicht%20%F0%9F%93%88.txt").status()).isIn(403, 404);
        }
    }

    @Test
    void other_versions_need_force_and_an_object_store_is_reported() throws Exception {
        try (TestNextcloud nextcloud = new TestNextcloud(folder)) {
            nextcloud.set("version", "'29.0.7.1'");
            nextcloud.set("objectstore", "['class' => 'S3']");

            Cli.Run refused = nextcloud.run(node, "--dry-run");

            assertThat(refused.code()).isEqualTo(ExitCode.USAGE);
            assertThat(refused.err()).contains("29.0.7.1", "--force");
            assertThat(nextcloud.importInto(node, "--dry-run", "--force")).contains("S3 as primary storage");
        }
    }

    @Test
    void a_killed_import_resumes_and_stores_each_version_once() throws Exception {
        try (TestNextcloud nextcloud = new TestNextcloud(folder)) {
            nextcloud.user("killed", TestNextcloud.hash(PASSWORD));
            for (int i = 0; i < 60; i++) {
                nextcloud.file("killed/files/é" + i % 6 + "/" + i, "new " + i);
                nextcloud.file("killed/files_versions/é" + i % 6 + "/" + i + ".v1600000000", "old " + i);
            }
            List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java")
                    .toString(), "@src/test/resources/jvm.options", "-jar", System.getProperty("apidrive-test.war")));
            command.addAll(nextcloud.command(node));
            Path log = folder.resolve("log");
            Process first = Programs.start(new ProcessBuilder(command).redirectErrorStream(true)
                    .redirectOutput(log.toFile()));
            await().pollInterval(Duration.ofMillis(20)).until(() -> versionsOf("killed") > 0 || !first.isAlive());
            first.destroyForcibly().waitFor();
            assertThat(versionsOf("killed")).as(Files.readString(log)).isPositive();

            nextcloud.importInto(node);

            assertThat(versionsOf("killed")).isEqualTo(120);
        }
    }

    /** Another drive stands for the old server: to the app, it has other file ids, and another fingerprint. */
    @Test
    void a_desktop_app_keeps_its_files_and_its_unsent_edits() throws Exception {
        SyncedComputer.assumeInstalled();
        Path laptop = folder.resolve("laptop");
        Path synced;
        try (TestNode old = TestNode.start(); TestNextcloud nextcloud = new TestNextcloud(folder.resolve("cloud"))) {
            fillCompany(nextcloud, "dana", "Eve Miller", "LinkOfTheLaptop");
            nextcloud.appPassword("Eve Miller", "Laptop", APP_PASSWORD);
            TestClient before = TestAccounts.invite(TestAccounts.administrator(old), "eve");
            for (String file : List.of("From%20Ada/%C3%9Cbersicht%20%F0%9F%93%88.txt=plan",
                    "Company/prices.txt=prices", "Company/Salaries/2026.txt=secret", "own.txt=own")) {
                before.put("/api/drive/files/eve/" + file.split("=")[0], file.split("=")[1], "Apidrive-Modified-At",
                        Instant.ofEpochSecond(DATE).toString()).ok();
            }
            synced = new SyncedComputer(old, laptop, "eve", TestAccounts.appPassword(before)).sync();
            nextcloud.importInto(node);
        }
        Path elsewhere = new SyncedComputer(node, folder.resolve("other"), "Eve Miller", APP_PASSWORD).sync();
        Files.move(journal(synced), synced.resolve(journal(elsewhere).getFileName()));  // its name has the address
        List<Path> unchanged = Stream.of(
                "From Ada/Übersicht 📈.txt", "Company/prices.txt", "Company/Salaries/2026.txt")
                .map(synced::resolve).toList();
        List<Object> inodes = inodes(unchanged);
        Files.writeString(synced.resolve("own.txt"), "edited on Friday");
        Files.writeString(synced.resolve("new.txt"), "written on Friday");

        new SyncedComputer(node, laptop, "Eve Miller", APP_PASSWORD).sync();

        assertThat(inodes(unchanged)).as("a download replaces the file").isEqualTo(inodes);
        assertThat(signIn("Eve Miller").read("/api/drive/files/eve%20miller/new.txt")).isEqualTo("written on Friday");
        try (Stream<Path> files = Files.list(synced).filter(file -> file.getFileName().toString().startsWith("own"))) {
            assertThat(files).anySatisfy(file -> assertThat(file).hasContent("edited on Friday"));
        }
    }

    /** {@code sales} shares a folder with {@code hr}, and may not see the salaries in their team folder. */
    private static void fillCompany(TestNextcloud nextcloud, String sales, String hr, String token) {
        nextcloud.user(sales, TestNextcloud.hash(PASSWORD));
        nextcloud.user(hr, TestNextcloud.hash(PASSWORD));
        nextcloud.group("Sales of " + sales, sales);
        nextcloud.group("HR of " + sales, hr);
        nextcloud.file(hr + "/files/own.txt", "own");
        nextcloud.file(sales + "/files/Projects/Übersicht 📈.txt", "plan");
        long notes = nextcloud.file(sales + "/files/notes.txt", "notes".getBytes(UTF_8), DATE);
        nextcloud.file(sales + "/files_versions/notes.txt.v1600000000", "draft");
        nextcloud.file(sales + "/files_trashbin/files/old.txt.d1750000000", "old");
        nextcloud.sql("INSERT INTO oc_files_trash VALUES ('old.txt', ?, '1750000000', 'Projects', ?)", sales, sales);
        nextcloud.sql("INSERT INTO oc_files_versions VALUES (?, 1600000000, '{\"author\":\"somebody\"}')", notes);
        String share = "INSERT INTO oc_share (id, share_type, share_with, uid_owner, uid_initiator, item_type, "
                + "file_source, file_target, permissions, token, expiration) "
                + "VALUES (?, ?, ?, ?, ?, ?, ?, ?, 1, ?, '2037-01-01 00:00:00')";
        long projects = nextcloud.id(sales + "/files/Projects");
        nextcloud.sql(share, 1, 0, hr, sales, sales, "folder", projects, "/From Ada", null);
        nextcloud.sql(share, 2, 3, null, sales, sales, "file", notes, "/notes.txt", token);
        nextcloud.sql("INSERT INTO oc_vcategory VALUES (1, ?, 'files', '_$!<Favorite>!$_')", sales);
        nextcloud.sql("INSERT INTO oc_vcategory_to_object VALUES (?, 1, 'files')", notes);
        nextcloud.sql("INSERT INTO oc_systemtag VALUES (1, 'urgent', 1, 1)");
        nextcloud.sql("INSERT INTO oc_systemtag_object_mapping VALUES (?, 'files', 1)", Long.toString(notes));

        String top = nextcloud.teamFolder(1, "Company", true);
        nextcloud.file(top + "/prices.txt", "prices");
        nextcloud.file(top + "/Salaries/2026.txt", "secret");
        nextcloud.sql("INSERT INTO oc_group_folders_groups VALUES (1, 31, ?, ''), (1, 1, ?, '')", "Sales of " + sales,
                "HR of " + sales);
        nextcloud.sql("INSERT INTO oc_group_folders_acl VALUES (?, 'group', ?, 1, 0)",
                nextcloud.id(top + "/Salaries"), "Sales of " + sales);

        nextcloud.sql("INSERT INTO oc_comments VALUES (1, ?, 'files', ?)", sales, Long.toString(notes));
        nextcloud.sql("INSERT INTO oc_appconfig VALUES ('deck', 'enabled', 'yes'), ('mail', 'enabled', 'no')");
        nextcloud.sql("CREATE TABLE oc_external_mounts (mount_id bigint, mount_point varchar(128))");
        nextcloud.sql("INSERT INTO oc_external_mounts VALUES (1, '/Archive')");
    }

    private static TestClient signIn(String name) {
        TestClient browser = TestClient.of(node);
        browser = browser.session(browser.json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD));
        return TestClient.of(node).basic(TestAccounts.appPassword(browser));
    }

    private static long versionsOf(String space) {
        return node.directory().number(
                "SELECT count(*) FROM directory.version JOIN directory.space USING (space) WHERE name = ?", space);
    }

    private static Path journal(Path synced) throws Exception {
        try (Stream<Path> files = Files.list(synced)) {
            return files.filter(file -> file.getFileName().toString().matches("\\.sync_.*\\.db")).findFirst()
                    .orElseThrow();
        }
    }

    private static List<Object> inodes(List<Path> files) throws Exception {
        List<Object> inodes = new ArrayList<>();
        for (Path file : files) {
            inodes.add(Files.readAttributes(file, BasicFileAttributes.class).fileKey());
        }
        return inodes;
    }
}
