package apidrive.api.pages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests of a real node's pages in a real browser. */
abstract class PageFixture {
    static final int CHUNK = 65_536;

    @TempDir
    static Path folder;
    @Shared
    static TestNode node;
    static PageBrowser browser;

    @BeforeAll
    static void start() {
        browser = new PageBrowser(folder);
    }

    @AfterAll
    static void stop() {
        if (browser != null) {
            browser.close();
        }
    }

    static Path file(String name, int length, long seed) throws IOException {
        byte[] bytes = new byte[length];
        new Random(seed).nextBytes(bytes);
        return Files.write(folder.resolve(name), bytes);
    }

    /** Drags a file or folder from outside the browser. {@code step} is dragEnter, dragOver or drop. */
    static void drag(String step, Path path) {
        browser.driver.executeCdpCommand("Input.dispatchDragEvent", Map.of("type", step, "x", 600, "y", 400, "data",
                Map.of("items", List.of(), "files", List.of(path.toString()), "dragOperationsMask", 1)));
    }

    static void delay(int milliseconds) {
        try {
            Thread.sleep(milliseconds);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
