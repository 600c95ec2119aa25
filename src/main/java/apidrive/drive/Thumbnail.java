package apidrive.drive;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;
import javax.imageio.stream.ImageOutputStream;
import javax.imageio.stream.MemoryCacheImageOutputStream;

import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.ExifUtils;
import net.coobird.thumbnailator.util.exif.Orientation;

/** A small, upright copy of a picture, without its metadata. */
public record Thumbnail(String mediaType, byte[] bytes) {
    /** The formats by their first bytes. Other decoders never see the input. */
    private static final Map<String, String> FORMATS = Map.of("\u00FF\u00D8", "jpeg", "\u0089PNG", "png",
            "GIF8", "gif");
    private static final int HEAD_BYTES = 128 * 1_024;
    private static final long MAX_PIXELS = 30_000_000;  // a progressive JPEG needs up to 8 bytes off heap per pixel
    private static final int MAX_SIDE = 30_000;  // decoders keep whole rows
    private static final int MAX_DECODED_SIDE = 1_280;  // decoders skip pixels to stay below this
    private static final int MAX_TRANSPARENT_SIDE = 640;  // the result is a PNG, which can take 4 bytes per pixel
    private static final int MAX_PASSES = 16;  // a usual progressive JPEG has 10
    private static final int PNG_SIGNATURE_BYTES = 8;
    private static final int PNG_FRAME_BYTES = 12;  // the length, type and checksum of a block
    private static final int SUGGESTED_PALETTE = 0x73504c54;
    /** Begins each part of a colour profile in a JPEG (ICC.1:2010, annex B.4). */
    private static final byte[] PROFILE_NAME = "ICC_PROFILE".getBytes(StandardCharsets.US_ASCII);

    static {
        System.getProperties().putIfAbsent("java.awt.headless", "true");  // otherwise scaling opens the display
    }

    /**
     * Scales an untrusted picture down to fit a square, and may overwrite {@code file}. Returns empty if the picture
     * is malformed or exceeds a limit.
     */
    static Optional<Thumbnail> of(byte[] file, int size) {
        String head = new String(file, 0, Math.min(file.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        Optional<String> format = FORMATS.keySet().stream().filter(head::startsWith).map(FORMATS::get).findFirst();
        if (format.isEmpty() || format.get().equals("png") && hasHugePalette(file)) {
            return Optional.empty();
        }
        if (format.get().equals("jpeg")) {
            hideColourProfile(file);
        }
        try {
            BufferedImage small = scale(decode(file, format.get()), size);
            return Optional.of(encode(orientation(head).map(ExifFilterUtils::getFilterForOrientation)
                    .map(filter -> filter.apply(small)).orElse(small)));
        } catch (IOException | RuntimeException e) {  // decoders also throw unchecked exceptions for malformed input
            return Optional.empty();
        }
    }

    /**
     * Makes the decoder skip the colour profile, which native code would parse without a limit on memory or time.
     * Searches all bytes, because the decoder finds segments in a damaged file where another parser would not.
     */
    private static void hideColourProfile(byte[] jpeg) {
        int length = PROFILE_NAME.length;
        for (int at = 0; at + length <= jpeg.length; at++) {
            if (jpeg[at] == PROFILE_NAME[0] && Arrays.equals(jpeg, at, at + length, PROFILE_NAME, 0, length)) {
                jpeg[at] = 0;
            }
        }
    }

    /** Whether a PNG has a huge suggested palette (sPLT), which the JDK expands to three times its size. */
    private static boolean hasHugePalette(byte[] png) {
        ByteBuffer blocks = ByteBuffer.wrap(png);
        for (long at = PNG_SIGNATURE_BYTES; at + PNG_FRAME_BYTES <= png.length; ) {
            long length = Integer.toUnsignedLong(blocks.getInt((int) at));
            if (blocks.getInt((int) at + Integer.BYTES) == SUGGESTED_PALETTE && length > HEAD_BYTES) {
                return true;
            }
            at += PNG_FRAME_BYTES + length;
        }
        return false;
    }

    private static BufferedImage decode(byte[] file, String format) throws IOException {
        ImageReader reader = ImageIO.getImageReadersByFormatName(format).next();
        try (PictureInput input = new PictureInput(file)) {
            reader.setInput(input, true, true);
            int side = Math.max(reader.getWidth(0), reader.getHeight(0));
            if (side > MAX_SIDE || (long) reader.getWidth(0) * reader.getHeight(0) > MAX_PIXELS) {
                throw new IOException("too many pixels");
            }
            int step = (side - 1) / MAX_DECODED_SIDE + 1;
            ImageReadParam parameters = reader.getDefaultReadParam();
            parameters.setSourceSubsampling(step, step, 0, 0);
            parameters.setSourceProgressivePasses(0, MAX_PASSES);
            return reader.read(0, parameters);
        } finally {
            reader.dispose();
        }
    }

    private static BufferedImage scale(BufferedImage picture, int size) throws IOException {
        boolean hasAlpha = picture.getColorModel().hasAlpha();
        int limit = hasAlpha ? Math.min(size, MAX_TRANSPARENT_SIDE) : size;
        int side = Math.min(limit, Math.max(picture.getWidth(), picture.getHeight()));
        int type = hasAlpha ? BufferedImage.TYPE_INT_ARGB : BufferedImage.TYPE_INT_RGB;
        return net.coobird.thumbnailator.Thumbnails.of(picture).size(side, side).imageType(type).asBufferedImage();
    }

    /** Reads only the EXIF orientation. ImageIO would parse all metadata, and fails on many cameras' files. */
    private static Optional<Orientation> orientation(String head) {
        int start = head.indexOf("Exif\0\0");
        try {
            return start < 0 ? Optional.empty() : Optional.ofNullable(
                    ExifUtils.getOrientationFromExif(head.substring(start).getBytes(StandardCharsets.ISO_8859_1)));
        } catch (RuntimeException e) {  // browsers ignore malformed EXIF data, too
            return Optional.empty();
        }
    }

    private static Thumbnail encode(BufferedImage picture) throws IOException {
        String format = picture.getColorModel().hasAlpha() ? "png" : "jpeg";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ImageOutputStream out = new MemoryCacheImageOutputStream(bytes)) {  // the default uses a temporary file
            ImageIO.write(picture, format, out);
        }
        return new Thumbnail("image/" + format, bytes.toByteArray());
    }
}
