package apidrive.testing;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;

import org.openqa.selenium.By;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;
import org.openqa.selenium.support.ui.WebDriverWait;

/** A headless Chromium. Tests that use it are skipped if Chromium is not installed. */
public class Browser implements AutoCloseable {
    /** Not the script in /usr/bin: the driver would end only that script, and the browser would keep running. */
    private static final File CHROMIUM = new File("/usr/lib/chromium/chromium-headless-shell");
    private static final File DRIVER = new File("/usr/bin/chromedriver");
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);  // each poll costs milliseconds of CPU time
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");
    /** Prevents the native save dialog, which a test cannot operate. */
    private static final String NO_PICKER = "delete window.showSaveFilePicker";
    private static final String AXE = rules();

    public final ChromeDriver driver;
    private final Path downloads;

    /** Downloads go to a new folder in {@code folder}. */
    public Browser(Path folder) {
        this(folder, Level.ALL);
    }

    /** A measurement turns the {@code networkLog} off, because it makes each request much slower. */
    protected Browser(Path folder, Level networkLog) {
        assumeTrue(CHROMIUM.canExecute() && DRIVER.canExecute(),
                "Chromium is missing: install chromium-headless-shell and chromium-driver");
        this.downloads = folder.resolve("downloads");
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, networkLog);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(CHROMIUM);
        options.setCapability("goog:loggingPrefs", logs);
        options.addArguments("--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync", "--hide-scrollbars",
                "--disable-dev-shm-usage", "--force-prefers-reduced-motion",
                "--host-resolver-rules=MAP drive-test 127.0.0.1",
                "--disable-features=BackForwardCache");  // leaving a page ends its requests
        driver = new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
        driver.executeCdpCommand("Browser.setDownloadBehavior",
                Map.of("behavior", "allow", "downloadPath", downloads.toAbsolutePath().toString()));
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", NO_PICKER));
    }

    public void open(URI page) {
        driver.get(page.toString());
        await("the page is ready", () -> find("html").getDomAttribute("data-ready") != null);
    }

    /** Clears the console and network logs, then opens the page. */
    public void clearLogsAndOpen(URI page) {
        driver.get("about:blank");
        driver.manage().logs().get(LogType.BROWSER);
        driver.manage().logs().get(LogType.PERFORMANCE);
        open(page);
    }

    public WebElement find(String selector) {
        return driver.findElement(By.cssSelector(selector));
    }

    /** Clicks an element that the CSS selector matches, like {@link #click(By)}. */
    public void clickOn(String selector) {
        click(By.cssSelector(selector));
    }

    /** Clicks the first match that is neither hidden nor covered, as soon as there is one. */
    public void click(By locator) {
        await("a click on " + locator, () -> driver.findElements(locator).stream().anyMatch(Browser::tryClick));
    }

    public void await(String what, BooleanSupplier condition) {
        await(() -> what, condition);
    }

    public void await(Supplier<String> what, BooleanSupplier condition) {
        new WebDriverWait(driver, MAX_WAIT, POLL_INTERVAL).withMessage(what)
                .ignoring(StaleElementReferenceException.class)  // the page was redrawn between finding and reading
                .until(any -> holds(condition));
    }

    /** Chromium aborts a command if the page is left meanwhile. Selenium has no exception of its own for that. */
    private static boolean holds(BooleanSupplier condition) {
        try {
            return condition.getAsBoolean();
        } catch (WebDriverException e) {
            if (e.getMessage().contains("aborted by navigation")) {
                return false;
            }
            throw e;
        }
    }

    public void screenshot(String name) {
        Map<String, Object> capture = driver.executeCdpCommand("Page.captureScreenshot",
                Map.of("captureBeyondViewport", true, "optimizeForSpeed", true));  // the same pixels, less compressed
        try {
            Files.createDirectories(SCREENSHOTS);
            Files.write(SCREENSHOTS.resolve(name + ".png"), Base64.getDecoder().decode((String) capture.get("data")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public void emulate(Screen screen) {
        size(screen.width(), 900);
        colours(screen.scheme());
    }

    public void size(int width, int height) {
        driver.executeCdpCommand("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
    }

    /** Emulates the system's colour scheme: light or dark. */
    public void colours(String scheme) {
        driver.executeCdpCommand("Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", scheme))));
    }

    /** Returns the console warnings and errors since the last call. */
    public List<String> consoleWarnings() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .filter(entry -> entry.getLevel().intValue() >= Level.WARNING.intValue()).map(LogEntry::getMessage)
                .filter(message -> !message.contains("'beforeunload'")).toList();  // a test left a busy page
    }

    /** Returns axe-core's violations of WCAG 2.2 A and AA (including contrast) and of best practices. */
    public List<?> violations() {
        if (!(Boolean) driver.executeScript("return 'axe' in window")) {  // once per page: it is half a megabyte
            driver.executeScript(AXE);
        }
        return (List<?>) driver.executeAsyncScript(
                "const end = arguments[0]; axe.run({runOnly: ['wcag2a', 'wcag2aa', 'wcag21a',"
                + " 'wcag21aa', 'wcag22aa', 'best-practice'], resultTypes: ['violations']})"
                + ".then((all) => end(all.violations.map((one) => one.id + ': '"
                + " + one.nodes.map((node) => node.html + node.failureSummary).join(' | '))))");
    }

    /** Fails if the browser sent a request to another origin since the last call. */
    public void assertRequestsOnlyTo(String origin) {
        List<String> urls = driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream().map(LogEntry::getMessage)
                .filter(message -> message.contains("\"Network.requestWillBeSent\""))
                .map(message -> message.replaceAll("(?s).*\"request\":\\{.*?\"url\":\"(.*?)\".*", "$1"))
                // ignores the browser's own start page
                .filter(url -> !url.startsWith("chrome:") && !url.startsWith("data:")).toList();
        assertThat(urls).isNotEmpty()
                .allMatch(url -> url.startsWith(origin + "/") || url.startsWith("blob:" + origin + "/"));
    }

    /** Returns false if the element is hidden or covered. */
    protected static boolean tryClick(WebElement control) {
        try {
            control.click();
            return true;
        } catch (ElementNotInteractableException hiddenOrCovered) {
            return false;
        }
    }

    private static String rules() {
        try (InputStream rules = Browser.class.getResourceAsStream("/axe.min.js")) {
            return new String(rules.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public final Path downloads() {
        return downloads;
    }

    @Override
    public void close() {
        driver.quit();
    }
}
