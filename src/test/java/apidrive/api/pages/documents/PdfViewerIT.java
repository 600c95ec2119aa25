package apidrive.api.pages.documents;

import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.Map;

import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.font.PDType1Font;
import org.apache.pdfbox.pdmodel.font.Standard14Fonts;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.interactions.Actions;

/** The tools of the PDF viewer. The report has twelve pages, and the second one is wide. */
class PdfViewerIT extends DocumentPageFixture {
    private static final int PAGES = 12;
    /** Whether the canvas has dark pixels below the current match. */
    private static final String IS_ON_TEXT = """
            (() => {
              const mark = document.querySelector('mark.is-current');
              const canvas = mark?.parentElement.querySelector('canvas');
              if (!canvas?.textContent) return false;
              const box = mark.getBoundingClientRect();
              const scale = canvas.width / canvas.clientWidth;
              const area = [mark.offsetLeft, mark.offsetTop, box.width, box.height].map((one) => one * scale);
              return box.top > 0 && box.bottom < innerHeight
                  && canvas.getContext('2d').getImageData(...area).data.some((value) => value < 99);
            })()""";

    @BeforeAll
    static void writeReport() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PDDocument pdf = new PDDocument()) {
            for (int number = 1; number <= PAGES; number++) {
                PDPage page = new PDPage(number == 2 ? new PDRectangle(842, 595) : PDRectangle.A4);
                pdf.addPage(page);
                try (PDPageContentStream text = new PDPageContentStream(pdf, page)) {
                    text.beginText();
                    text.setFont(new PDType1Font(Standard14Fonts.FontName.HELVETICA), 20);
                    text.newLineAtOffset(72, 520);
                    text.showText("Chapter " + number + (number % 4 == 0 ? " is about the Café" : ""));
                    text.newLineAtOffset(0, -28);
                    text.showText("terrace by the lake.");
                    text.endText();
                }
            }
            pdf.save(bytes);
        }
        mara.put(FILES + "report.pdf", bytes.toByteArray()).is(201);
    }

    @BeforeEach
    void openReport() {
        browser.clearLogsAndOpen(node.uri("/drive/#files/mara/?open=report.pdf"));
        browser.awaitText("of " + PAGES);
    }

    @Test
    void the_page_number_follows_scrolling_and_can_be_typed() {
        browser.type("pdf-page", Keys.chord(Keys.CONTROL, "a"), "7", Keys.ENTER);

        awaitScript("document.elementFromPoint(640, 300).textContent.startsWith('Chapter 7')");
        browser.driver.executeScript("document.querySelector('.zoom-frame').scrollTo(0, 1e6)");
        awaitPage(PAGES);
        browser.type("pdf-page", Keys.chord(Keys.CONTROL, "a"), "-3", Keys.ENTER);
        awaitPage(1);
    }

    @Test
    void another_width_keeps_the_page() {
        browser.type("pdf-page", Keys.chord(Keys.CONTROL, "a"), "7", Keys.ENTER);
        String isOnPage = "document.elementFromPoint(innerWidth / 2, 300).textContent.startsWith('Chapter 7')";
        awaitScript(isOnPage);

        for (int width : new int[] {390, 1280}) {
            browser.size(width, 900);

            awaitScript("innerWidth === " + width + " && " + isOnPage);
            awaitPage(7);
        }
    }

    @Test
    void finds_words_across_lines_whatever_their_case_and_accents() {
        new Actions(browser.driver).keyDown(Keys.CONTROL).sendKeys("f").keyUp(Keys.CONTROL).sendKeys("cafe TERRACE")
                .perform();

        awaitCount("1 of 3");
        awaitPage(4);
        awaitScript(IS_ON_TEXT);
        browser.click("Next: match");
        awaitPage(8);
        browser.type("pdf-search", Keys.chord(Keys.SHIFT, Keys.ENTER, Keys.ENTER));
        awaitCount("3 of 3");
        awaitPage(PAGES);
        browser.assertFitsAndIsAccessible("pdf-search");  // a screenshot scrolls to the first page
        browser.type("pdf-search", "s");
        awaitCount("Not found");
        assertThat(browser.driver.findElements(By.tagName("mark"))).isEmpty();
        browser.type("pdf-search", Keys.ESCAPE);
        awaitCount("");
        assertThat(browser.find(".viewer").isDisplayed()).isTrue();
    }

    @Test
    void rotating_keeps_the_page_and_turns_the_highlights_too() {
        browser.type("pdf-search", "chapter 8");
        awaitCount("1 of 1");
        awaitPage(8);

        browser.click("Rotate: pages");

        awaitScript("(({width, height}) => width > height)"
                + "(document.querySelector('.is-current').parentElement.querySelector('canvas') ?? {})");
        awaitScript(IS_ON_TEXT);
        awaitPage(8);
    }

    @Test
    void prints_each_page_on_one_sheet_and_nothing_else() throws IOException {
        browser.driver.executeScript("window.print = () => { window.isPrinting = true; }");  // its dialog would block

        browser.click("Print: document");

        awaitScript("window.isPrinting === true");
        String printed = (String) browser.driver.executeCdpCommand("Page.printToPDF", Map.of()).get("data");
        try (PDDocument paper = Loader.loadPDF(Base64.getDecoder().decode(printed))) {
            assertThat(paper.getNumberOfPages()).isEqualTo(PAGES);
            BufferedImage last = new PDFRenderer(paper).renderImage(PAGES - 1);
            assertThat(last.getRGB(0, 0, last.getWidth(), 200, null, 0, last.getWidth())).containsOnly(-1);
            assertThat(last.getRGB(0, 200, last.getWidth(), 200, null, 0, last.getWidth())).contains(0xff000000);
        }
        awaitScript("!document.querySelector('.pdf-print')");
    }

    @Test
    void a_link_that_hides_the_download_offers_no_printing() {
        browser.open(node.uri(createLink(mara, "mara/report.pdf", "HidesDownload", true)));

        browser.click("Rotate: pages");

        assertThat(browser.driver.findElements(By.cssSelector("[title=Print]"))).isEmpty();
        browser.assertFitsAndIsAccessible("pdf-link");
    }

    private static void awaitPage(int number) {
        awaitScript("document.querySelector('[name=pdf-page]').value === '" + number + "'");
    }

    private static void awaitCount(String text) {
        awaitScript("document.querySelector('.pdf-search output').textContent === '" + text + "'");
    }
}
