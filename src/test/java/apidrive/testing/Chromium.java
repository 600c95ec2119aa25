package apidrive.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.util.function.Supplier;
import java.util.logging.Level;

import com.google.common.base.Suppliers;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogType;
import org.openqa.selenium.logging.LoggingPreferences;

/** The headless Chromium that all tests of a JVM share. It runs until the JVM exits. */
final class Chromium {
    /** Not the script in /usr/bin: the driver would end only that script, and the browser would keep running. */
    private static final File PROGRAM = new File("/usr/lib/chromium/chromium-headless-shell");
    private static final File DRIVER = new File("/usr/bin/chromedriver");
    private static final Supplier<ChromeDriver> SHARED = Suppliers.memoize(Chromium::start);

    private Chromium() {
    }

    /** Returns the browser, and starts it if needed. Skips the test if Chromium is not installed. */
    static ChromeDriver shared() {
        assumeTrue(PROGRAM.canExecute() && DRIVER.canExecute(),
                "Chromium is missing: install chromium-headless-shell and chromium-driver");
        return SHARED.get();
    }

    private static ChromeDriver start() {
        LoggingPreferences logs = new LoggingPreferences();
        logs.enable(LogType.BROWSER, Level.ALL);
        logs.enable(LogType.PERFORMANCE, Level.ALL);
        ChromeOptions options = new ChromeOptions();
        options.setBinary(PROGRAM);
        options.setScriptTimeout(HangGuard.MAX_WAIT);
        options.setCapability("goog:loggingPrefs", logs);
        options.addArguments("--no-sandbox", "--disable-gpu", "--disable-quic", "--no-first-run",
                "--disable-background-networking", "--disable-component-update", "--disable-sync", "--hide-scrollbars",
                "--disable-dev-shm-usage", "--force-prefers-reduced-motion", "--accept-lang=en-GB",
                "--host-resolver-rules=MAP drive-test 127.0.0.1",
                // Fewer processes load a page with a quarter less processor time.
                "--in-process-gpu", "--enable-features=NetworkServiceInProcess2", "--disable-site-isolation-trials",
                "--renderer-process-limit=1",
                // Without the first feature, leaving a page ends its requests.
                "--disable-features=BackForwardCache,SpareRendererForSitePerProcess");
        ChromeDriver driver =
                new ChromeDriver(new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
        Runtime.getRuntime().addShutdownHook(new Thread(driver::quit));
        return driver;
    }
}
