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
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.api.pages.proxy.TcpProxy;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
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
        administrator.ok("PUT", "/api/admin/accounts/jonas", "DisplayName", "Jonas Berg");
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
        Files.writeString(trip.resolve(".DS_Store"), "by macOS");
        Files.writeString(Files.createDirectory(trip.resolve("Day 2")).resolve("Thumbs.db"), "by Windows");
        open(node.uri("/"), "Dropped");

        drag("dragEnter", trip);
        browser.await("the overlay", () -> browser.find(".dropping").getText().equals("Drop to upload to “Dropped”"));
        browser.screenshot("drive-dropping");
        drag("dragOver", trip);
        drag("drop", trip);

        assertThat(awaitTray("4 items uploaded"))
                .contains("2 system files skipped", "when?.txt", "Windows cannot store a name with “?”");
        assertThat(mara.read(FILES + "Dropped/Trip/")).doesNotContain(".DS_Store");
        assertThat(mara.read(FILES + "Dropped/Trip/Day%202/")).doesNotContain("Thumbs.db");
        assertThat(mara.read(FILES + "Dropped/Trip/Day%201/%231.txt")).isEqualTo("one");
        assertThat(mara.read(FILES + "Dropped/Trip/when%3F.txt")).isEqualTo("two");
        assertThat(mara.status("GET", FILES + "Dropped/Trip/Day%201/Empty/")).isEqualTo(200);
    }

    @Test
    void a_folder_dropped_on_a_link_keeps_its_empty_folders() throws IOException {
        Path bid = folder.resolve("Bid");
        Files.createDirectories(bid.resolve("Plans"));
        Files.writeString(bid.resolve("desktop.ini"), "by Windows");
        mara.status("PUT", FILES + "Bids/");
        browser.clearLogsAndOpen(node.uri(createLink(mara, "mara/Bids/", "Rights", List.of("add"))));
        browser.type("sender", "Guest");

        List.of("dragEnter", "dragOver", "drop").forEach(step -> drag(step, bid));

        browser.awaitText("1 system file skipped");
        assertThat(mara.read(FILES + "Bids/Bid/")).contains("Plans").doesNotContain("desktop.ini");
    }

    @Test
    void a_link_to_all_files_shows_no_short_name() {
        browser.clearLogsAndOpen(node.uri(createLink(jonas, "jonas/", "Rights", List.of("add"))));

        assertThat(browser.text()).contains("the folder “Jonas Berg”").doesNotContain("jonas");
    }

    @Test
    void asks_who_changed_a_file_while_the_other_files_go_on() throws IOException {
        sharedFolder("Team");
        Path[] files = new Path[7];
        for (int i = 0; i < files.length; i++) {  // more questions than uploads that run at once
            files[i] = Files.writeString(folder.resolve("budget" + i + ".txt"), "by Mara");
            if (i < 6) {
                jonas.write(FILES + "Team/budget" + i + ".txt", "by Jonas");
            }
        }
        open(node.uri("/"), "Team");

        browser.choose("#upload-files", files);

        browser.awaitText("Jonas Berg changed this file today at");
        browser.await("the new file", () -> mara.status("GET", FILES + "Team/budget6.txt") == 200);
        browser.assertFitsAndIsAccessible("drive-replace");
        browser.tick("Do the same");
        browser.click("Keep both");
        assertThat(awaitTray("7 files uploaded")).contains("Both are kept", "budget5 (2).txt");
        assertThat(mara.read(FILES + "Team/budget5.txt")).isEqualTo("by Jonas");
        assertThat(mara.read(FILES + "Team/budget5%20(2).txt")).isEqualTo("by Mara");
    }

    @Test
    void an_answer_holds_only_for_the_files_chosen_with_it() throws IOException {
        Path[] files = {file("one.bin", 10, 1), file("two.bin", 10, 2)};
        mara.write(FILES + "Twice/one.bin", "old");
        mara.write(FILES + "Twice/two.bin", "old");
        open(node.uri("/"), "Twice");
        browser.choose("#upload-files", files);
        browser.tick("Do the same");
        browser.click("Skip");
        awaitTray("2 files skipped");
        browser.screenshot("drive-skipped");
        assertThat(mara.read(FILES + "Twice/two.bin")).isEqualTo("old");

        browser.choose("#upload-files", files);
        browser.tick("Do the same");
        browser.click("Replace");

        awaitTray("2 files uploaded");
        assertThat(mara.get(FILES + "Twice/one.bin").bytes()).isEqualTo(Files.readAllBytes(files[0]));
        assertThat(mara.get(FILES + "Twice/two.bin").bytes()).isEqualTo(Files.readAllBytes(files[1]));
    }

    @Test
    void replace_all_does_not_cover_a_change_after_the_question() throws IOException {
        sharedFolder("Later");
        mara.write(FILES + "Later/a.txt", "old");
        mara.write(FILES + "Later/b.txt", "old");
        open(node.uri("/"), "Later");
        browser.choose("#upload-files", Files.writeString(folder.resolve("a.txt"), "by Mara"),
                Files.writeString(folder.resolve("b.txt"), "by Mara"));
        browser.await("two questions", () -> browser.text().split("Waiting for your answer", -1).length == 3);
        jonas.write(FILES + "Later/b.txt", "by Jonas");

        browser.tick("Do the same");
        browser.click("Replace");

        browser.awaitText("in the meantime. Jonas Berg changed this file");
        browser.awaitElement(By.cssSelector("dialog :focus")).sendKeys(Keys.ESCAPE);
        assertThat(awaitTray("1 file uploaded")).contains("1 file skipped");
        assertThat(mara.read(FILES + "Later/a.txt")).isEqualTo("by Mara");
        assertThat(mara.read(FILES + "Later/b.txt")).isEqualTo("by Jonas");
    }

    @Test
    void a_large_file_is_sent_after_the_question_and_only_once() throws IOException {
        Path model = file("model.bin", 5_000_000, 6);
        sharedFolder("Large");
        mara.write(FILES + "Large/model.bin", "old");
        AtomicLong sent = new AtomicLong();
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            open(proxy.uri("/"), "Large");
            proxy.inject((exchange, body) -> {
                if (sent.addAndGet(body.length) == body.length && body.length > 0) {
                    jonas.write(FILES + "Large/model.bin", "by Jonas");
                }
                return false;
            });
            browser.choose("#upload-files", model);
            browser.awaitText("You changed this file");
            assertThat(sent).hasValue(0);

            browser.click("Replace");
            browser.awaitText("in the meantime. Jonas Berg changed this file");
            browser.click("Keep both");

            awaitTray("1 file uploaded");
        }
        assertThat(sent).hasValue(5_000_000);
        assertThat(mara.read(FILES + "Large/model.bin")).isEqualTo("by Jonas");
        assertThat(mara.get(FILES + "Large/model%20(2).bin").bytes()).isEqualTo(Files.readAllBytes(model));
    }

    @Test
    void a_person_who_may_not_change_a_file_can_keep_both() throws IOException {
        jonas.write(TestFiles.FILES + "jonas/Minutes/may.txt", "by Jonas");
        share(jonas, "jonas/Minutes/", "With", "mara", "Rights", List.of("read", "add"));
        browser.clearLogsAndOpen(node.uri("/drive/#files/jonas/Minutes/"));

        browser.choose("#upload-files", Files.writeString(folder.resolve("may.txt"), "by Mara"));

        browser.awaitText("You may not change it");
        assertThat(browser.find("dialog .buttons").getText()).doesNotContain("Replace");
        browser.click("Keep both");
        awaitTray("Yours is “may (2).txt”");
    }

    @Test
    void a_link_that_only_adds_tells_nothing_about_other_files() throws IOException {
        mara.write(FILES + "Applications/letter.txt", "by another");
        browser.clearLogsAndOpen(node.uri(createLink(mara, "mara/Applications/", "Rights", List.of("add"))));

        browser.choose("#share-input", Files.writeString(folder.resolve("letter.txt"), "by a guest"));

        browser.awaitState("done");
        assertThat(browser.text()).doesNotContain("(2)", "already");
        assertThat(mara.read(FILES + "Applications/letter.txt")).isEqualTo("by another");
        assertThat(mara.read(FILES + "Applications/letter%20(2).txt")).isEqualTo("by a guest");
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

        browser.awaitText("Replace “Album/edited.txt”?");
        browser.click("Keep both");
        awaitTray("2 files uploaded");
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

            assertThat(awaitTray("2 files uploaded")).doesNotContain("Both are kept");
        }
        assertThat(mara.read(FILES + "Lost/")).contains("small.bin", "large.bin")
                .doesNotContain("(2)", "\"Version\":2");
    }

    @Test
    void small_files_share_a_request_and_an_unreadable_one_fails_alone() throws IOException {
        Path dated = Files.setLastModifiedTime(file("für 100%.bin", 9_000, 1), FileTime.fromMillis(86_400_000));
        Path gone = file("gone.bin", 1_000, 2);
        List<String> writes = new CopyOnWriteArrayList<>();
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            open(proxy.uri("/"), "Together");
            browser.awaitText("This folder is empty");
            proxy.inject((exchange, _) -> {  // the page reads no file before it has its keys
                FaultProxy.answer(exchange, 502, new byte[0]);
                return true;
            });
            browser.choose("#upload-files", dated, gone, file("empty.bin", 0, 3));
            Files.delete(gone);

            proxy.inject((exchange, _) -> {
                if (!exchange.getRequestMethod().equals("GET")) {
                    writes.add(exchange.getRequestURI().toString());
                }
                return false;
            });

            assertThat(awaitTray("1 file not uploaded")).contains("2 files uploaded", "This cannot be read");
        }
        assertThat(writes).filteredOn(url -> !url.contains("gone.bin")).containsExactly(FILES + "?batch");
        Reply stored = mara.get(FILES + "Together/f%C3%BCr%20100%25.bin");
        assertThat(stored.bytes()).isEqualTo(Files.readAllBytes(dated));
        assertThat(stored.header("Apidrive-Modified-At")).isEqualTo("1970-01-02T00:00:00Z");
    }

    @Test
    void a_lost_answer_to_a_batch_through_a_link_stores_no_file_twice() throws IOException {
        mara.status("PUT", FILES + "Batch/");
        String link = createLink(mara, "mara/Batch/", "Rights", List.of("read", "add"));
        AtomicLong batches = new AtomicLong();
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            browser.clearLogsAndOpen(proxy.uri(link));
            browser.awaitText("Add files");
            proxy.inject((exchange, body) -> {
                boolean isBatch = "batch".equals(exchange.getRequestURI().getQuery());
                if (isBatch) {
                    batches.incrementAndGet();
                    proxy.forward(exchange, body);
                    FaultProxy.answer(exchange, 502, new byte[0]);
                }
                return isBatch;
            });

            browser.choose("#share-input", file("a.bin", 1_000, 1), file("b.bin", 2_000, 2));

            browser.awaitText("Added · 1 kB");
            browser.awaitText("Added · 2 kB");
        }
        assertThat(batches).hasValue(1);
        assertThat(mara.get(FILES + "Batch/").all("Entries.Version")).containsExactly("1", "1");
    }

    @Test
    void cancelling_one_file_of_a_batch_sends_the_others() throws IOException {
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            open(proxy.uri("/"), "Cancelled");
            AtomicLong batches = new AtomicLong();
            proxy.inject((exchange, _) -> "batch".equals(exchange.getRequestURI().getQuery())
                    && batches.incrementAndGet() > 0);  // never answers
            browser.choose("#upload-files", file("kept.bin", 1_000, 1), file("dropped.bin", 1_000, 2));
            browser.await("the batch", () -> batches.get() > 0);

            browser.click("Cancel upload: dropped.bin");

            awaitTray("1 file uploaded");
        }
        assertThat(mara.get(FILES + "Cancelled/").all("Entries.Name")).containsExactly("kept.bin");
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

    @Test
    void an_upload_beyond_the_limit_of_files_says_what_helps() throws IOException {
        open(node.uri("/"), "Crowded");
        administrator.ok("PUT", "/api/admin/policy", "MaxFiles", 1);
        try {
            browser.choose("#upload-files", Files.writeString(folder.resolve("more.txt"), "one more"));

            assertThat(awaitTray("1 file not uploaded")).contains("empty the trash");
        } finally {
            administrator.ok("PUT", "/api/admin/policy", "MaxFiles", 100_000_000);
        }
    }

    private static void sharedFolder(String name) {
        mara.status("PUT", FILES + name + "/");
        share(mara, "mara/" + name + "/", "With", "jonas", "Rights", List.of("read", "add", "change"));
    }

    /** Creates one of Mara's folders and opens it. */
    private static void open(URI server, String name) {
        mara.status("PUT", FILES + name + "/");
        browser.clearLogsAndOpen(server.resolve("/drive/#files/mara/" + name + "/"));
    }

    private static String awaitTray(String words) {
        WebElement tray = browser.find(".upload-tray");
        browser.await(() -> words + " in: " + tray.getText(), () -> tray.getText().contains(words));
        return tray.getText();
    }
}
