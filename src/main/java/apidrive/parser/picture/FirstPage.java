package apidrive.parser.picture;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.util.Arrays;
import java.util.List;

import apidrive.parser.PdfFiles;
import apidrive.parser.UnreadableFile;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.rendering.PageDrawer;
import org.apache.pdfbox.rendering.PageDrawerParameters;

/** Renders the first page of a PDF. */
final class FirstPage extends PDFRenderer {
    private static final int OVERSAMPLING = 2;  // for scanned pages, of which the renderer skips pixels

    private boolean isIncomplete;

    private FirstPage(PDDocument document) {
        super(document);
        setSubsamplingAllowed(true);
    }

    /** Returns the page with enough pixels for a thumbnail of this side. */
    static BufferedImage render(SeekableByteChannel file, int side) throws IOException {
        try (PDDocument document = PdfFiles.open(file)) {
            PDRectangle box = document.getPage(0).getCropBox();
            FirstPage renderer = new FirstPage(document);
            float scale = OVERSAMPLING * side / Math.max(box.getWidth(), box.getHeight());
            BufferedImage page = renderer.renderImage(0, scale);
            if (renderer.isIncomplete && isBlank(page)) {
                throw UnreadableFile.damaged();
            }
            return page;
        }
    }

    /** Notes what PDFBox would only log, such as a scan in JPEG 2000, for which it has no decoder. */
    @Override
    protected PageDrawer createPageDrawer(PageDrawerParameters parameters) throws IOException {
        return new PageDrawer(parameters) {
            @Override
            protected void operatorException(Operator operator, List<COSBase> operands, IOException failure) {
                isIncomplete = true;
            }
        };
    }

    private static boolean isBlank(BufferedImage page) {
        int[] pixels = page.getRGB(0, 0, page.getWidth(), page.getHeight(), null, 0, page.getWidth());
        return Arrays.stream(pixels).allMatch(pixel -> pixel == pixels[0]);
    }
}
