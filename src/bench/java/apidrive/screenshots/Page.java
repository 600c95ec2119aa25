package apidrive.screenshots;

import java.io.File;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

import org.openqa.selenium.By;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.JavascriptException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * A page in a headless Chromium. Each step waits for its element, in the open dialog if there is one. Scripts do the
 * clicks, so no mouse hovers over a picture. The methods that return bytes take the picture, as a PNG.
 */
final class Page implements AutoCloseable {
    static final String DRIVE = "https://drive.example.org";
    private static final String LANGUAGE_COOKIE = "apidrive-language";
    private static final int WIDTH = 1100;
    private static final int HEIGHT = 700;
    private static final int TALL = 1600;
    private static final int MARGIN = 24;
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration POLL = Duration.ofMillis(150);
    private static final String HELPERS = """
            const [first, second] = arguments;
            const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body;
            const all = (selector) => [...scope.querySelectorAll(selector)].filter((one) => one.checkVisibility());
            """;
    private static final String STYLE = """
            const sheet = new CSSStyleSheet();
            sheet.replaceSync(first);
            document.adoptedStyleSheets.push(sheet);
            """;

    private final ChromeDriver driver;
    private final String password;
    private String person;

    Page(String resolverRules, String password) {
        this.password = password;
        ChromeOptions options = new ChromeOptions().setBinary("/usr/lib/chromium/chromium-headless-shell")
                .addArguments("--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--no-proxy-server",
                        "--hide-scrollbars", "--force-prefers-reduced-motion", "--disable-lcd-text",
                        "--font-render-hinting=none", "--ignore-certificate-errors", "--accept-lang=en-GB",
                        "--host-resolver-rules=" + resolverRules);
        driver = new ChromeDriver(new ChromeDriverService.Builder()
                .usingDriverExecutable(new File("/usr/bin/chromedriver")).build(), options);
        driver.executeCdpCommand("Emulation.setLocaleOverride", Map.of("locale", "en-GB"));
    }

    /** Opens a path of the demo as one of its people. */
    Page open(String name, String path) {
        if (!name.equals(person)) {
            visit(DRIVE + "/account/").until("the sign-in of " + name, """
                    return import('/shared/session.js').then(async (session) => {
                      await session.loadSession();
                      return (await session.signIn(first, second)).Account === first;
                    })""", name, password);
            person = name;
        }
        return load(DRIVE + path);
    }

    /** Opens a URL without being signed in. */
    Page visit(String url) {
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        person = null;
        return load(url);
    }

    /** Shows the page in the language with this code. The next page is in English again. */
    Page language(String code) {
        driver.manage().addCookie(new Cookie(LANGUAGE_COOKIE, code));
        load(driver.getCurrentUrl());
        driver.manage().deleteCookieNamed(LANGUAGE_COOKIE);
        return this;
    }

    private Page load(String url) {
        driver.get("about:blank");
        size(WIDTH, HEIGHT).driver.get(url);
        return until(url, "return 'ready' in document.documentElement.dataset");
    }

    Page size(int width, int height) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
        return this;
    }

    /** Clicks the button, link or choice whose label is this, or else begins with it. */
    Page click(String label) {
        return until("the control '" + label + "'", """
                const controls = all('button, a, summary, label.option');
                const labelOf = (one) => (one.ariaLabel ?? one.innerText).trim();
                const control = controls.find((one) => labelOf(one) === first)
                  ?? controls.find((one) => labelOf(one).startsWith(first));
                control?.click();
                return Boolean(control)""", label);
    }

    /** Fills in fields and selects: a name, its value, the next name, and so on. */
    Page fill(String... namesAndValues) {
        for (int i = 0; i < namesAndValues.length; i += 2) {
            until("the field " + namesAndValues[i], """
                    const [field] = all(`[name='${first}']`);
                    field && (field.value = second);
                    for (const type of ['input', 'change', 'blur']) {
                      field?.dispatchEvent(new Event(type, { bubbles: true }));
                    }
                    return field?.value === second""", namesAndValues[i], namesAndValues[i + 1]);
        }
        return this;
    }

    /** Gives files to the input with this id. */
    Page upload(String id, List<String> files) {
        driver.findElement(By.id(id)).sendKeys(String.join("\n", files));
        return this;
    }

    /** Waits for these texts. */
    Page see(String... texts) {
        for (String text : texts) {
            until("the text '" + text + "'", "return scope.innerText.replace(/\\s+/g, ' ').includes(first)", text);
        }
        return this;
    }

    /** Waits until this text is gone. */
    Page miss(String text) {
        return until("the end of the text '" + text + "'", "return !scope.innerText.includes(first)", text);
    }

    /** Takes the window. */
    byte[] window() {
        settle();
        return capture(Map.of());
    }

    /** Takes the open dialog, in front of a plain background. */
    byte[] dialog() {
        run(STYLE, "dialog::backdrop { background: #e6ebed !important; backdrop-filter: none !important }");
        return part("dialog[open]");
    }

    /** Takes the first element that the selector matches, with a margin. */
    private byte[] part(String selector) {
        size(WIDTH, TALL).until(selector, "return document.querySelector(first)?.checkVisibility()", selector);
        settle();
        return capture(Map.of("clip", run("""
                const { x, y, width, height } = document.querySelector(first).getBoundingClientRect();
                const margin = second;
                return { x: Math.round(x + scrollX - margin), y: Math.round(y + scrollY - margin), scale: 1,
                  width: Math.round(width + 2 * margin), height: Math.round(height + 2 * margin) }""",
                selector, MARGIN)));
    }

    /** Takes a terminal with these lines. Commands begin with a dollar sign. */
    byte[] terminal(String text) {
        driver.get("about:blank");
        run(STYLE, """
                body { margin: 48px; background: #1b2429 }
                pre { width: 692px; margin: 0; color: #c9d4d9; white-space: pre-wrap;
                  font: 14px/1.55 'DejaVu Sans Mono', monospace }
                b { color: #8fe0c4; font-weight: normal }""");
        run("""
                const screen = document.body.appendChild(document.createElement('pre'));
                for (const line of first.split('\\n')) {
                  screen.appendChild(document.createElement(line.startsWith('$ ') ? 'b' : 'span')).append(line, '\\n');
                }""", text.strip());
        return part("pre");
    }

    /** The text of the page, to explain a failure. */
    String text() {
        return String.valueOf(run("return scope.innerText.replace(/\\s+/g, ' ')"));
    }

    /** Waits until nothing is loading, and the page has not changed for a moment. */
    private void settle() {
        until("the end of loading", """
                const isLoaded = () => all('[aria-busy=true], #toast > *').length === 0
                  && all('img').every((one) => one.complete);
                const before = scope.innerText;
                return new Promise((resolve) => setTimeout(resolve, 500)).then(() => {
                  document.activeElement.blur();
                  return isLoaded() && scope.innerText === before;
                })""");
    }

    private byte[] capture(Map<String, Object> options) {
        return Base64.getDecoder()
                .decode((String) driver.executeCdpCommand("Page.captureScreenshot", options).get("data"));
    }

    private Page until(String what, String script, Object... arguments) {
        new WebDriverWait(driver, PATIENCE, POLL).withMessage(what).ignoring(JavascriptException.class)
                .until(_ -> Boolean.TRUE.equals(run(script, arguments)));
        return this;
    }

    private Object run(String script, Object... arguments) {
        return driver.executeScript(HELPERS + script, arguments);
    }

    @Override
    public void close() {
        driver.quit();
    }
}
