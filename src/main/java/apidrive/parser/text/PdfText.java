package apidrive.parser.text;

import java.io.IOException;
import java.io.Writer;
import java.nio.channels.SeekableByteChannel;

import apidrive.parser.PdfFiles;
import apidrive.parser.UnreadableFile;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.text.PDFTextStripper;

/** Reads the text of a PDF, page by page. */
final class PdfText extends PDFTextStripper {
    private final TextBuilder text;

    private PdfText(TextBuilder text) {
        this.text = text;
    }

    static void read(SeekableByteChannel file, TextBuilder text) throws IOException {
        try (PDDocument document = PdfFiles.open(file)) {
            new PdfText(text).writeText(document, Writer.nullWriter());
        }
        if (text.length() == 0) {
            throw new UnreadableFile("This PDF has no text; it may be a scan");
        }
    }

    @Override
    protected void writeString(String words) {
        text.appendCollapsed(words);
    }

    @Override
    protected void writeWordSeparator() {
        text.appendCollapsed(" ");
    }

    @Override
    protected void writeLineSeparator() {
        text.endLine();
    }

    @Override
    protected void writeParagraphEnd() {
        text.endLine();
    }

    @Override
    protected void writePageEnd() {
        text.endParagraph();
    }
}
