package apidrive.parser.picture;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriteParam;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageInputStream;
import javax.imageio.stream.ImageOutputStream;

import apidrive.parser.UnreadableFile;

/**
 * Reduces a large progressive JPEG to an eighth of its width and height. Java's decoder would need up to 8 bytes per
 * pixel for it, and would render all pixels once for each scan. This class reads only the {@link BlockAverages}. The
 * result is a small JPEG with the same colour segments, so the usual decoder converts its colours. See ITU-T T.81, B.
 */
final class ProgressiveJpeg {
    private static final long MAX_FULLY_DECODED_PIXELS = 25_000_000;
    private static final int START_OF_IMAGE = 0xFFD8;
    private static final int PROGRESSIVE_FRAME = 0xC2;
    private static final int HUFFMAN_TABLES = 0xC4;
    private static final int END_OF_IMAGE = 0xD9;
    private static final int START_OF_SCAN = 0xDA;
    private static final int QUANTIZATION_TABLES = 0xDB;
    private static final int RESTART_INTERVAL = 0xDD;
    private static final int JFIF = 0xE0;
    private static final int COLOUR_PROFILE = 0xE2;
    private static final int ADOBE = 0xEE;

    private ProgressiveJpeg() {
    }

    /** Returns empty for any other file, and for one that should be fully decoded for this side. */
    static Optional<byte[]> reduce(ImageInputStream file, int side) throws IOException {
        if (file.readUnsignedShort() != START_OF_IMAGE) {
            return Optional.empty();
        }
        JpegInput in = new JpegInput(file);
        JpegTables tables = new JpegTables();
        ByteArrayOutputStream colourSegments = new ByteArrayOutputStream();
        Optional<BlockAverages> averages = Optional.empty();
        for (int marker = in.nextMarker(); marker != END_OF_IMAGE; marker = in.nextMarker()) {
            ByteBuffer segment = in.readSegment(marker);
            switch (marker) {
                case JFIF, COLOUR_PROFILE, ADOBE -> colourSegments.write(segment.array());
                case HUFFMAN_TABLES -> tables.readHuffmanTables(segment);
                case QUANTIZATION_TABLES -> tables.readQuantizationTables(segment);
                case RESTART_INTERVAL -> tables.readRestartInterval(segment);
                case PROGRESSIVE_FRAME -> averages =
                        Optional.of(new BlockAverages(segment, tables)).filter(frame -> isLarge(frame.size(), side));
                case START_OF_SCAN -> {
                    if (averages.isEmpty()) {
                        return Optional.empty();
                    }
                    averages.get().readScan(segment, in);
                }
                default -> { }
            }
        }
        return Optional.of(encode(averages.orElseThrow(UnreadableFile::damaged), colourSegments.toByteArray()));
    }

    private static boolean isLarge(PictureSize size, int side) {
        return size.longerSide() >= side * BlockAverages.BLOCK_SIDE || size.pixels() > MAX_FULLY_DECODED_PIXELS;
    }

    private static byte[] encode(BlockAverages averages, byte[] colourSegments) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageWriter writer = ImageIO.getImageWritersByFormatName("jpeg").next();
        try (ImageOutputStream out = ImageIO.createImageOutputStream(bytes)) {
            ImageWriteParam best = writer.getDefaultWriteParam();
            best.setCompressionMode(ImageWriteParam.MODE_EXPLICIT);
            best.setCompressionQuality(1);
            writer.setOutput(out);
            writer.write(null, new IIOImage(averages.toRaster(), null, null), best);
        } finally {
            writer.dispose();
        }
        return ByteBuffer.allocate(bytes.size() + colourSegments.length).putShort((short) START_OF_IMAGE)
                .put(colourSegments).put(bytes.toByteArray(), Short.BYTES, bytes.size() - Short.BYTES).array();
    }
}
