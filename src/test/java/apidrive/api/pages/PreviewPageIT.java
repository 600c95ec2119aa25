package apidrive.api.pages;

import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.storeObject;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;

import apidrive.api.pages.samples.SampleFiles;
import apidrive.drive.Pictures;
import apidrive.parser.text.TestDocuments;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.encryption.AccessPermission;
import org.apache.pdfbox.pdmodel.encryption.StandardProtectionPolicy;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The previews of Markdown, tables, office files, uncommon pictures and protected PDF files. */
class PreviewPageIT extends DrivePageFixture {
    @Test
    void shows_markdown_and_shares_it_from_the_viewer() {
        view("trip.md", """
                # Lake house
                Bread &amp; **butter**, `a &lt; b`, and the [map](https://example.org/?a=1&b=2).
                ![The jetty](jetty.jpg)

                ## Before we go
                - [x] Book the ferry
                - [ ] Ask for the key
                  1. Call *Jonas*

                > No dogs in the boat.

                | Item | Price |
                | --- | ---: |
                | Ferry | 48.00 |

                    ferry --tickets 4
                """);

        assertThat(texts(".markdown :is(h2, strong, code, td)"))
                .containsExactly("Lake house", "butter", "a &lt; b", "Ferry", "48.00");
        assertThat(browser.text()).contains("Bread & butter", "☑ Book the ferry");
        assertThat(browser.find(".markdown a").getDomAttribute("href")).isEqualTo("https://example.org/?a=1&b=2");
        browser.assertFitsAndIsAccessible("preview-markdown");
        browser.click("Share");
        assertThat(browser.awaitElement(By.cssSelector("dialog.sheet h2")).getText()).contains("trip.md");
    }

    @Test
    void markdown_runs_no_script_and_loads_nothing() {
        view("evil.md", """
                <script>alert(1)</script>

                <img src=x onerror=alert(1)> <iframe src=/></iframe> &lt;b&gt; ![a](https://evil.example/a.png)
                [a](javascript:alert(1)) [b](JaVa&#83;cript:alert(1)) [c](data:text/html,a) <javascript:alert(1)>
                [d](//evil.example) [e](../api/drive/session) [f]

                [f]: vbscript:a
                """);

        assertThat(texts(".markdown pre")).containsExactly("<script>alert(1)</script>");
        assertThat(texts(".markdown :not(p, pre, code, span)")).isEmpty();
    }

    @Test
    void markdown_that_is_too_deep_large_or_slow_is_plain_text() {
        Map.of("deep.md", "> ".repeat(500) + "a", "slow.md", "![[]()".repeat(80_000),
                "wide.md", "|a".repeat(300) + "\n" + "|-".repeat(300) + "\n" + "a\n".repeat(300))
                .forEach((name, text) -> {
                    view(name, text);
                    assertThat(texts("pre.plain")).as(name).hasSize(1);
                });
    }

    @Test
    void a_table_from_excel_has_semicolons_quotes_and_an_old_encoding() {
        view("prices.csv",
                "Item;Price\r\n\"Käse; \"\"old\"\"\nfrom Bern\";12,50\r\n<b>;3,00\r\n".getBytes(ISO_8859_1));

        assertThat(texts(".cells th")).containsExactly("Item", "Price");
        assertThat(texts(".cells td")).containsExactly("Käse; \"old\"\nfrom Bern", "12,50", "<b>", "3,00");
        browser.assertFitsAndIsAccessible("preview-table");
    }

    @Test
    void a_table_in_another_old_encoding_reads_as_it_does_for_the_search() throws IOException {
        view("prices-ru.csv", "Товар;Цена\r\nЭлектричество;12,50\r\n".getBytes("windows-1251"));

        assertThat(texts(".cells td")).containsExactly("Электричество", "12,50");
    }

    @Test
    void a_long_table_shows_its_beginning() {
        view("long.tsv", "a,b\tc\n".repeat(100_000));

        assertThat(texts(".cells th")).containsExactly("a,b", "c");
        assertThat(texts(".cells tr")).hasSize(1_000);
        browser.awaitText("This is only the beginning");
    }

    @Test
    void a_word_file_shows_its_text_in_a_folder_and_behind_a_link() throws IOException {
        view("offer.docx", TestDocuments.word("<p><r><t>A new &lt;roof></t></r></p>"));
        browser.awaitText("A new <roof>");

        browser.open(node.uri(createLink(mara, "mara/offer.docx")));
        browser.awaitText("A new <roof>");
        browser.screenshot("preview-word");
    }

    @Test
    void the_text_of_a_spreadsheet_is_a_table() throws IOException {
        view("costs.xlsx", TestDocuments.word("<p><r><t>Roof</t><tab/><t>900</t></r></p>"));  // gives the same text

        browser.awaitText("Roof");
        assertThat(texts(".cells td")).containsExactly("Roof", "900");
    }

    /** Needs LibreOffice. */
    @Test
    void a_workbook_has_a_thumbnail_and_pages_also_behind_a_link() throws IOException {
        byte[] workbook = TestDocuments.completeOpenDocument("spreadsheet", """
                <table:table table:name='Costs'><table:table-row table:number-rows-repeated='12'>
                <table:table-cell table:number-columns-repeated='9'><text:p>Roof</text:p></table:table-cell>
                </table:table-row></table:table>""");
        String isDrawn = "Boolean(document.querySelector('.file-preview canvas')?.textContent)";
        view("costs.ods", workbook);
        browser.screenshot("preview-preparing");
        awaitScript(isDrawn);
        browser.assertFitsAndIsAccessible("preview-workbook");

        press(Keys.ESCAPE);
        awaitScript("document.querySelector('#file-rows img')?.naturalWidth > 0");
        browser.screenshot("thumbnail-workbook");
        browser.open(node.uri(createLink(mara, "mara/costs.ods", "HidesDownload", true)));
        awaitScript(isDrawn);
        browser.screenshot("preview-workbook-link");
    }

    @Test
    void a_protected_pdf_opens_with_its_password() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PDDocument pdf = Loader.loadPDF(SampleFiles.pdf())) {
            pdf.protect(new StandardProtectionPolicy("owner", "lake", new AccessPermission()));
            pdf.save(bytes);
        }
        view("salary.pdf", bytes.toByteArray());

        browser.type("pdf-password", "lak", Keys.ENTER);
        browser.awaitText("That is not the password");
        browser.screenshot("preview-password");
        press("e", Keys.ENTER);

        browser.await("the page", () -> texts("canvas").contains("Lake house"));
    }

    @Test
    void the_server_converts_a_tiff_in_a_folder_or_link_or_the_page_says_why_not() {
        byte[] scan = Pictures.of("tiff", 1_600, 100);
        String isShown = "document.querySelector('.file-preview img')?.naturalWidth === 1280";
        view("scan.tif", scan);
        awaitScript(isShown);
        browser.open(node.uri(createLink(mara, "mara/scan.tif")));
        awaitScript(isShown);

        view("damaged.heic", "no picture");
        browser.awaitText("This file is not a picture");
        browser.open(node.uri("/view/#" + storeObject(mara, scan, "Content-Type", "image/tiff")));
        browser.awaitText("only when it is in a folder");
    }

    private static void view(String name, String text) {
        view(name, text.getBytes(UTF_8));
    }

    private static void view(String name, byte[] bytes) {
        mara.put(FILES + name, bytes).is(201);
        browser.open(node.uri("/drive/?" + name + "#files/mara/?open=" + name));
        browser.awaitElement(By.className("file-preview"));
    }

    private static List<String> texts(String selector) {
        return ((List<?>) browser.driver.executeScript(
                "return Array.from(document.querySelectorAll(arguments[0]), (one) => one.textContent)", selector))
                .stream().map(String.class::cast).toList();
    }
}
