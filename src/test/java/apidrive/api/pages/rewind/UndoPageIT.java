package apidrive.api.pages.rewind;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import apidrive.api.pages.OwnNodePageFixture;
import apidrive.api.pages.proxy.FaultProxy;
import apidrive.api.sync.login.LoginFlow;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The undo of one device, key, link or person, from each place that offers it. */
class UndoPageIT extends OwnNodePageFixture {
    private static final String GOOD = "first text";
    private static final String BAD = "encrypted";
    private static final String COLLEAGUES = "written anew";

    private static TestClient admin;

    /** An editor whose laptop has damaged their own files and those of a group. The group's manager mended one. */
    private record Damage(String name, TestClient owner, TestClient laptop, String laptopId, Instant since) {
        static Damage of(String name) {
            TestClient owner = invite(admin, name);
            TestClient manager = invite(admin, name + "-boss");
            createGroup(admin, name + "-team", name + ":editor", name + "-boss:manager");
            admin.ok("PUT", "/api/admin/accounts/" + name + "-team", "DisplayName", "Sales and Marketing");
            String team = FILES + name + "-team/";
            owner.write(FILES + name + "/notes.txt", GOOD);
            List.of("offer.txt", "plan.txt", "Bills/may.txt").forEach(file -> manager.write(team + file, GOOD));
            Document key =
                    owner.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name", "Laptop");
            TestClient laptop = owner.signedOut().basic(key.text("Secret").orElseThrow());
            Instant since = node.now();
            List.of(FILES + name + "/notes.txt", team + "offer.txt", team + "plan.txt", team + "Bills/may.locked")
                    .forEach(file -> laptop.write(file, BAD));
            laptop.ok("POST", team + "Bills/may.txt?trash");
            manager.write(team + "plan.txt", COLLEAGUES);
            return new Damage(name, owner, laptop, key.text("Id").orElseThrow(), since);
        }

        /** The owner's notes, and the group's offer and plan. */
        List<String> texts() {
            return List.of("/notes.txt", "-team/offer.txt", "-team/plan.txt").stream()
                    .map(file -> admin.read(FILES + name + file)).toList();
        }

        String alertPage() {
            return "/drive/#undo=" + laptopId + "&since=" + since + "&disconnect=1";
        }

        boolean isConnected() {
            return laptop.status("GET", FILES + name + "/") == 200;
        }
    }

    @BeforeAll
    static void start() {
        node = TestNode.start();
        admin = TestAccounts.administrator(node);
    }

    @Test
    void a_key_is_undone_in_all_spaces_and_the_undo_is_taken_back() {
        Damage damage = Damage.of("mara");
        openAs("mara", "/account/#apps");

        browser.awaitText("Laptop");
        browser.assertFitsAndIsAccessible("undo-keys");
        browser.click("Undo changes: Laptop");
        browser.awaitText("go back to the moment");
        browser.assertFitsAndIsAccessible("undo-moments");
        browser.clickOn(".moments .choose");
        browser.awaitText("1 item was also changed by another person or device");
        assertThat(browser.text()).contains("My files", "Sales and Marketing", "plan.txt", "1 item comes back");
        browser.assertFitsAndIsAccessible("undo-preview");
        confirm();

        browser.assertFitsAndIsAccessible("undo-result");
        assertThat(damage.texts()).containsExactly(GOOD, GOOD, COLLEAGUES);
        assertThat(admin.read(FILES + "mara-team/Bills/")).contains("may.txt").doesNotContain("may.locked");
        assertThat(damage.isConnected()).isTrue();
        browser.click("Undo");
        browser.awaitText("The undo is taken back");
        assertThat(damage.texts()).containsExactly(BAD, BAD, COLLEAGUES);
    }

    @Test
    void a_deleted_key_is_offered_and_a_ticked_file_goes_back_too() {
        Damage damage = Damage.of("nora");
        openAs("nora", "/account/#apps");

        browser.click("Delete: Laptop");
        browser.click("Delete");
        browser.awaitText("“Laptop” has lost its access");
        browser.assertFitsAndIsAccessible("undo-offer");
        browser.click("Undo changes");
        browser.clickOn(".moments .choose");
        browser.tick("plan.txt");
        browser.awaitText("2 items get their earlier content");
        confirm();

        assertThat(damage.texts()).containsExactly(GOOD, GOOD, GOOD);
    }

    @Test
    void a_browser_and_an_erased_device_are_undone_from_the_account_page() {
        TestClient otherBrowser = invite(admin, "ada");
        LoginFlow flow = LoginFlow.start(otherBrowser.signedOut());
        flow.allow(otherBrowser);
        otherBrowser.signedOut().basic(flow.poll().one("appPassword")).write(FILES + "ada/by-device", BAD);
        otherBrowser.write(FILES + "ada/by-browser", BAD);
        openAs("ada", "/account/#security");

        browser.awaitText("This browser");
        browser.assertFitsAndIsAccessible("undo-sessions");
        browser.clickOn("[aria-label^='Undo changes: Java']");
        browser.clickOn(".moments .choose");
        confirm();
        assertThat(admin.read(FILES + "ada/")).contains("by-device").doesNotContain("by-browser");

        browser.clearLogsAndOpen(node.uri("/account/#devices"));
        browser.awaitText("Your devices");
        browser.assertFitsAndIsAccessible("undo-devices");
        browser.click("Disconnect and erase");
        browser.click("Disconnect and erase");
        browser.awaitText("has lost its access");
        browser.click("Undo changes");
        browser.clickOn(".moments .choose");
        confirm();
        admin.get(FILES + "ada/by-device").is(404);
    }

    @Test
    void select_all_includes_the_files_that_are_not_listed_yet() {
        Damage damage = Damage.of("olaf");
        List<String> files = IntStream.range(0, 105).mapToObj(number -> FILES + "olaf/" + number).toList();
        files.forEach(file -> damage.owner().write(file, GOOD));
        Instant since = node.now();
        files.forEach(file -> damage.laptop().write(file, BAD));
        files.forEach(file -> damage.owner().write(file, COLLEAGUES));
        openAs("olaf", "/drive/#undo=" + damage.laptopId() + "&since=" + since);

        browser.awaitText("Nothing would change here");
        assertThat(browser.find("dialog").getText()).contains("Show more").doesNotContain("Sales and Marketing");
        browser.tick("Select all 105");
        browser.awaitText("105 items get their earlier content");
        browser.assertFitsAndIsAccessible("undo-select-all");
        confirm();

        assertThat(files).allMatch(file -> admin.read(file).equals(GOOD));
    }

    @Test
    void the_address_of_an_alert_survives_the_sign_in_and_disconnects() {
        Damage damage = Damage.of("pia");
        openSignedOut(damage.alertPage());
        browser.type("name", "pia", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("It loses its access first");
        browser.assertFitsAndIsAccessible("undo-alert");
        createGroup(admin, "late", "pia:editor");
        damage.laptop().write(FILES + "late/ransom.txt", BAD);

        browser.click("Disconnect and undo");

        browser.awaitText("The changes are undone");
        browser.assertFitsAndIsAccessible("undo-disconnected");
        assertThat(damage.isConnected()).isFalse();
        assertThat(damage.texts()).containsExactly(GOOD, GOOD, COLLEAGUES);
        admin.get(FILES + "late/ransom.txt").is(404);
        assertThat(browser.driver.getCurrentUrl()).doesNotContain("undo");
    }

    @Test
    void a_manager_undoes_only_the_group_and_cannot_disconnect() {
        Damage damage = Damage.of("rita");
        openAs("rita-boss", "/drive/#files/rita-team/");
        browser.awaitText("offer.txt");

        browser.driver.get(node.uri(damage.alertPage()).toString());
        browser.awaitText("Ask rita or an administrator to disconnect it");
        confirm();

        assertThat(damage.texts()).containsExactly(BAD, GOOD, COLLEAGUES);
        assertThat(damage.isConnected()).isTrue();
        assertThat(browser.driver.getCurrentUrl()).endsWith("#files/rita-team/");
    }

    @Test
    void the_activity_undoes_a_device_from_one_row_on_and_later_that_undo() {
        Damage damage = Damage.of("sam");
        openAs("sam-boss", "/drive/#files/sam-team/");

        browser.click("Activity");
        browser.awaitText("· “Laptop”");
        browser.assertFitsAndIsAccessible("undo-activity");
        browser.click("Undo from here: sam · Saved “may.locked”");
        browser.awaitText("All changes of sam");
        browser.assertFitsAndIsAccessible("undo-whose");
        browser.click("Only the changes of “Laptop”");
        confirm();

        assertThat(damage.texts()).containsExactly(BAD, BAD, COLLEAGUES);
        assertThat(admin.read(FILES + "sam-team/Bills/")).contains("may.txt").doesNotContain("may.locked");
        browser.click("Done");
        browser.click("Activity");
        browser.awaitText("You\nUndid changes in “Sales and Marketing” since");
        browser.clickOn("[aria-label^='Undo from here: You · Undid']");
        confirm();
        admin.get(FILES + "sam-team/Bills/may.locked").is(200);
    }

    @Test
    void a_link_that_can_write_is_undone_beside_it() {
        TestClient tom = invite(admin, "tom");
        tom.write(FILES + "tom/Inbox/letter.txt", GOOD);
        TestFiles.createLink(tom, "tom/Inbox/");
        String link = TestFiles.createLink(tom, "tom/Inbox/", "Rights", List.of("see", "read", "add", "change"));
        tom.signedOut().write(link + "/letter.txt", BAD);
        openAs("tom", "/drive/");

        browser.click("Share: Inbox");
        browser.awaitText("can see, download, add and change");
        assertThat(browser.driver.findElements(By.cssSelector("[title='Undo changes']"))).hasSize(1);
        browser.assertFitsAndIsAccessible("undo-links");
        browser.click("Undo changes: Inbox");
        browser.clickOn(".moments .choose");
        confirm();

        assertThat(tom.read(FILES + "tom/Inbox/letter.txt")).isEqualTo(GOOD);
    }

    @Test
    void an_operator_without_an_account_undoes_a_person_after_the_lock() {
        Damage damage = Damage.of("uma");
        openAsOperator("people");

        browser.click("Edit uma");
        browser.click("Devices, keys and sessions");
        browser.awaitText("Undo changes");
        browser.assertFitsAndIsAccessible("undo-admin-clients");
        browser.click("Done");
        browser.click("Edit uma");
        browser.click("Lock…");
        browser.click("Lock");
        browser.awaitText("Next, undo");
        browser.assertFitsAndIsAccessible("undo-admin-locked");
        browser.click("Undo changes");
        browser.awaitText("go back to the moment");
        browser.assertFitsAndIsAccessible("undo-admin-moments");
        browser.clickOn(".moments .choose");
        browser.awaitText("1 item comes back");
        assertThat(browser.find("dialog[open]").getText()).contains("Sales and Marketing");
        browser.assertFitsAndIsAccessible("undo-admin-preview");
        confirm();

        browser.assertFitsAndIsAccessible("undo-admin-result");
        assertThat(admin.read(FILES + damage.name() + "-team/offer.txt")).isEqualTo(GOOD);
        assertThat(admin.read(FILES + damage.name() + "-team/plan.txt")).isEqualTo(COLLEAGUES);
    }

    @Test
    void an_operator_undoes_a_device_from_the_log_and_a_token_from_its_list() {
        Damage damage = Damage.of("vera");
        Document token = admin.ok("POST", "/api/admin/tokens", "Name", "Import");
        admin.signedOut().bearer(token.text("Token").orElseThrow()).write(FILES + "vera/stray.txt", BAD);
        openAsOperator("activity");

        browser.awaitText("“Laptop”");
        browser.assertFitsAndIsAccessible("undo-admin-activity");
        browser.click("Undo from here: vera, notes.txt");
        browser.click("Only the changes of “Laptop”");
        confirm();
        assertThat(damage.texts()).containsExactly(GOOD, GOOD, COLLEAGUES);

        openAsOperator("settings/tokens");
        browser.awaitText("Import");
        browser.assertFitsAndIsAccessible("undo-admin-tokens");
        browser.click("Undo changes: Import");
        browser.clickOn(".moments .choose");
        confirm();
        admin.get(FILES + "vera/stray.txt").is(404);
    }

    @Test
    void an_operator_disconnects_and_undoes_from_the_alert_on_the_overview() {
        Damage damage = Damage.of("xena");
        List<String> files = IntStream.range(0, 51).mapToObj(number -> FILES + "xena/" + number).toList();
        files.forEach(file -> damage.owner().write(file, GOOD));
        files.forEach(file -> damage.laptop().write(file, BAD));
        browser.await("the alert", () -> admin.read("/api/admin/alerts").contains(damage.laptopId()));
        openAsOperator("overview");

        browser.click(By.xpath("//li[contains(., 'xena · ')]//button[. = 'Stop and undo']"));
        browser.click("Disconnect and undo");

        browser.awaitText("The changes are undone");
        assertThat(damage.isConnected()).isFalse();
        assertThat(files).allMatch(file -> admin.read(file).equals(GOOD));
    }

    @Test
    void each_space_shows_its_own_progress_skipped_steps_and_error() throws IOException {
        Damage damage = Damage.of("walt");
        AtomicBoolean refuses = new AtomicBoolean(true);
        AtomicBoolean seemsToRun = new AtomicBoolean(true);
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            proxy.inject((exchange, body) -> {
                String url = exchange.getRequestURI().toString();
                if (refuses.get() && url.contains("walt/?rewind") && exchange.getRequestMethod().equals("POST")) {
                    FaultProxy.answer(exchange, 409, "{\"detail\":\"this space is being rewound\"}".getBytes(UTF_8));
                    return true;
                }
                boolean isStatus = url.contains("walt-team/?rewind");
                if (isStatus) {
                    FaultProxy.answer(exchange, 200, new String(proxy.forward(exchange, body).body(), UTF_8)
                            .replace("\"IsFinished\":true", "\"IsFinished\":" + !seemsToRun.get())
                            .replace("\"Skipped\":0", "\"Skipped\":1").getBytes(UTF_8));
                }
                return isStatus;
            });
            openAs("walt", "/drive/");
            browser.open(proxy.uri("/drive/#undo=" + damage.laptopId() + "&since=" + damage.since()));
            browser.click("Undo changes");
            browser.awaitText("You may close this page");
            assertThat(browser.text()).contains("Undoing the changes…", "This space is being rewound.", " steps");
            browser.assertFitsAndIsAccessible("undo-progress");
            seemsToRun.set(false);

            browser.awaitText("Not everything is undone");
            assertThat(browser.text()).contains("1 step had to be left out");
            refuses.set(false);
            browser.click("Try again: My files");

            browser.awaitText("The changes are undone");
            assertThat(damage.texts()).containsExactly(GOOD, GOOD, COLLEAGUES);
            browser.driver.get("about:blank");
        }
    }

    private static void confirm() {
        browser.awaitText("You can take this undo back");
        browser.click("Undo changes");
        browser.awaitText("The changes are undone");
    }

    private static void openSignedOut(String page) {
        browser.driver.get("about:blank");
        browser.driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        browser.clearLogsAndOpen(node.uri(page));
    }

    private static void openAs(String name, String page) {
        openSignedOut("/account/#security");
        browser.type("name", name, Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("This browser");
        browser.clearLogsAndOpen(node.uri(page));
    }

    private static void openAsOperator(String view) {
        openSignedOut("/admin/#" + linkToken(node));
        browser.await("the sign-in", () -> browser.find("#me").isDisplayed());
        browser.clearLogsAndOpen(node.uri("/admin/#" + view));
    }
}
