package apidrive.api.admin;

import static apidrive.testing.TestAdmin.linkToken;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;

import apidrive.app.TestNode;
import apidrive.testing.Browser;
import apidrive.testing.Screen;
import org.awaitility.Awaitility;
import org.openqa.selenium.By;

/** A browser that operates the admin page of a node. */
final class AdminBrowser extends Browser {
    /** Downloads go to {@code downloads}. */
    AdminBrowser(Path folder) {
        super(folder);
    }

    /** Signs in with a fresh link, on a wide screen. */
    void signIn(TestNode node) {
        size(1280, 900);
        driver.manage().deleteAllCookies();
        clearLogsAndOpen(node.uri("/admin/#" + linkToken(node)));
    }

    /** Opens or reloads a view. A section and the item to show may follow after a slash. */
    void show(String view) {
        driver.executeScript("delete document.documentElement.dataset.ready;"
                + "if (location.hash === arguments[0]) { dispatchEvent(new HashChangeEvent('hashchange')); }"
                + "else { location.hash = arguments[0]; }", "#" + view);
        awaitView(view.split("/")[0]);
    }

    void awaitView(String view) {
        await("the view " + view,
                () -> view.equals(driver.executeScript("return document.documentElement.dataset.ready")));
    }

    void click(String label) {
        click(By.xpath("//button[text()='" + label + "']"));
    }

    void follow(String link) {
        click(By.linkText(link));
    }

    /** Returns the rendered text of the view. WebDriver's getText is slower: it checks the style of every word. */
    String text() {
        String rendered = (String) driver.executeScript("return document.querySelector('#view')?.innerText ?? ''");
        return rendered.replaceAll("[ \\t\\u00a0]+", " ").replaceAll(" ?\\n[ \\n]*", "\n").strip();
    }

    /** Waits long, because a busy server caches its counts for longer. */
    void awaitText(String words) {
        Awaitility.await().untilAsserted(() -> assertThat(text()).contains(words));
    }

    String notice() {
        return find("#notice").getText();
    }

    void awaitNotice(String words) {
        await(() -> "the notice '" + words + "', it is: " + notice(), () -> notice().contains(words));
    }

    /** Rows of all tables of the view. */
    int rows() {
        return driver.findElements(By.cssSelector("#view tbody tr")).size();
    }

    /** Takes a screenshot of each view on each {@link Screen}; returns the views that are empty or too wide. */
    List<String> layoutProblems(List<String> views, String name) {
        return Screen.toCheck().stream().flatMap(screen -> {
            emulate(screen);
            return views.stream().filter(view -> {
                show(view);
                if (view.equals("diagnostics/requests")) {
                    await("a sample", () -> !text().contains("The first sample comes"));
                }
                screenshot(name + "-" + view.replace('/', '-') + "-" + screen);
                return text().length() < 50
                        || (Long) driver.executeScript("return document.documentElement.scrollWidth") > screen.width();
            }).map(view -> view + " on " + screen);
        }).toList();
    }
}
