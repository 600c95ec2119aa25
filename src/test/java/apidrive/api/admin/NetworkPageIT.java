package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

import apidrive.app.TestNode;
import apidrive.testing.Screen;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The view Servers of the admin page. Tests may add chunks, but otherwise leave the three servers unchanged. */
class NetworkPageIT extends NetworkPageFixture {
    @BeforeAll
    static void start() {
        startNetwork();
    }

    @AfterAll
    static void stop() {
        stopNetwork();
    }

    @BeforeEach
    void open() {
        signIn();
    }

    @Test
    void lists_every_server_with_its_slots_and_marks_this_one() {
        browser.await("three",
                () -> browser.driver.findElements(By.cssSelector("[aria-label=Servers] tr[data-key] .pill")).stream()
                .filter(pill -> pill.getText().equals("active")).count() == 3);
        assertThat(row(firstNode)).contains("this server", "berlin", "of 21 GB");
        assertThat(row(NODES.get(1))).contains("oslo", "seen ").doesNotContain("this server");
        assertThat(browser.text()).contains("3 servers, all online");
        for (TestNode node : NODES) {
            long used = adminSession(node).get("slots").document().number("Used").orElseThrow();
            await().untilAsserted(() -> assertThat(row(node))
                    .contains(used + " used", String.format(Locale.ROOT, "%,d free", 327_680 - used)));
        }
        browser.show("overview");
        browser.awaitText("of 21 GB · 3 copies · ");
        browser.awaitText("porto");
        assertThat(browser.text()).contains("berlin", "oslo", "porto");
    }

    @Test
    void is_accessible_and_fits_a_phone_without_external_requests() {
        browser.recordRequests();
        signIn();
        assertThat(browser.layoutProblems(List.of("servers", "diagnostics/repair", "overview"), "network"))
                .isEmpty();
        for (Screen screen : Screen.toCheck()) {
            browser.emulate(screen);
            browser.show("servers");
            assertThat(browser.violations()).as("%s", screen).isEmpty();
        }
        assertThat(browser.consoleWarnings()).isEmpty();
        browser.assertRequestsOnlyTo(firstNode.uri("").toString());
    }

    @Test
    void partitions_are_complete_after_a_sync_and_selectable_by_keyboard() {
        // A sync leaves out new chunks, and each server decides at a different moment which ones are new. A round that
        // runs while chunks reach that age finds differences, even if the round before it found none.
        NODES.forEach(node -> node.database().execute("UPDATE apidrive.chunk SET stored_at = 'epoch'"));
        browser.show("diagnostics/repair");
        browser.click("Sync now");
        browser.awaitNotice("comparing its chunks");
        TestClient admin = adminSession(firstNode);
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            admin.post("network/sync");
            browser.show("diagnostics/repair");
            assertThat(browser.text()).contains("1,024 of 1,024 stored here");
        });
        assertThat(browser.find(".key").getText()).contains("3 of 3 copies complete: 1,024");

        WebElement field = browser.find("[role=slider]");
        field.sendKeys(Keys.END);
        assertThat(field.getDomAttribute("aria-valuetext")).startsWith("Partition 1,024: ")
                .contains("3 of 3 copies known to be complete",
                "zone berlin, this server", "zone oslo", "zone porto");
        field.sendKeys(Keys.ARROW_UP, Keys.ARROW_LEFT);
        assertThat(field.getDomAttribute("aria-valuenow")).isEqualTo("959");
        assertThat(browser.find(".part").getText()).contains("Partition 959", "ids from ef8…");
        browser.clickOn("summary");
        assertThat(browser.find("details tbody").getText()).contains("3 of 3 copies complete", "1,024",
                Long.toString(firstNode.database().number("SELECT count(*) FROM apidrive.chunk")));
    }

    @Test
    void live_updates_preserve_focus_and_scroll_position() {
        // The card of copies above the list changes its height, for which the browser itself would adjust scrollY.
        browser.driver.executeScript("""
                document.documentElement.style.overflowAnchor = 'none';
                document.querySelector('[data-state=draining]').focus();
                scrollTo(0, 100);
                window.marked = document.querySelector('[aria-label=Servers] tr[data-key] td');""");
        int used = used();
        store(CHUNKS, CHUNKS + 5);
        browser.await("the new number", () -> used() >= used + 5);
        assertThat(browser.driver.executeScript("return document.activeElement.dataset.state")).isEqualTo("draining");
        assertThat(browser.driver.executeScript("return marked.isConnected")).isEqualTo(true);
        assertThat(browser.driver.executeScript("return scrollY")).isEqualTo(100L);
        browser.driver.executeScript("scrollTo(0, 0)");
    }

    @Test
    void a_state_change_reaches_peers_and_can_be_undone() {
        browser.click("Read-only");
        browser.awaitNotice("This server is read-only");
        browser.await("that it shows", () -> row(firstNode).contains("read-only"));
        browser.show("overview");
        browser.awaitText(" is read-only");
        browser.signIn(NODES.get(1));
        browser.show("servers");
        browser.await("that others know", () -> row(firstNode).contains("read-only"));
        browser.signIn(firstNode);
        browser.show("servers");
        browser.click("Active");
        browser.await("that it is active", () -> row(firstNode).contains("active"));
    }

    @Test
    void a_draining_server_reports_when_it_may_be_switched_off() {
        firstNode.database().execute("""
                INSERT INTO apidrive.piece_data (directory, key, size, data)
                VALUES (gen_random_uuid(), gen_random_uuid(), 1, 'x')""");
        browser.click("Move data away");
        browser.awaitNotice("This server is draining");
        browser.await("that a piece is left", () -> browser.text().contains("1 piece left to move: do not switch"));
        firstNode.database().execute("DELETE FROM apidrive.piece_data");
        browser.await("that it is done", () -> browser.text().contains("This server may be switched off"));
        browser.screenshot("network-drained");
        browser.click("Active");
        browser.await("that it is active", () -> row(firstNode).contains("active"));
        assertThat(browser.text()).doesNotContain("may be switched off");
    }

    /** Returns this server's used slots as the table shows them. */
    private static int used() {
        return Integer.parseInt(browser.find("tr:has(a[href='" + firstNode.uri("") + "']) progress")
                .getDomAttribute("value"));
    }
}
