package apidrive.api.files;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import apidrive.api.sync.SyncApp;
import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.directory.files.quota.Ledger;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Everyday work with a folder of 100,000 files. The log has the time of each step. */
@Thorough
class LargeFolderIT {
    private static final int FOLDERS = 100;
    private static final int FILES_OF_FOLDER = 1_000;
    private static final Duration MAX_WAIT = Duration.ofMinutes(10);

    private final TestNode node = TestNode.start();
    private final TestClient admin = TestAccounts.administrator(node);
    private final SyncApp app = SyncApp.invite(admin, "ada");
    private final TestClient ada = app.browser().timeout(MAX_WAIT);
    private final String own = FILES + app.name() + "/";

    @BeforeEach
    void fill() {
        TestAccounts.createGroup(admin, "team", app.name());
        admin.ok("PUT", "/api/admin/spaces/" + app.name(), "Quota", 1L << 40);
        for (int folder = 0; folder < FOLDERS; folder++) {
            String seed = own + "large/" + folder + "/seed";
            ada.put(seed, "x").is(201);
            TestFiles.multiply(node.directory(), Long.parseLong(ada.get(seed + "?info").one("Id")),
                    FILES_OF_FOLDER - 1);
        }
        new Database(node.directory().runner())
                .run(connection -> Ledger.add(connection, app.name(), FOLDERS * (FILES_OF_FOLDER - 1)));
        awaitAllFiles(own + "large/");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void is_copied_moved_deleted_restored_and_purged() {
        timed("copy", () -> ada.post(own + "large/?copy=copy/")).is(200);
        timed("copy a hundredth to a group", () -> ada.post(own + "large/0/?copy=copy/&space=team")).is(200);
        timed("move", () -> ada.post(own + "copy/?move=archive/copy/")).is(200);
        timed("trash", () -> ada.post(own + "archive/?trash")).is(204);
        timed("restore", () -> ada.post(own + "?restore=" + ada.get(own + "?trash").one("Entries.Number"))).is(200);
        timed("move to a group", () -> ada.post(own + "archive/?move=archive/&space=team")).is(200);
        awaitAllFiles(FILES + "team/archive/");
        timed("purge", () -> ada.delete(own + "?trash=" + ada.get(own + "?trash").one("Entries.Number"))).is(204);
        Awaitility.await().pollInterval(Duration.ofSeconds(1)).until(() -> node.directory()
                .number("SELECT count(*) FROM directory.trash") == 0);
        node.directory().assertExactLedger();
    }

    @Test
    void is_listed_at_any_depth() {
        TestClient lister = app.client().timeout(MAX_WAIT).with("Depth", "infinity");
        for (String top : List.of("/dav/" + app.name() + "/", app.base())) {
            String listing = timed("list", () -> lister.call("PROPFIND", top + "large/",
                    "<propfind xmlns='DAV:'><prop><getetag/></prop></propfind>".getBytes(UTF_8))).is(207).text();

            assertThat(Pattern.compile("</[dD]:response>").matcher(listing).results().count())
                    .isEqualTo(1 + FOLDERS + FOLDERS * FILES_OF_FOLDER);
        }
    }

    @Test
    void gets_20000_files_through_one_link() {
        String link = TestFiles.createLink(ada, app.name() + "/large/", "Rights", List.of("add"));
        TestClient guest = ada.signedOut();
        IntUnaryOperator send = sender -> (int) IntStream.range(0, 5_000)
                .filter(file -> guest.write(link + "/" + sender + "-" + file, "bytes") == 201).count();

        List<Integer> added = timed("upload", () -> TestClient.concurrently(4, send));

        assertThat(added).containsOnly(5_000);
    }

    private void awaitAllFiles(String folder) {
        Awaitility.await().pollInterval(Duration.ofSeconds(1))
                .until(() -> ada.get(folder + "?info").one("Files").equals("" + FOLDERS * FILES_OF_FOLDER));
    }

    private static <T> T timed(String step, Supplier<T> request) {
        long start = System.nanoTime();
        T reply = request.get();
        System.out.printf("%s took_ms=%d%n", step, Duration.ofNanos(System.nanoTime() - start).toMillis());
        return reply;
    }
}
