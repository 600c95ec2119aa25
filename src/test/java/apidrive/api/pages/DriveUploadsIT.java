package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Set;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.api.pages.proxy.TcpProxy;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** Uploads on the page /drive/ and through links, and what happens when they go wrong. */
class DriveUploadsIT extends PageFixture {
    private static final String FILES = TestFiles.FILES + "mara/";
    private static TestClient administrator;
    private static TestClient mara;
    private static TestClient jonas;

    @BeforeAll
    static void signIn() {
        administrator = TestAccounts.administrator(node);
        mara = invite(administrator, "mara");
        jonas = invite(administrator, "jonas");
        browser.size(1280, 800);
        browser.open(node.uri("/account/"));
        browser.find("[name=name]").sendKeys("mara", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.await("a session", () -> !browser.driver.manage().getCookies().isEmpty());
    }

    @Test
    void a_dropped_folder_arrives_whole_with_a_warning_about_windows() throws IOException {
        Path trip = folder.resolve("Trip");
        Files.createDirectories(trip.resolve("Day 1/Empty"));
        Files.writeString(trip.resolve("Day 1/#1.txt"), "one");
        Files.writeString(trip.resolve("when?.txt"), "two");
        open(node.uri("/"), "Dropped");

        drag("dragEnter", trip);
        browser.await("the overlay", () -> browser.find(".dropping").getText().equals("Drop to upload to “Dropped”"));
        browser.screenshot("drive-dropping");
        drag("dragOver", trip);
        drag("drop", trip);

        assertThat(awaitTray("3 items uploaded")).contains("when?.txt", "Windows cannot store a name with “?”");
        assertThat(mara.read(FILES + "Dropped/Trip/Day%201/%231.txt")).isEqualTo("one");
        assertThat(mara.read(FILES + "Dropped/Trip/when%3F.txt")).isEqualTo("two");
        assertThat(mara.status("GET", FILES + "Dropped/Trip/Day%201/Empty/")).isEqualTo(200);
    }

    @Test
    void a_file_that_another_person_changed_is_not_replaced() throws IOException {
        mara.write(FILES + "Team/budget.txt", "first");
        mara.write(FILES + "Team/notes.txt", "first");
        share(mara, "mara/Team/", "With", "jonas", "Rights", List.of("read", "change"));
        open(node.uri("/"), "Team");
        jonas.write(FILES + "Team/budget.txt", "changed");

        browser.choose("#upload-files", Files.writeString(folder.resolve("budget.txt"), "by Mara"),
                Files.writeString(folder.resolve("notes.txt"), "second"));

        assertThat(awaitTray("2 files uploaded")).contains("Jonas changed it too: both kept", "budget (2).txt");
        assertThat(mara.read(FILES + "Team/budget.txt")).isEqualTo("changed");
        assertThat(mara.read(FILES + "Team/budget%20(2).txt")).isEqualTo("by Mara");
        assertThat(mara.read(FILES + "Team/notes.txt")).isEqualTo("second");
        assertThat(browser.violations()).isEmpty();
        browser.screenshot("drive-both-kept");
    }

    @Test
    void a_folder_that_is_uploaded_again_adds_only_what_differs() throws IOException {
        Path album = Files.createDirectory(folder.resolve("Album"));
        Files.writeString(album.resolve("same.txt"), "old");
        Files.setLastModifiedTime(Files.writeString(album.resolve("edited.txt"), "new"), FileTime.fromMillis(86_400));
        mara.write(FILES + "Again/Album/same.txt", "old");
        mara.write(FILES + "Again/Album/edited.txt", "old");
        open(node.uri("/"), "Again");

        browser.choose("#upload-folder", album);

        assertThat(awaitTray("2 files uploaded")).contains("a different file from you");
        assertThat(mara.read(FILES + "Again/Album/")).contains("edited (2).txt").doesNotContain("same (2)")
                .as("the date of the local file").contains("1970-01-01T00:01:26.400Z");
    }

    @Test
    void an_add_only_share_takes_files_and_replaces_none() throws IOException {
        jonas.write(TestFiles.FILES + "jonas/Inbox/cv.txt", "by Jonas");
        share(jonas, "jonas/Inbox/", "With", "mara", "Rights", List.of("add"));
        browser.clearLogsAndOpen(node.uri("/drive/#received"));
        browser.click("Inbox");
        browser.awaitText("you cannot see what is in the folder");

        browser.choose("#upload-files", Files.writeString(folder.resolve("cv.txt"), "by Mara"));

        awaitTray("1 file uploaded");
        browser.screenshot("drive-add-only");
        assertThat(jonas.read(TestFiles.FILES + "jonas/Inbox/cv.txt")).isEqualTo("by Jonas");
        assertThat(jonas.read(TestFiles.FILES + "jonas/Inbox/cv%20(2).txt")).isEqualTo("by Mara");
    }

    @Test
    void the_list_stays_and_uploads_wait_while_the_server_is_away() throws IOException {
        mara.write(FILES + "Away/kept.txt", "kept");
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            open(proxy.uri("/"), "Away");
            proxy.inject((exchange, body) -> {
                FaultProxy.answer(exchange, 502, new byte[0]);
                return true;
            });
            browser.click("Actions: kept.txt");
            browser.click("Delete");
            browser.awaitText("This list may be out of date");
            browser.choose("#upload-files", file("late.bin", 1_000, 4));
            awaitTray("The upload continues by itself");
            assertThat(browser.find("#files").getText()).contains("kept.txt", "late.bin", "Trying again");
            browser.screenshot("drive-server-away");

            proxy.inject((exchange, body) -> false);

            browser.awaitText("2 files");
            assertThat(browser.text()).doesNotContain("out of date");
        }
    }

    @Test
    void a_folder_sent_through_a_link_continues_where_the_connection_broke() throws IOException {
        Path clips = Files.createDirectory(folder.resolve("Clips"));
        Path clip = file("Clips/clip.bin", 8_000_000, 5);
        mara.status("PUT", FILES + "Guests/");
        String link = createLink(mara, "mara/Guests/", "Rights", List.of("add"));
        Set<Cookie> session = browser.driver.manage().getCookies();
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            browser.driver.manage().deleteAllCookies();
            browser.clearLogsAndOpen(proxy.uri(link));
            proxy.throttle(4_000_000);
            browser.type("sender", "Guest");
            browser.find("#folder-input").sendKeys(clips.toString());
            browser.await("half of the file", () -> proxy.sent() > 4_000_000);

            proxy.disconnect();

            browser.awaitText("Added · 8 MB");
            assertThat(proxy.sent()).isLessThan(12_000_000);
        } finally {
            session.forEach(browser.driver.manage()::addCookie);
        }
        assertThat(mara.get(FILES + "Guests/Clips/clip.bin").bytes()).isEqualTo(Files.readAllBytes(clip));
    }

    @Test
    void a_lost_answer_stores_no_file_twice() throws IOException {
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            open(proxy.uri("/"), "Lost");
            proxy.inject((exchange, body) -> {
                boolean isWrite = exchange.getRequestMethod().equals("PUT")
                        && !exchange.getRequestURI().toString().contains("?check");
                if (isWrite) {
                    proxy.forward(exchange, body);
                    FaultProxy.answer(exchange, 502, new byte[0]);
                }
                return isWrite;
            });

            browser.choose("#upload-files", file("small.bin", 1_000, 1), file("large.bin", 4_500_000, 2));

            assertThat(awaitTray("2 files uploaded")).doesNotContain("both kept");
        }
        assertThat(mara.read(FILES + "Lost/")).contains("small.bin", "large.bin")
                .doesNotContain("(2)", "\"Version\":2");
    }

    @Test
    void a_large_file_continues_where_the_connection_broke() throws IOException {
        Path film = file("film.bin", 8_000_000, 3);
        try (TcpProxy proxy = new TcpProxy(node.uri(""))) {
            open(proxy.uri("/"), "Broken");
            proxy.throttle(4_000_000);
            browser.choose("#upload-files", film);
            browser.await("half of the file", () -> proxy.sent() > 4_000_000);

            proxy.disconnect();
            browser.screenshot("drive-progress");

            awaitTray("1 file uploaded");
            assertThat(proxy.sent()).isLessThan(12_000_000);
        }
        assertThat(mara.get(FILES + "Broken/film.bin").bytes()).isEqualTo(Files.readAllBytes(film));
    }

    @Test
    void a_chosen_folder_that_exceeds_the_quota_can_be_tried_again() throws IOException {
        Path scans = Files.createDirectory(folder.resolve("Scans"));
        Files.writeString(scans.resolve("page.txt"), "a page");
        open(node.uri("/"), "Full");
        administrator.json("PUT", "/api/admin/spaces/mara", "Quota", 1);
        try {
            browser.choose("#upload-folder", scans);
            assertThat(awaitTray("1 file not uploaded")).contains("There is not enough room");
            assertThat(browser.find(".upload-tray a").getDomProperty("href"))
                    .isEqualTo(node.uri("/docs/use/free-space.html").toString());
        } finally {
            administrator.json("PUT", "/api/admin/spaces/mara", "Quota", Integer.MAX_VALUE);
        }

        browser.click("Try again");

        awaitTray("1 file uploaded");
        assertThat(mara.read(FILES + "Full/Scans/page.txt")).isEqualTo("a page");
    }

    /** Creates one of Mara's folders and opens it. */
    private static void open(URI server, String name) {
        mara.status("PUT", FILES + name + "/");
        browser.clearLogsAndOpen(server.resolve("/drive/#files/mara/" + name + "/"));
    }

    private static void drag(String step, Path path) {
        browser.driver.executeCdpCommand("Input.dispatchDragEvent", Map.of("type", step, "x", 600, "y", 400, "data",
                Map.of("items", List.of(), "files", List.of(path.toString()), "dragOperationsMask", 1)));
    }

    private static String awaitTray(String words) {
        WebElement tray = browser.find(".upload-tray");
        browser.await(() -> words + " in: " + tray.getText(), () -> tray.getText().contains(words));
        return tray.getText();
    }
}
