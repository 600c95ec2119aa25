package apidrive.api.admin;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAdmin.linkToken;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.api.pages.PageBrowser;
import apidrive.app.TestNode;
import apidrive.common.brand.Colour;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The name, logo and colour of a drive in the browser, and the language that follows an account. */
class BrandPagesIT {
    private static final String WIDE_LOGO = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 400 100" onload="localStorage.ran = 'yes'">
              <circle cx="50" cy="50" r="40" fill="#fe0"/><text x="105" y="75" font-size="72">Beispiel</text>
            </svg>""";
    /** Returns the pairs of text and background whose contrast is below 4.5 (WCAG 2.2 §1.4.3). */
    private static final String UNREADABLE = """
            const canvas = new OffscreenCanvas(1, 1).getContext('2d', { willReadFrequently: true });
            const { style } = document.documentElement;
            const luminance = (colour) => {
              style.color = colour.replace(/--[a-z-]+/g, 'var($&)');
              canvas.fillStyle = getComputedStyle(document.documentElement).color;
              canvas.fillRect(0, 0, 1, 1);
              const [red, green, blue] = Array.from(canvas.getImageData(0, 0, 1, 1).data, (byte) => byte / 255)
                .map((value) => value <= 0.04045 ? value / 12.92 : ((value + 0.055) / 1.055) ** 2.4);
              return 0.2126 * red + 0.7152 * green + 0.0722 * blue + 0.05;
            };
            const pairs = [['--accent', '--paper'], ['--accent', '--card'], ['--accent', '--sunk'],
              ['--accent', 'color-mix(in oklab, --accent 18%, --paper)'], ['--on-accent', '--accent'],
              ['--accent', 'color-mix(in oklab, --accent 18%, --card)'], ['--soft', '--tint'],
              ['--soft', 'color-mix(in oklab, --accent 13%, --paper)'],
              ['--on-accent', 'color-mix(in oklab, --accent 88%, --ink)']];
            return arguments[0].flatMap(([scheme, accent, onAccent]) => {
              style.cssText = `color-scheme: ${scheme}; --accent: ${accent}; --on-accent: ${onAccent}`;
              return pairs.map((pair) => [pair, luminance(pair[0]) / luminance(pair[1])])
                .filter(([, ratio]) => Math.max(ratio, 1 / ratio) < 4.5).map((bad) => `${scheme} ${accent} ${bad}`);
            });""";

    @TempDir
    private static Path folder;
    private static PageBrowser browser;
    private static TestNode node;
    private static TestClient admin;

    @BeforeAll
    static void start() {
        browser = new PageBrowser(folder);
        node = TestNode.start();
        admin = administrator(node);
    }

    @AfterAll
    static void stop() {
        browser.close();
        node.close();
    }

    @AfterEach
    void forgetSessionAndLanguage() {
        browser.driver.manage().deleteAllCookies();
    }

    @Test
    void a_customer_sees_only_the_brand_that_an_administrator_has_saved() throws IOException {
        TestClient ada = invite(admin, "ada");
        ada.write(FILES + "ada/Offer.txt", "text");
        String link = createLink(ada, "ada/Offer.txt");
        browser.open(node.uri("/admin/#" + linkToken(node)));
        browser.open(node.uri("/admin/#settings/brand"));
        browser.type("Name", "Beispiel GmbH");
        browser.type("LegalNotice", "https://example.org/legal");
        browser.find("[type=file]").sendKeys(Files.writeString(folder.resolve("logo.svg"), WIDE_LOGO).toString());
        browser.driver.executeScript("arguments[0].value = '#ffee00'; arguments[0].dispatchEvent(new Event('change'))",
                browser.find("[name=Colour]"));
        browser.awaitText("Remove the logo");
        browser.assertFitsAndIsAccessible("your-drive");

        browser.click("Save");

        browser.await("the new name", () -> browser.driver.getTitle().contains("Beispiel GmbH"));
        browser.open(node.uri(link));
        browser.awaitText("Offer.txt");
        browser.awaitText("Legal notice");
        assertThat(browser.driver.getPageSource()).contains("Beispiel GmbH").doesNotContain("API Drive");
        assertThat(browser.find(".brand img").getSize().getWidth())
                .isEqualTo(4 * browser.find(".brand img").getSize().getHeight());
        assertThat(browser.driver.executeScript("return getComputedStyle(document.body).getPropertyValue('--accent')"))
                .asString().contains(new Colour(0xffee00).onLight().toString());
        assertThat(browser.driver.executeScript("return localStorage.ran")).isNull();
        browser.assertFitsAndIsAccessible("branded-link");
    }

    @Test
    void any_colour_is_readable_in_light_and_dark() {
        List<List<String>> shades = IntStream.range(0, 6 * 6 * 6)
                .mapToObj(index -> new Colour(0x33 * (index / 36 << 16 | index / 6 % 6 << 8 | index % 6)))
                .<List<String>>mapMulti((colour, all) -> {
                    all.accept(List.of("light", colour.onLight().toString(), colour.onLight().text().toString()));
                    all.accept(List.of("dark", colour.onDark().toString(), colour.onDark().text().toString()));
                }).toList();
        browser.open(node.uri("/account/"));

        assertThat((List<?>) browser.driver.executeScript(UNREADABLE, shades)).isEmpty();
    }

    @Test
    void a_new_browser_takes_the_language_of_the_account_and_keeps_its_place() {
        TestClient elsewhere = invite(admin, "bob");
        elsewhere.ok("PUT", "/api/drive/account/language", "Language", "fr");
        browser.open(node.uri("/account/#security"));

        browser.type("name", "bob");
        browser.type("password", PASSWORD, Keys.ENTER);

        awaitLanguage("fr");
        assertThat(browser.driver.getCurrentUrl()).endsWith("/account/#security");
        elsewhere.ok("PUT", "/api/drive/account/language", "Language", null);
        browser.open(node.uri("/drive/"));
        awaitLanguage("en");

        browser.driver.executeScript("import('../shared/preferences.js').then((module) => module.askForLanguage())");
        browser.clickOn("dialog [value=de]");
        browser.click("Save");

        awaitLanguage("de");
        assertThat(elsewhere.get("/api/drive/session").one("Language")).isEqualTo("de");
    }

    private static void awaitLanguage(String code) {
        browser.await("a page in " + code, () -> code.equals(browser.find("html").getDomAttribute("lang"))
                && browser.find("html").getDomAttribute("data-ready") != null);
    }
}
