package apidrive.api.pages.rewind;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

import apidrive.api.pages.PageBrowser;
import apidrive.api.sync.SyncedComputer;
import apidrive.api.sync.login.LoginFlow;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** From the alert to clean folders, with two real sync apps and a real browser. Needs nextcloud-desktop-cmd. */
class RansomwareIT {
    private static final String GROUP = "sales";
    private static final String LAPTOP = "ada-laptop (Linux)";
    private static final int FILES = 80;
    private static final int MAX_CLICKS = 5;

    @TempDir
    private Path home;
    private final List<String> clicks = new ArrayList<>();

    @Test
    void five_clicks_clean_both_computers_and_keep_the_colleagues_work() throws Exception {
        SyncedComputer.assumeInstalled();
        try (TestNode node = TestNode.start(); PageBrowser browser = new PageBrowser(home)) {
            TestClient admin = TestAccounts.administrator(node);
            TestClient ada = invite(admin, "ada");
            SyncedComputer colleague =
                    new SyncedComputer(node, home.resolve("jonas"), "jonas", appPassword(invite(admin, "jonas")));
            createGroup(admin, "sales", "ada:editor", "jonas:editor");
            SyncedComputer laptop = connect(node, "infected", flow -> flow.allow(ada));
            Path theirs = colleague.sync().resolve(GROUP);
            for (int number = 0; number < FILES; number++) {
                write(theirs.resolve(name(number)), "text " + number);
            }
            colleague.sync();
            Path infected = laptop.sync().resolve(GROUP);
            Map<String, String> expected = contents(theirs);

            encrypt(infected, 0, FILES / 2);
            laptop.sync();
            colleague.sync();
            Map<String, String> work = Map.of(name(0), "written anew over the damage", name(FILES - 1), "an edit",
                    "Folder 0/minutes.txt", "a new file", "Plans/spring.txt", "in a new folder");
            for (Map.Entry<String, String> file : work.entrySet()) {
                write(theirs.resolve(file.getKey()), file.getValue());
            }
            expected.putAll(work);
            colleague.sync();
            laptop.sync();
            encrypt(infected, FILES / 2, FILES);
            laptop.sync();
            assertThat(contents(colleague.sync().resolve(GROUP)).values()).filteredOn(text -> text.startsWith("#"))
                    .hasSize(FILES - 1);

            browser.await("the alert", () -> ada.read("/api/drive/account/news").contains(LAPTOP));
            browser.size(1280, 900);
            browser.open(node.uri("/drive/"));
            browser.type("name", "ada", Keys.TAB, PASSWORD, Keys.ENTER);
            click(browser, "News: 1");
            click(browser, "ada · The device “" + LAPTOP + "” has overwritten or deleted more than 50 files");
            browser.awaitText("1 item was also changed by another person or device");
            browser.screenshot("ransomware-preview");
            click(browser, "Disconnect and undo");
            browser.awaitText("The changes are undone");

            assertThat(contents(colleague.sync().resolve(GROUP))).isEqualTo(expected);
            // The undo does not reach the disconnected laptop, and its further damage does not reach the drive.
            assertThat(browser.text()).contains("keeps its damaged files", "a new, empty folder");
            write(infected.resolve("Plans/spring.txt"), "# damaged after the undo");
            assertThat(laptop.trySync()).isFalse();
            assertThat(contents(infected)).containsKey(name(1) + ".locked");
            SyncedComputer cleaned = connect(node, "cleaned", flow -> {
                browser.open(flow.page());
                click(browser, "Connect");
                browser.awaitText("Your device is connected");
            });
            assertThat(contents(cleaned.sync().resolve(GROUP))).isEqualTo(expected);
            assertThat(contents(colleague.sync().resolve(GROUP))).isEqualTo(expected);
            assertThat(clicks).hasSizeLessThanOrEqualTo(MAX_CLICKS);
            browser.assertNoScriptFailed();
        }
    }

    private void click(PageBrowser browser, String label) {
        clicks.add(label);
        browser.click(label);
    }

    /** Connects Ada's laptop as the desktop app does, with an empty folder. */
    private SyncedComputer connect(TestNode node, String folder, Consumer<LoginFlow> allow) {
        LoginFlow flow = LoginFlow.start(TestClient.of(node));
        allow.accept(flow);
        return new SyncedComputer(node, home.resolve(folder), "ada", flow.poll().one("appPassword"));
    }

    /** Overwrites the files with even numbers, and replaces each of the others by a file with a new name. */
    private static void encrypt(Path folder, int from, int until) throws IOException {
        for (int number = from; number < until; number++) {
            String noise = "# encrypted with the key " + number;
            if (number % 2 == 0) {
                write(folder.resolve(name(number)), noise);
            } else {
                write(folder.resolve(name(number) + ".locked"), noise);
                Files.delete(folder.resolve(name(number)));
            }
        }
    }

    private static String name(int number) {
        return "Folder " + number % 3 + "/offer " + number + ".txt";
    }

    private static void write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static Map<String, String> contents(Path folder) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder)) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                texts.put(folder.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }
}
