package apidrive.api.pages;

import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import apidrive.testing.TestFiles;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** Editing text on the Files page. */
class EditorPageIT extends DrivePageFixture {
    @Test
    void saving_keeps_line_endings_and_the_byte_order_mark() {
        mara.write(FILES + "Windows/list.txt", "\uFEFFtea\r\nrice");
        open("Windows");
        browser.click("list.txt");
        browser.click("Edit");

        typeAndSave("Käse\n");
        typeAndSave("salt\n");
        browser.click("Close: editor");

        browser.awaitText("salt");
        assertThat(mara.read(FILES + "Windows/list.txt")).isEqualTo("\uFEFFKäse\r\nsalt\r\ntea\r\nrice");
        awaitNames("list.txt");
    }

    @Test
    void after_a_change_from_elsewhere_the_own_text_can_become_a_copy() {
        open("Both", "plan.md");
        share(mara, "mara/Both/", "With", "jonas", "Rights", List.of("read", "change"));
        act("plan.md", "Edit");
        type("my ");
        jonas.write(FILES + "Both/plan.md", "his text");

        browser.click("Save");
        browser.awaitText("The file has changed in the meantime");
        browser.click("Keep both");
        browser.awaitText("Your text is saved as “plan (2).md”");
        browser.assertFitsAndIsAccessible("editor-conflict");
        browser.driver.executeScript("document.querySelector('textarea').focus()");
        typeAndSave("own ");
        browser.click("Close: editor");

        awaitNames("plan (2).md", "plan.md");
        assertThat(mara.read(FILES + "Both/plan.md")).isEqualTo("his text");
        assertThat(mara.read(FILES + "Both/plan%20(2).md")).isEqualTo("my own text of plan.md");
    }

    @Test
    void only_the_right_to_change_offers_editing_and_an_unsaved_text_can_be_downloaded() {
        String files = TestFiles.FILES + "jonas/";
        for (String right : List.of("see", "change")) {
            jonas.write(files + right + ".txt", "text");
            share(jonas, "jonas/" + right + ".txt", "With", "mara", "Rights", List.of("read", right));
        }
        browser.open(node.uri("/drive/#received"));
        browser.click("Actions: see.txt");
        assertThat(browser.find(".menu").getText()).contains("Download").doesNotContain("Edit");
        press(Keys.ESCAPE);
        act("change.txt", "Edit");
        type("my ");
        jonas.write(files + "change.txt", "his text");

        browser.click("Save");
        browser.awaitText("Replace “change.txt”?");
        assertThat(browser.text()).doesNotContain("Keep both");
        browser.click("Cancel");
        browser.click("Download my text");

        assertThat(browser.download("change.txt")).hasContent("my text");
        assertThat(jonas.read(files + "change.txt")).isEqualTo("his text");
        browser.click("Save");
        browser.click("Replace");
        browser.awaitText("Saved");
        assertThat(jonas.read(files + "change.txt")).isEqualTo("my text");
        browser.click("Close: editor");
    }

    @Test
    void a_new_file_is_not_left_unsaved_without_a_question() {
        open("Fresh", "a.txt");
        browser.click("New");
        browser.click("New text file");
        browser.type("name", "a", Keys.ENTER);
        browser.awaitText("This name is already used");
        press("b", Keys.ENTER);
        type("ideas");

        assertThat(browser.driver.executeScript("return dispatchEvent(new Event('beforeunload', {cancelable: true}))"))
                .as("may the page close").isEqualTo(false);
        press(Keys.ESCAPE);
        browser.awaitText("Save your changes?");
        browser.screenshot("editor-unsaved");
        press(Keys.ESCAPE);
        browser.click("Close: editor");
        browser.click("Save");

        awaitScript("!document.querySelector('dialog')");
        assertThat(mara.read(FILES + "Fresh/ab.txt")).isEqualTo("ideas");
        assertThat(mara.read(FILES + "Fresh/a.txt")).isEqualTo("text of a.txt");
    }

    @Test
    void refuses_files_that_it_could_not_write_back_as_they_are() {
        mara.put(FILES + "Refused/latin.txt", "Käse".getBytes(ISO_8859_1)).is(201);
        mara.write(FILES + "Refused/mixed.txt", "one\r\ntwo\n");
        mara.write(FILES + "Refused/long.txt", "x".repeat(1_000_001));
        open("Refused");

        Map.of("latin.txt", "not UTF-8", "mixed.txt", "line endings", "long.txt", "more than").forEach((name, why) -> {
            act(name, "Edit");
            browser.awaitText(why);
            assertThat(browser.find("textarea").isDisplayed()).isFalse();
            browser.click("Close: editor");
            awaitScript("!document.getElementById('main').ariaBusy");
        });
    }

    private static void type(String text) {
        browser.awaitElement(By.tagName("textarea")).sendKeys(text);
    }

    private static void typeAndSave(String text) {
        type(text);
        pressWith(Keys.CONTROL, "s");
        browser.awaitText("Saved");
    }
}
