package apidrive.api.admin;

import static apidrive.testing.TestAdmin.adminSession;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.app.TestNode;
import apidrive.testing.Screen;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The admin page while other servers join, leave and die. Each test has its own network. */
class ServersComeAndGoIT extends NetworkPageFixture {
    @BeforeEach
    void start() {
        startNetwork();
        signIn();
    }

    @AfterEach
    void stop() {
        stopNetwork();
    }

    @Test
    void shows_queued_copies_of_a_dead_server_and_forgets_it() {
        TestNode fourth = startAndJoin("rome");
        String url = fourth.uri("").toString();
        String name = fourth.uri("").getAuthority();
        browser.await("the fourth", () -> browser.text().contains("4 servers, all online"));
        close(fourth);
        browser.await("that it is dead", () -> row(url).contains("dead") && browser.text().contains("1 is offline"));
        store(1_000, 1_000 + CHUNKS);
        makeDue();
        browser.show("diagnostics/repair");
        browser.awaitText("Heal queue");
        browser.clickOn("label.option input");
        browser.await(() -> "its queued copies, found: " + browser.text(),
                () -> browser.text().contains("server " + name + " does not answer"));
        browser.show("diagnostics/repair");
        browser.await("its queued copies", () -> browser.driver.findElements(By.cssSelector("td.mono")).size() > 5);
        for (Screen screen : Screen.toCheck()) {
            browser.emulate(screen);
            browser.screenshot("network-lost-" + screen);
            assertThat(browser.violations()).as("%s", screen).isEmpty();
        }
        browser.size(1280, 900);

        browser.show("overview");
        browser.awaitText("· server away");
        assertThat(browser.text()).contains("Server " + name + " has been away").doesNotContain("healthy");
        browser.screenshot("admin-server-away");
        browser.show("diagnostics/repair");
        browser.await("that its partitions are reassigned", () -> browser.text().contains("of 1,024 stored here"));
        makeDue();
        browser.show("servers");
        browser.await("that all copies are made again", () -> browser.text().contains("No copies are missing"));
        browser.find("button[aria-label='Forget " + url + "']").sendKeys(Keys.ENTER);
        assertThat(browser.find("#confirm-yes").isEnabled()).isFalse();
        browser.find("#confirm-input").sendKeys(name, Keys.ENTER);
        browser.awaitNotice(name + " is forgotten");
        browser.await("that it is gone", () -> browser.text().contains("3 servers, all online"));
    }

    @Test
    void a_single_server_joins_by_address_or_shows_the_error() {
        TestNode alone = node("turin");
        String url = alone.uri("").toString();
        browser.signIn(alone);
        browser.show("servers");
        assertThat(browser.text()).contains("1 server, no others known");
        browser.find("textarea").sendKeys("http://127.0.0.1:1");
        browser.click("Join");
        browser.awaitNotice("http://127.0.0.1:1: ");
        assertThat(browser.find("#notice .bad").isDisplayed()).isTrue();

        browser.find("textarea").clear();
        browser.find("textarea").sendKeys(firstNode.uri("").toString());
        browser.click("Join");
        browser.awaitNotice("1 server has answered");
        browser.await("the others", () -> browser.text().contains("4 servers, all online"));
        adminSession(alone).json("PUT", "network/state", "State", "left");
        browser.signIn(firstNode);
        browser.show("servers");
        browser.await("that it left", () -> row(url).contains("left"));
        close(alone);
        browser.clickOn("button[aria-label='Forget " + url + "']");
        browser.find("#confirm-input").sendKeys(URI.create(url).getAuthority(), Keys.ENTER);
        browser.awaitNotice("is forgotten");
    }

    @Thorough
    @Test
    void many_servers_are_filtered_by_zone_and_state() {
        List<TestNode> more = IntStream.range(0, 5).mapToObj(_ -> startAndJoin("quito")).toList();
        List<String> urls = more.stream().map(node -> node.uri("").toString()).toList();
        browser.await("all", () -> browser.text().contains("8 servers, all online"));
        browser.find("input[list=zones]").sendKeys("quito", Keys.ENTER);
        browser.await("one zone", () -> row(firstNode).isEmpty() && row(urls.get(4)).contains("quito"));
        browser.find("select").sendKeys("dead");
        browser.await("no server", () -> browser.text().contains("No server matches the filter."));
        more.forEach(NetworkPageFixture::close);
        browser.await("the dead", () -> urls.stream().allMatch(url -> row(url).contains("dead")));
        TestClient admin = adminSession(firstNode);
        List<?> ids = (List<?>) browser.driver.executeScript(
                "return [...document.querySelectorAll('[aria-label=Servers] tr[data-key]')].map((row) => "
                        + "row.dataset.key)");
        assertThat(ids).hasSize(5)
                .allSatisfy(id -> assertThat(admin.delete("network/servers/" + id).status()).isEqualTo(204));
    }

    /** Makes the whole heal queue due now, which skips the back-off for an unreachable server. */
    private static void makeDue() {
        firstNode.database().execute("UPDATE apidrive.heal SET due_at = now()");
    }
}
