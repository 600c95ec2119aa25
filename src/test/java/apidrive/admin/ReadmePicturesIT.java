package apidrive.admin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;

/**
 * Takes the two pictures of the README. When a page has changed, copy them from target/screenshots to
 * src/site/resources/images.
 */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ReadmePicturesIT extends NetworkPageFixture {
    private static final Map<String, Integer> FILES = Map.of("Holiday in Lisbon.mp4", 24_300_000,
            "Invoice December.pdf", 184_000,
            "Team photo.jpg", 3_450_000, "Slides for Monday.pptx", 8_120_000, "backup-2026-12.zip", 17_800_000);

    @TempDir
    private Path files;

    @BeforeAll
    static void start() {
        startNetwork();
    }

    @AfterAll
    static void stop() {
        stopNetwork();
    }

    @Test
    void shows_the_upload_page_and_the_admin_page() throws IOException {
        browser.colours("light");
        browser.size(1100, 760);
        browser.clearLogsAndOpen(firstNode.uri("/"));
        browser.find("#share-input").sendKeys(paths().stream().map(Path::toString).collect(Collectors.joining("\n")));
        browser.await("all uploads are done",
                () -> browser.driver.findElements(By.cssSelector("#upload-rows [data-state=done]"))
                .size() == FILES.size());
        saveScreenshot("upload-page.png");

        browser.signIn(firstNode);
        browser.size(1100, 760);
        browser.awaitText("3 copies · healthy");
        saveScreenshot("admin-page.png");
    }

    /** Saves a screenshot of the window, not of the whole page. */
    private static void saveScreenshot(String file) throws IOException {
        Path pictures = Files.createDirectories(Path.of("target", "screenshots"));
        Files.write(pictures.resolve(file), browser.driver.getScreenshotAs(OutputType.BYTES));
    }

    private List<Path> paths() throws IOException {
        List<Path> paths = FILES.keySet().stream().sorted().map(files::resolve).toList();
        for (Path path : paths) {
            byte[] bytes = new byte[FILES.get(path.getFileName().toString())];
            new Random(1).nextBytes(bytes);
            Files.write(path, bytes);
        }
        return paths;
    }
}
