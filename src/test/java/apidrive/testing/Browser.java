package apidrive.testing;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.logging.Level;

import org.openqa.selenium.By;
import org.openqa.selenium.ElementClickInterceptedException;
import org.openqa.selenium.ElementNotInteractableException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.support.ui.WebDriverWait;

/**
 * A window of the shared {@link Chromium}, which begins without cookies, storage and cache. Only one may be open at
 * a time. Tests that use it are skipped if Chromium is not installed.
 */
public class Browser implements AutoCloseable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);  // each poll costs milliseconds of CPU time
    private static final Path SCREENSHOTS = Path.of("target", "screenshots");
    /** Prevents the native save dialog, which a test cannot operate. */
    private static final String NO_PICKER = "delete window.showSaveFilePicker";
    private static final String AXE = rules();

    public final ChromeDriver driver;
    private final Path downloads;
    private final String firstWindow;
    private final Set<String> origins = new HashSet<>();

    /** Downloads go to a new folder in {@code folder}. */
    public Browser(Path folder) {
        this.downloads = folder.resolve("downloads");
        this.driver = Chromium.shared();
        this.firstWindow = driver.getWindowHandle();
        driver.switchTo().newWindow(WindowType.WINDOW);
        stopRecordingRequests();
        clearLogs();
        driver.executeCdpCommand("Browser.setDownloadBehavior",
                Map.of("behavior", "allow", "downloadPath", downloads.toAbsolutePath().toString()));
        driver.executeCdpCommand("Page.addScriptToEvaluateOnNewDocument", Map.of("source", NO_PICKER));
    }

    public void open(URI page) {
        origins.add(page.getScheme() + "://" + page.getRawAuthority());
        driver.get(page.toString());
        await("the page is ready", () -> find("html").getDomAttribute("data-ready") != null);
    }

    /** Clears the console and network logs, then opens the page. */
    public void clearLogsAndOpen(URI page) {
        driver.get("about:blank");
        clearLogs();
        open(page);
    }

    private void clearLogs() {
        driver.manage().logs().get(LogType.BROWSER);
        driver.manage().logs().get(LogType.PERFORMANCE);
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
                .until(_ -> holds(condition));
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

    /** Sets the browser's language for the pages that it opens from now on, such as {@code de-DE}. */
    public void language(String tag) {
        driver.executeCdpCommand("Emulation.setUserAgentOverride",
                Map.of("userAgent", driver.executeScript("return navigator.userAgent"), "acceptLanguage", tag));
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

    /** Records requests from now on. This is off at first, because it slows down each page. */
    public void recordRequests() {
        driver.executeCdpCommand("Network.enable", Map.of());
    }

    private void stopRecordingRequests() {
        driver.executeCdpCommand("Network.disable", Map.of());
    }

    /** Fails if a {@linkplain #recordRequests recorded} request went to another origin. Ends the recording. */
    public void assertRequestsOnlyTo(String origin) {
        List<String> urls = driver.manage().logs().get(LogType.PERFORMANCE).getAll().stream().map(LogEntry::getMessage)
                .filter(message -> message.contains("\"Network.requestWillBeSent\""))
                .map(message -> message.replaceAll("(?s).*\"request\":\\{.*?\"url\":\"(.*?)\".*", "$1"))
                // ignores the browser's own start page
                .filter(url -> !url.startsWith("chrome:") && !url.startsWith("data:")).toList();
        assertThat(urls).isNotEmpty()
                .allMatch(url -> url.startsWith(origin + "/") || url.startsWith("blob:" + origin + "/"));
        stopRecordingRequests();
    }

    /** Returns false if the element is hidden or covered. */
    protected static boolean tryClick(WebElement control) {
        try {
            control.click();
            return true;
        } catch (ElementClickInterceptedException covered) {  // perhaps by the buttons of a long dialog
            Chromium.shared().executeScript("arguments[0].scrollIntoView({block: 'nearest'})", control);
            return false;
        } catch (ElementNotInteractableException hidden) {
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
        driver.getWindowHandles().stream().filter(window -> !window.equals(firstWindow))
                .forEach(window -> driver.switchTo().window(window).close());
        driver.switchTo().window(firstWindow);
        driver.executeCdpCommand("Network.clearBrowserCookies", Map.of());
        driver.executeCdpCommand("Network.clearBrowserCache", Map.of());
        origins.forEach(origin -> driver.executeCdpCommand("Storage.clearDataForOrigin",
                Map.of("origin", origin, "storageTypes", "all")));
    }
}
