package apidrive.api.pages;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.testing.Browser;
import apidrive.testing.Screen;
import com.google.common.collect.Lists;
import org.openqa.selenium.By;
import org.openqa.selenium.WebElement;

/** A browser that uses the pages as a person does. */
public final class PageBrowser extends Browser {
    private static final Duration STANDSTILL = Duration.ofMillis(700);  // a running transfer shows progress by then

    private String list = "#upload-rows";

    /** Downloads go to {@code downloads}. */
    public PageBrowser(Path folder) {
        super(folder);
    }

    public void type(String field, CharSequence... keys) {
        awaitElement(By.name(field)).sendKeys(keys);
    }

    /** Types into a picker of people, and clicks the suggestion with this display name. */
    public void pick(String field, String typed, String displayName) {
        type(field, typed);
        click(By.xpath("//li[@role='option'][span='" + displayName + "']"));
    }

    /** Clicks the button or link with this text or label, as soon as no dialog or menu covers it. */
    public void click(String label) {
        await(() -> label + " in: " + text(), () -> {
            WebElement control = (WebElement) driver.executeScript("""
                    const top = [...document.querySelectorAll('dialog[open], :popover-open')].at(-1) ?? document;
                    return [...top.querySelectorAll('a, button, input')].find((one) => one.checkVisibility()
                        && !one.disabled && [one.ariaLabel, one.textContent.trim()].includes(arguments[0]));
                    """, label);
            return control != null && tryClick(control);
        });
    }

    public void signOut() {
        click("Your account");
        click("Sign out");
    }

    /** The link or secret that a dialog offers to copy. */
    public String copyFieldValue() {
        return awaitElement(By.cssSelector("dialog input[readonly]")).getDomProperty("value");
    }

    public WebElement awaitElement(By locator) {
        await(() -> locator + " in: " + text(), () -> driver.findElement(locator).isDisplayed());
        return driver.findElement(locator);
    }

    /** Clicks the checkbox whose label begins with {@code words}. */
    public void tick(String words) {
        click(By.xpath("//label[starts-with(., '" + words + "')]/input"));
    }

    public void awaitText(String words) {
        await(() -> words + " in: " + text(), () -> text().contains(words));
    }

    public String text() {
        return (String) driver.executeScript("return document.body?.innerText ?? ''");
    }

    /** Checks the page on each {@link Screen}, and ends on the light desktop. */
    public void assertFitsAndIsAccessible(String name) {
        for (Screen screen : Lists.reverse(Screen.toCheck())) {
            emulate(screen);
            screenshot(name + "-" + screen);
            assertThat((Long) driver.executeScript("return document.documentElement.scrollWidth"))
                    .as("width of " + name).isEqualTo(screen.width());
            assertThat(violations()).as("%s on %s", name, screen).isEmpty();
        }
    }

    /**
     * Chooses files in the field that {@code input} selects, as "Guest" if the page asks for a name. Later calls refer
     * to the newest row of its list.
     */
    void choose(String input, Path... files) {
        list = input.equals("#share-input") ? "#upload-rows" : "#chunk-rows";
        driver.executeScript("const name = document.querySelector('[name=sender]'); if (name) name.value ||= 'Guest'");
        find(input).sendKeys(Arrays.stream(files).map(file -> file.toAbsolutePath().toString())
                .collect(Collectors.joining("\n")));
    }

    /** Clicks the button or link of the newest row that has this label. */
    void press(String label) {
        clickOn(list + " > :first-child [aria-label^='" + label + ": ']");
    }

    /** Pauses the transfer of the newest row, and waits until the requests that were under way have ended. */
    void pause() {
        press("Pause");
        await(() -> "a transfer that stands still, found: " + row(), () -> {
            String before = row();
            Threads.sleep(STANDSTILL);
            return before.contains("Paused") && before.equals(row());
        });
    }

    /** The state of the newest row. */
    String state() {
        return (String) driver.executeScript("return document.querySelector(arguments[0])?.dataset.state",
                list + " > li");
    }

    /** The text of the newest row. */
    String row() {
        return (String) driver.executeScript("return document.querySelector(arguments[0])?.textContent",
                list + " > li");
    }

    /** The link to the uploaded file of this name. */
    String link(String file) {
        return driver.findElement(By.linkText(file)).getDomProperty("href");
    }

    /** Fails if the console has a warning, except one about a status 4xx or with one of the {@code harmless} texts. */
    public void assertNoScriptFailed(String... harmless) {
        assertThat(consoleWarnings()).allMatch(warning -> warning.contains("responded with a status of 4")
                || Stream.of(harmless).anyMatch(warning::contains));
    }

    void awaitState(String state) {
        await(() -> "state " + state + ", it is " + state() + ": " + row() + consoleWarnings(),
                () -> state.equals(state()));
    }

    /** Waits for the download with this name and returns its path. */
    public Path download(String name) {
        Path file = downloads().resolve(name);
        await("a download " + name, () -> Files.exists(file)
                && !Files.exists(downloads().resolve(name + ".crdownload")));
        return file;
    }

    /** Stores a file and returns its manifest. */
    Path put(Path file) {
        choose("#put-input", file);
        awaitState("done");
        press("Save .apidrive file");
        return download(file.getFileName() + ".apidrive");
    }

    /** Gets the file of a manifest. */
    Path get(Path manifest, String name) {
        choose("#get-input", manifest);
        press("Get file");
        awaitState("done");
        return download(name);
    }

    /** Starts recording the downloads that the page offers, because over plain http each needs a confirmation. */
    void rememberOffers() {
        driver.executeScript("window.offers = []; const create = URL.createObjectURL;"
                + "URL.createObjectURL = (offer) => { window.offers.push(offer); return create.call(URL, offer); }");
    }

    /** Returns the bytes of the last download that the page offered. */
    byte[] lastOffer() {
        String url = (String) driver.executeAsyncScript("const end = arguments[0]; const reader = new FileReader();"
                + "reader.onload = () => end(reader.result); reader.readAsDataURL(window.offers.at(-1))");
        return Base64.getDecoder().decode(url.substring(url.indexOf(',') + 1));
    }
}
