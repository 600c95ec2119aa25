package apidrive.api.pages;

import java.nio.file.Path;

import apidrive.app.TestNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** Base class for tests in a real browser that need a node of their own. A subclass starts {@link #node}. */
public abstract class OwnNodePageFixture {
    @TempDir
    protected static Path folder;
    protected static TestNode node;
    protected static PageBrowser browser;

    @BeforeAll
    protected static void openBrowser() {
        browser = new PageBrowser(folder);
        browser.size(1280, 900);
    }

    @AfterAll
    protected static void closeBrowserAndNode() {
        if (browser != null) {
            browser.close();
        }
        if (node != null) {
            node.close();
        }
        browser = null;  // the next subclass has the same fields
        node = null;
    }

    @AfterEach
    protected void noScriptFailed() {
        browser.assertNoScriptFailed();
    }
}
