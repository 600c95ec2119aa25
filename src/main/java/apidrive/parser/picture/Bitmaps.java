package apidrive.parser.picture;

import java.awt.color.ColorSpace;
import java.awt.color.ICC_ColorSpace;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;

import apidrive.parser.UnreadableFile;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.graphics.image.JPEGFactory;

/** Decodes JPEG, PNG, GIF, WebP, TIFF and BMP. It skips pixels of a large picture, so that it fits into memory. */
final class Bitmaps {
    private static final int OVERSAMPLING = 6;  // with fewer decoded pixels per pixel, fine patterns look rough
    private static final int MAX_DECODED_SIDE = 2_560;  // 25 MiB
    private static final int MAX_PASSES = 32;  // a usual progressive JPEG has 10
    /** For a progressive JPEG, the decoder needs up to 8 bytes for each pixel, also for those that it skips. */
    private static final long MAX_PROGRESSIVE_PIXELS = 25_000_000;
    private static final int START_OF_IMAGE = 0xFFD8;
    private static final int PROGRESSIVE_FRAME = 0xFFC2;
    private static final int START_OF_SCAN = 0xFFDA;
    private static final int FIRST_MARKER = 0xFFC0;
    private static final int LAST_MARKER = 0xFFFE;

    private Bitmaps() {
    }

    /** Returns the first picture of a file, with enough pixels for a thumbnail of this side. */
    static BufferedImage read(SeekableByteChannel file, int side) throws IOException {
        ImageReader reader = ImageIO.getImageReaders(new ChannelInput(file)).next();
        try {
            reader.setInput(new ChannelInput(file), false, true);
            PictureSize size = PictureSize.of(reader.getWidth(0), reader.getHeight(0));
            if (size.pixels() > MAX_PROGRESSIVE_PIXELS && isProgressiveJpeg(new ChannelInput(file))) {
                throw new UnreadableFile("This progressive JPEG has more than 25 megapixels");
            }
            int step = (size.longerSide() - 1) / Math.min(OVERSAMPLING * side, MAX_DECODED_SIDE) + 1;
            if (isCmykJpegWithoutProfile(reader)) {
                return decodeAsPrinted(file, step);
            }
            ImageReadParam parameters = reader.getDefaultReadParam();
            parameters.setSourceSubsampling(step, step, 0, 0);
            parameters.setSourceProgressivePasses(0, MAX_PASSES);
            return reader.read(0, parameters);
        } finally {
            reader.dispose();
        }
    }

    /**
     * Looks at the segments before the first scan (ITU-T T.81, B.2.1). Returns false if other bytes are between them;
     * then only the limits of the parser process apply.
     */
    private static boolean isProgressiveJpeg(ChannelInput in) throws IOException {
        if (in.readUnsignedShort() != START_OF_IMAGE) {
            return false;
        }
        int marker = in.readUnsignedShort();
        while (marker >= FIRST_MARKER && marker <= LAST_MARKER && marker != START_OF_SCAN) {
            if (marker == PROGRESSIVE_FRAME) {
                return true;
            }
            in.skipBytes(in.readUnsignedShort() - Short.BYTES);  // the length counts itself
            marker = in.readUnsignedShort();
        }
        return false;
    }

    private static boolean isCmykJpegWithoutProfile(ImageReader reader) throws IOException {
        return reader.getFormatName().equalsIgnoreCase("jpeg") && Optional.ofNullable(reader.getRawImageType(0))
                .map(type -> type.getColorModel().getColorSpace())
                .filter(space -> space.getType() == ColorSpace.TYPE_CMYK && !(space instanceof ICC_ColorSpace))
                .isPresent();
    }

    /** PDFBox applies the profile of a usual press. The formula that ImageIO uses instead gives garish colours. */
    private static BufferedImage decodeAsPrinted(SeekableByteChannel jpeg, int step) throws IOException {
        try (PDDocument document = new PDDocument()) {
            return JPEGFactory.createFromStream(document, Channels.newInputStream(jpeg.position(0)))
                    .getImage(null, step);
        }
    }
}
