package apidrive.api.pages;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.api.pages.proxy.FaultProxy;
import apidrive.testing.Reply;
import apidrive.testing.Screen;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The layout and the response headers of the pages. Screenshots go to target/screenshots. */
class PageLayoutIT extends PageFixture {
    @ParameterizedTest
    @MethodSource("apidrive.testing.Screen#toCheck")
    void is_accessible_and_never_wider_than_the_screen(Screen screen) throws IOException {
        browser.emulate(screen);
        browser.open(node.uri("/"));
        browser.screenshot("home-" + screen);
        assertFitsAndIsAccessible();

        try (FaultProxy proxy = new FaultProxy(node.uri(""))) {
            browser.open(proxy.uri("/"));
            Path film = file("Summer film 2026.mp4", 2_000_000, 1);
            Path manifest = browser.put(film);
            browser.choose("#share-input",
                    file("Slides of the summer meeting, final version.pdf", 3_000_000, screen.hashCode()));
            browser.awaitState("done");
            browser.choose("#get-input", Files.writeString(folder.resolve("holiday.apidrive"), "this is a letter"));
            browser.awaitState("failed");
            browser.choose("#get-input", manifest);
            browser.awaitState("ready");
            AtomicLong sent = new AtomicLong();
            proxy.inject((exchange, body) -> {
                if (exchange.getRequestURI().getPath().contains("/batch/")) {
                    // The last batches wait until the proxy is closed, so the file is still in progress when checked.
                    Thread.sleep(sent.addAndGet(body.length) < 16_000_000 ? Duration.ofMillis(500) : MAX_WAIT);
                }
                boolean isPart = exchange.getRequestMethod().equals("PATCH");
                if (isPart) {
                    exchange.getResponseHeaders().set("Retry-After", "30");
                    FaultProxy.answer(exchange, 503, new byte[0]);
                }
                return isPart;
            });
            browser.choose("#share-input", file("Waits.iso", 2_000_000, 9));
            browser.awaitState("waiting");
            browser.choose("#put-input", file("Letters and drawings.zip", 24_000_000, screen.hashCode() + 1));
            browser.await("a part is done", () -> browser.row().matches("(?s).*\\d of 24 MB.*B/s.*"));
            browser.screenshot("home-rows-" + screen);
            assertFitsAndIsAccessible();
            browser.press("Cancel");
            browser.open(node.uri("/"));  // otherwise the page would keep calling the closed proxy
        }
        assertThat(browser.consoleWarnings()).allMatch(complaint -> complaint.contains("503 (Service Unavailable)"));
    }

    @ParameterizedTest
    @CsvSource({"wide, light, 1280, 900", "small, dark, 320, 640"})
    void the_documentation_is_searched_by_keyboard(String name, String scheme, int width, int height) {
        browser.size(width, height);
        browser.colours(scheme);
        browser.driver.get(node.uri("/docs/ops/bench/RESULTS.html").toString());
        new Actions(browser.driver).sendKeys("/", "exclude files", Keys.ENTER).perform();
        browser.awaitText("for “exclude files”");
        browser.screenshot("docs-search-" + name);
        assertThat(browser.driver.executeScript("return innerWidth")).as("not zoomed out").isEqualTo((long) width);
        assertFitsAndIsAccessible();

        browser.find(".results a").sendKeys(Keys.ENTER);
        String section = node.uri("/docs/use/command-line.html") + "#exclude-files";
        browser.await("the section", () -> browser.driver.getCurrentUrl().equals(section));
        assertThat(browser.consoleWarnings()).isEmpty();
    }

    @Test
    void the_choice_of_colours_is_remembered() {
        browser.colours("light");
        browser.open(node.uri("/"));
        browser.click("Appearance");
        browser.tick("Dark");
        browser.open(node.uri("/"));
        assertThat(browser.driver.executeScript("return getComputedStyle(document.body).backgroundColor"))
                .isEqualTo("rgb(17, 23, 26)");
        browser.click("Appearance");
        browser.tick("Same as the device");
        assertThat(browser.driver.executeScript("return getComputedStyle(document.body).backgroundColor"))
                .isEqualTo("rgb(246, 245, 241)");
    }

    @Test
    void the_language_that_is_chosen_in_the_footer_stays() {
        browser.open(node.uri("/"));
        browser.click("English");
        browser.awaitText("No native speaker");
        browser.tick("Deutsch");
        browser.click("Save");
        browser.awaitText("Dateien hochladen");

        browser.open(node.uri("/account/"));
        browser.click("Deutsch");
        browser.tick("Wie im Browser");
        browser.click("Speichern");
        browser.awaitText("Appearance");
    }

    @ParameterizedTest
    @CsvSource({"1366, 768", "360, 640"})
    void a_long_dialog_keeps_its_title_and_buttons_in_sight(int width, int height) {
        browser.size(width, height);
        browser.open(node.uri("/"));

        Object hidden = browser.driver.executeAsyncScript("""
                import('./shared/forms.js').then(({ button, field, form, openDialog, submit }) => {
                  const fields = Array.from({ length: 30 }, (_, index) => field(`Field ${index}`, {}));
                  const buttons = [button('Abbrechen', () => {}), submit('Eine sehr lange Beschriftung '.repeat(3))];
                  openDialog('Title').show(form(fields, buttons, () => {}));
                  const hidden = (index) => {
                    fields[index].scrollIntoView();
                    return [...document.querySelectorAll('dialog :is(h2, button)')].filter((part) => {
                      const { left, right, top, bottom } = part.getBoundingClientRect();
                      return [[left + 8, top + 2], [right - 8, bottom - 2]]
                        .some((corner) => document.elementFromPoint(...corner) !== part);
                    }).map((part) => part.textContent);
                  };
                  arguments[0]([0, 15, 29].flatMap(hidden));
                });
                """);

        assertThat(hidden).isEqualTo(List.of());
        assertFitsAndIsAccessible();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/index.html", "/style.css", "/lib/logo", "/start/main.js", "/view/",
            "/view/view.js", "/lib/js-sha256.js", "/lib/pdfjs/pdf.mjs", "/lib/pdfjs/pdf.worker.mjs",
        "/lib/pdfjs/standard_fonts/FoxitSerif.pfb", "/lib/pdfjs/cmaps/H.bcmap"})
    void static_files_have_security_headers_and_an_etag(String path) {
        Reply first = get(path, null);
        assertThat(first.status()).isEqualTo(200);
        assertThat(first.headers().firstValue("Content-Security-Policy").orElse("")).contains("default-src 'none'")
                .doesNotContain("unsafe");
        assertThat(first.headers().firstValue("X-Content-Type-Options")).contains("nosniff");
        assertThat(first.headers().firstValue("Referrer-Policy")).contains("no-referrer");
        assertThat(first.headers().firstValue("Cache-Control")).contains("no-cache");
        String tag = first.headers().firstValue("ETag").orElseThrow();
        assertThat(get(path, tag).status()).isEqualTo(304);
        assertThat(get(path, "\"other\"").bytes()).isEqualTo(first.bytes());
    }

    @Test
    void every_icon_that_the_pages_name_is_in_the_library() {
        for (String path : Icons.FILES) {
            assertThat(get(path, null).bytes()).asString().as(path).contains("M0 0M").doesNotContain("tabler:");
        }
    }

    @Test
    void the_not_found_page_links_to_the_start_page() {
        browser.driver.get(node.uri("/no/such/page").toString());
        assertThat(browser.find("h1").getText()).isEqualTo("Page not found");
        browser.screenshot("not-found");
        assertFitsAndIsAccessible();
        assertThat(browser.consoleWarnings()).singleElement(STRING).contains("404");
        browser.click(By.linkText("Go to the start page"));
        browser.await("the first page", () -> browser.driver.getCurrentUrl().equals(node.uri("/").toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/view", "/admin"})
    void a_page_is_found_without_its_trailing_slash(String path) {
        Reply answer = get(path, null);
        assertThat(answer.status()).isEqualTo(302);
        assertThat(node.uri(path).resolve(answer.headers().firstValue("Location").orElseThrow()))
                .isEqualTo(node.uri(path + "/"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/shared/none.js", "/shared/", "/WEB-INF/web.xml", "/shared/../WEB-INF/web.xml",
            "/lib/other.js"})
    void other_paths_are_not_served(String path) {
        assertThat(get(path, null).status()).isIn(400, 404);
    }

    @Test
    void api_responses_have_no_content_security_policy() {
        assertThat(get("/api/drive/slots", null).headers().firstValue("Content-Security-Policy")).isEmpty();
    }

    private static Reply get(String path, String tag) {
        return tag == null ? TestClient.of(node).get(path) : TestClient.of(node).get(path, "If-None-Match", tag);
    }

    private static void assertFitsAndIsAccessible() {
        assertThat(browser.driver.executeScript("return document.documentElement.scrollWidth - innerWidth"))
                .as("sideways scroll")
                .isEqualTo(0L);
        assertThat(browser.violations()).isEmpty();
    }
}
