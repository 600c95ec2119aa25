package apidrive.api.pages.language;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import apidrive.api.pages.OwnNodePageFixture;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import com.google.common.base.Splitter;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/**
 * Walks through the pages in the {@link MadeUpLanguage}, on a laptop and on a phone. No text may stay English or be
 * cut off. The names of people and files are in Cyrillic letters or digits, so they count as neither.
 *
 * <p>A tour is a path and the English labels to press there, separated by {@code >}. In {@code Actions: План}, the
 * second part names the row. {@code Escape} is the key.
 */
class MadeUpLanguageIT extends OwnNodePageFixture {
    private static final int[][] SCREENS = {{360, 640}, {1366, 768}};
    /** Extensions of files, and the names of languages, of other products and of the test's devices. */
    private static final List<String> LATIN_WORDS = List.of("txt", "csv", "zip", "docx", "jpg", "English", "Deutsch",
            "Français", "Chrome", "Linux", "Word", "LibreOffice", "Java-http-client", "QR code");
    /** Counts the requests that are under way. The delay bridges the gap between one and the next. */
    private static final String COUNT_REQUESTS = """
            const send = window.fetch;
            window.requests = 0;
            window.fetch = (...request) => {
              window.requests++;
              return send(...request).finally(() => setTimeout(() => window.requests--, 30));
            };""";
    private static final String PRESS = """
            const [label, row] = arguments;
            const top = [...document.querySelectorAll('dialog[open], :popover-open')].at(-1) ?? document;
            const labelOf = (one) => (one.ariaLabel ?? one.textContent).trim();
            const controls = [...top.querySelectorAll('a, button, summary, label.option')]
                .filter((one) => one.checkVisibility() && !one.disabled && labelOf(one).includes(row));
            const control = controls.find((one) => labelOf(one) === label)
                ?? controls.find((one) => labelOf(one).startsWith(label));
            control?.click();
            return Boolean(control)""";

    private static MadeUpLanguage language;
    private static String findFaults;
    private static TestClient administrator;
    private static TestClient mara;

    @BeforeAll
    static void fillDrive() throws IOException {
        language = new MadeUpLanguage();
        findFaults = Files.readString(Path.of("src/test/resources/text-faults.js"));
        node = TestNode.start(Map.of());
        administrator = TestAccounts.administrator(node);
        administrator.ok("PUT", "/api/admin/brand", "Name", "Бюро Вебер", "LegalNotice", "https://example.org/legal",
                "PrivacyPolicy", "https://example.org/privacy");
        TestAccounts.allowStores(node, true);
        mara = TestAccounts.invite(administrator, "11");
        TestClient tom = TestAccounts.invite(administrator, "22");
        TestAccounts.createGroup(administrator, "33", "11:manager", "22:editor");
        Map.of("11", "Мара Линд", "22", "Том Беккер", "33", "Проекты").forEach((name, displayName) ->
                administrator.ok("PUT", "/api/admin/accounts/" + name, "DisplayName", displayName));
        for (String path : List.of("План.txt", "Счёт.csv", "Архив.zip", "Письмо.docx", "Папка/Один.txt", "Два.txt")) {
            mara.write(url("11/" + path), "один,два");
        }
        mara.write(url("11/План.txt"), "вторая версия");
        tom.write(url("33/Смета/Старое.txt"), "текст");
        tom.write(url("33/Смета/Новое.txt"), "текст");
        tom.ok("POST", url("33/Смета/Старое.txt") + "?trash");
        tom.write(url("22/Общее/Заметка.txt"), "текст");
        TestFiles.share(tom, "22/Общее/", "With", "11");
        TestFiles.share(mara, "11/План.txt", "With", "22");
        TestFiles.createLink(mara, "11/План.txt");
        mara.ok("POST", "/api/drive/account/credentials", "Kind", "app-password", "Name", "Ноутбук");
        browser.language(MadeUpLanguage.CODE);
        browser.driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", COUNT_REQUESTS));
    }

    @AfterAll
    static void removeLanguage() throws IOException {
        language.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "/drive/ > Your account > Language > Escape > Your account > Appearance > Escape > News",
        "/drive/ > New > New folder > Escape > Upload > Escape > Activity > Escape > Rewind",
        "/drive/ > Show as grid > Show as list",
        "/drive/ > Actions: План > Share > QR code > Escape > Escape > Share: Папка > With people",
        "/drive/ > Actions: План > Rename > Escape > Actions: План > Move > Escape > Actions: План > Details",
        "/drive/ > Actions: План > Edit > Close > Actions: Два > Delete > Undo",
        "/drive/#files/11/?open=Счёт.csv",
        "/drive/#files/11/?open=Архив.zip",
        "/drive/#files/33/ > Members > Escape > Actions: Смета > Restrict access",
        "/drive/#files/11/Нет/",
        "/drive/#search/версия",
        "/drive/#search/ничего",
        "/drive/#recent",
        "/drive/#favourites",
        "/drive/#received",
        "/drive/#shared",
        "/drive/#trash > Actions: Старое > Delete forever",
        "/account/#storage > Keep versions for > Escape > Add storage",
        "/account/#groups > Members",
        "/account/#devices > Show QR code",
        "/account/#apps > New app password > Escape > New access key > Escape > Delete: Ноутбук",
        "/account/#webhooks > New webhook",
        "/account/#notifications",
        "/account/#security > Change password > Escape > Set up",
        "/account/#security-check"})
    void the_pages_of_a_person_are_translated_and_fit(String tour) {
        if (browser.driver.manage().getCookies().isEmpty()) {
            browser.open(node.uri("/account/"));
            browser.type("name", "11", Keys.TAB, PASSWORD, Keys.ENTER);
            browser.awaitText("План");
        }

        assertThat(faultsOf(tour)).isEmpty();
    }

    @Test
    void the_pages_of_links_are_translated_and_fit() {
        browser.driver.manage().deleteAllCookies();

        assertThat(faultsOf(link("11/План.txt"))).isEmpty();
        assertThat(faultsOf(link("11/Архив.zip"))).isEmpty();
        assertThat(faultsOf(link("11/Папка/", "Rights", List.of("see", "read", "add", "delete")) + " > Один > Delete"))
                .isEmpty();
        assertThat(faultsOf(link("11/Папка/", "Rights", List.of("add")))).isEmpty();
        assertThat(faultsOf(link("11/План.txt", "Password", "один два три четыре"))).isEmpty();
        assertThat(faultsOf("/s/unknown")).isEmpty();
    }

    @Test
    void the_pages_before_the_sign_in_are_translated_and_fit() {
        browser.driver.manage().deleteAllCookies();
        String invitation = TestAccounts.tokenOf(administrator.ok("POST", "/api/admin/accounts", "Name", "44"));

        assertThat(faultsOf("/ > How it works > Command line and API > Advanced")).isEmpty();
        assertThat(faultsOf("/view/#0123")).isEmpty();
        assertThat(faultsOf("/account/")).isEmpty();
        assertThat(faultsOf("/account/#" + invitation)).isEmpty();
    }

    @Test
    void an_error_of_the_server_is_translated() {
        browser.driver.manage().deleteAllCookies();
        String invitation = TestAccounts.tokenOf(administrator.ok("POST", "/api/admin/accounts", "Name", "55"));
        open("/account/#" + invitation);

        browser.type("password", "1234567890", Keys.ENTER);

        browser.await("the error", () -> !browser.find("form .error").getText().isEmpty());
        assertThat(faults("error")).isEmpty();
    }

    private static String url(String path) {
        return FILES + URLEncoder.encode(path, UTF_8).replace("%2F", "/");
    }

    /** Returns the path of a new link's page. */
    private static String link(String path, Object... members) {
        return TestFiles.createLink(mara, path, members);
    }

    private static List<String> faultsOf(String tour) {
        List<String> steps = Splitter.on(" > ").splitToList(tour);
        open(steps.getFirst());
        List<String> faults = new ArrayList<>(faults(steps.getFirst()));
        for (String step : steps.subList(1, steps.size())) {
            if (step.equals("Escape")) {
                browser.driver.switchTo().activeElement().sendKeys(Keys.ESCAPE);
            } else {
                press(step);
                faults.addAll(faults(step));
            }
        }
        return faults;
    }

    private static void open(String path) {
        browser.driver.get("about:blank");
        browser.size(1366, 768);
        browser.open(node.uri(path));
    }

    private static void press(String step) {
        List<String> labelAndRow = Splitter.on(": ").splitToList(step + ": ");
        browser.await(() -> step + " in: " + browser.text(), () -> (Boolean) browser.driver.executeScript(PRESS,
                MadeUpLanguage.translate(labelAndRow.get(0)), labelAndRow.get(1)));
    }

    /** Checks the page on each screen, once it has its answers. */
    private static List<String> faults(String step) {
        browser.await("the answers", () -> (Boolean) browser.driver.executeAsyncScript(
                "requestAnimationFrame(() => requestAnimationFrame(() => arguments[0](window.requests === 0)))"));
        List<String> faults = new ArrayList<>();
        for (int[] screen : SCREENS) {
            browser.size(screen[0], screen[1]);
            ((List<?>) browser.driver.executeScript(findFaults, LATIN_WORDS))
                    .forEach(fault -> faults.add("%n%s, %d px: %s".formatted(step, screen[0], fault)));
        }
        return faults;
    }
}
