package apidrive.api.pages;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAdmin.linkToken;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The question that comes with the first account, and the page that changes the answer later. */
class FirstAccountIT {
    private static final String NOTE = "/api/drive/files/public/note.txt";
    private static final String POLICY = "/api/admin/policy";

    @TempDir
    private static Path folder;
    private static PageBrowser browser;

    @BeforeAll
    static void start() {
        browser = new PageBrowser(folder);
    }

    @AfterAll
    static void stop() {
        browser.close();
    }

    @Test
    void the_preselected_answer_makes_the_drive_private_until_the_rules_change() {
        try (TestNode node = TestNode.start(Map.of("open-network", "false"))) {
            TestClient stranger = TestClient.of(node);
            TestClient admin = administrator(node);
            stranger.put(NOTE, "by a stranger").is(201);
            browser.open(node.uri("/admin/#" + linkToken(node)));
            browser.awaitText("Anyone who reaches this server can store files");
            browser.assertFitsAndIsAccessible("first-account-notice");
            browser.click("Create your account");
            browser.awaitText("So far: 1 file");
            browser.assertFitsAndIsAccessible("first-account");

            browser.type("deleteStored", Keys.SPACE);
            browser.type("name", "ada", Keys.ENTER);
            browser.type("password", PASSWORD, Keys.ENTER);

            browser.awaitText("My files");
            assertThat(stranger.get("/").header("Location")).isEqualTo("./drive/");
            stranger.get(NOTE).is(401);
            assertThat(admin.get(POLICY).document().get("OlderProtocols")).contains(List.of());
            long capacity = admin.ok("GET", "/api/admin/storage").number("TotalBytes").orElseThrow();
            assertThat(admin.ok("GET", POLICY).number("DefaultQuota").orElseThrow())
                    .isBetween(capacity / 15, capacity / 7);
            assertThat(admin.ok("GET", "/api/admin/spaces/ada").get("Quota")).isEmpty();
            await().until(() -> admin.get(NOTE).status() == 404);

            browser.open(node.uri("/admin/#settings/rules"));
            browser.clickOn("[name=access][value=write]");
            browser.clickOn(".rules summary");
            browser.type("sos", Keys.SPACE);
            browser.type("retention", Keys.chord(Keys.CONTROL, "a"), "30");
            browser.type("quota", Keys.chord(Keys.CONTROL, "a"), "2.5", Keys.ENTER);

            browser.awaitText("The rules are saved.");
            browser.assertFitsAndIsAccessible("rules");
            stranger.post("/blob/greeting", "hello").is(200);
            assertThat(admin.get(POLICY).document().number("DefaultQuota")).hasValue(2_500_000_000L);
            assertThat(admin.get(POLICY).document().number("MaxRetentionDays")).hasValue(30);
        }
    }

    @Test
    void the_first_invitation_also_asks_and_the_drive_can_stay_open() {
        try (TestNode node = TestNode.start(Map.of("open-network", "false"))) {
            browser.open(node.uri("/admin/#" + linkToken(node)));
            browser.click("People");
            browser.click("Invite a person");
            browser.clickOn("[name=strangers][value=anyone]");
            browser.type("name", "ben", Keys.ENTER);
            browser.click("Done");

            TestClient.of(node).put(NOTE, "by a stranger").is(201);
            TestClient.of(node).post("/blob/greeting", "hello").is(200);
            browser.click("Invite a person");
            browser.awaitText("Name for signing in");
            assertThat(browser.text()).doesNotContain("Who may store");
        }
    }

    @Test
    void a_setting_answers_the_question_and_a_registration_does_not() {
        try (TestNode node = TestNode.start(Map.of("public-access", "read", "registration", "true"))) {
            TestClient.of(node).ok("POST", "/api/drive/registration", "Name", "eve", "Password", PASSWORD);
            browser.open(node.uri("/admin/#" + linkToken(node)));
            browser.click("Create your account");
            browser.awaitText("The setting APIDRIVE_PUBLIC_ACCESS");

            browser.type("name", "ada", Keys.ENTER);

            browser.type("password", PASSWORD);
            Document policy = administrator(node).get(POLICY).document();
            assertThat(policy.text("PublicAccess")).contains("read");
        }
    }
}
