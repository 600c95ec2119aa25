package apidrive.api.pages.rewind;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.invite;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

import apidrive.api.pages.OwnNodePageFixture;
import apidrive.api.pages.proxy.FaultProxy;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The rewind on the Files page. Mara wrote her files three days ago, and damaged them yesterday. */
class RewindPageIT extends OwnNodePageFixture {
    private static final String FILES = TestFiles.FILES + "mara/";
    /** In this time zone it is about noon, so no day ends during the tests. */
    private static final ZoneOffset ZONE = ZoneOffset.ofHours(12 - LocalTime.now(ZoneOffset.UTC).getHour());

    private static TestClient mara;
    private static Instant beforeDamage;

    @BeforeAll
    static void damageFiles() {
        node = TestNode.startWithMovableClock(Map.of());
        node.advanceClock(Duration.ofDays(-3));
        TestClient administrator = TestAccounts.administrator(node);
        mara = invite(administrator, "mara");
        invite(administrator, "jonas");
        administrator.json("POST", "/api/admin/accounts", "Name", "family", "IsGroup", true);
        administrator.status("PUT", "/api/admin/accounts/family/members/mara");
        List.of("Work/offer.txt", "Work/plan.txt", "Work/Bills/may.txt", "Work/Bills/june.txt", "Songs/rain.txt")
                .forEach(file -> mara.write(FILES + file, "first text"));
        TestFiles.share(mara, "mara/Work/", "With", "jonas", "Rights", List.of("read"));
        mara = mara.signedOut().basic(TestAccounts.appPassword(mara));  // a session would end with the jumps in time
        node.advanceClock(Duration.ofDays(2).minusHours(1));
        beforeDamage = node.now().minusSeconds(60);
        mara.ok("POST", FILES + "Work/Bills/?trash");
        mara.ok("POST", FILES + "Songs/rain.txt?trash");
        node.advanceClock(Duration.ofHours(1));
        mara.write(FILES + "Work/offer.txt", "overwritten");
        mara.write(FILES + "Work/new.txt", "new");
        mara.ok("POST", FILES + "Work/plan.txt?move=Work/plan.locked");
        node.advanceClock(Duration.ofDays(1));

        browser.driver.executeCdpCommand("Emulation.setTimezoneOverride",
                Map.of("timezoneId", "Etc/GMT%+d".formatted(-ZONE.getTotalSeconds() / 3_600)));
        browser.open(node.uri("/account/"));
        browser.type("name", "mara", Keys.TAB, PASSWORD, Keys.ENTER);
        browser.awaitText("Songs");
    }

    @Test
    void the_mistakes_of_yesterday_are_previewed_browsed_rewound_and_undone() {
        browser.open(node.uri("/drive/#files/mara/Work/"));
        browser.click("Rewind");
        browser.awaitText("Before all of these");
        assertThat(browser.driver.switchTo().activeElement().getAccessibleName())
                .isEqualTo("Yesterday: 2 deleted, 3 added or changed");
        browser.assertFitsAndIsAccessible("rewind-moments");
        new Actions(browser.driver).sendKeys(Keys.TAB, Keys.ENTER).perform();
        browser.awaitText("3 items come back");
        assertThat(browser.text()).contains("Back to yesterday at", "return to a shared place", "Bills › may.txt");
        browser.assertFitsAndIsAccessible("rewind-preview");

        browser.click("Browse as it was");
        browser.click("offer.txt");
        browser.awaitText("first text");
        browser.click("Close");
        browser.assertFitsAndIsAccessible("rewind-past");
        browser.click("Bills");
        browser.click("Actions: may.txt");
        browser.click("Download");
        assertThat(browser.download("may.txt")).hasContent("first text");
        browser.click("Work");
        browser.awaitText("plan.txt");
        browser.click("Rewind to this time");
        browser.click("Rewind");

        browser.awaitText("“Work” was rewound to yesterday");
        browser.awaitText("Upload");
        browser.screenshot("rewind-result");
        assertThat(mara.read(FILES + "Work/offer.txt")).isEqualTo("first text");
        assertThat(mara.read(FILES + "Work/")).contains("Bills", "plan.txt").doesNotContain("new.txt");
        browser.awaitText("Bills");
        browser.click("Undo");
        browser.awaitText("plan.locked");
        assertThat(mara.read(FILES + "Work/offer.txt")).isEqualTo("overwritten");
    }

    @Test
    void an_exact_time_is_local_and_the_result_survives_a_reload_during_the_rewind() throws IOException {
        AtomicBoolean seemsToRun = new AtomicBoolean();
        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            proxy.inject((exchange, body) -> {
                boolean isStatus = seemsToRun.get() && exchange.getRequestURI().toString().contains("?rewind");
                if (isStatus) {
                    String status = new String(proxy.forward(exchange, body).body(), UTF_8);
                    FaultProxy.answer(exchange, 202,
                            status.replace("\"IsFinished\":true", "\"IsFinished\":false").getBytes(UTF_8));
                }
                return isStatus;
            });
            browser.open(proxy.uri("/drive/#files/mara/Songs/"));
            browser.awaitText("Files missing?");
            browser.screenshot("rewind-empty-folder");
            browser.click("Files missing? Rewind this folder");
            browser.clickOn(".rewind summary");
            browser.driver.executeScript("document.querySelector('[name=moment]').value = arguments[0]",
                    beforeDamage.atOffset(ZONE).toLocalDateTime().withNano(0).toString());
            browser.screenshot("rewind-exact-time");
            browser.click("Continue");
            browser.awaitText("1 item comes back");
            seemsToRun.set(true);
            browser.click("Rewind");
            browser.awaitText("Rewinding “Songs” to yesterday");

            browser.driver.navigate().refresh();
            browser.awaitText("Rewinding “Songs” to yesterday");
            browser.screenshot("rewind-progress");
            seemsToRun.set(false);

            browser.awaitText("“Songs” was rewound to yesterday");
            assertThat(mara.read(FILES + "Songs/rain.txt")).isEqualTo("first text");
            browser.driver.get("about:blank");
        }
    }

    @Test
    void an_editor_of_a_group_is_not_offered_the_rewind() {
        browser.open(node.uri("/drive/#trash"));
        browser.awaitText("Rewind");
        browser.click("family");
        browser.awaitText("This folder is empty");

        assertThat(browser.text()).doesNotContain("Rewind");
    }
}
