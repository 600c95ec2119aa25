package apidrive.parser.picture;

import java.awt.image.BufferedImage;
import java.awt.image.DataBufferInt;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Path;
import java.util.Arrays;
import javax.imageio.ImageIO;

import apidrive.parser.ParserTask;
import net.coobird.thumbnailator.Thumbnails;

/** Returns a small, upright picture of a file in sRGB, without metadata: a PNG if it is transparent, else a JPEG. */
public final class ThumbnailTask implements ParserTask {
    private static final int MAX_TRANSPARENT_SIDE = 640;  // a PNG can take 4 bytes per pixel
    private static final int OPAQUE = 255;

    /**
     * Returns the argument of the task.
     *
     * @param side the maximum width and height in pixels
     */
    public static String argument(PictureFormat format, int side) {
        return format + " " + side + " " + format.converter().flatMap(Converter::path).map(Path::toString).orElse("");
    }

    @Override
    public byte[] run(SeekableByteChannel file, String argument) throws IOException {
        String[] parts = argument.split(" ", 3);
        PictureFormat format = PictureFormat.valueOf(parts[0]);
        int side = Integer.parseInt(parts[1]);
        ConverterProgram program = new ConverterProgram(parts[2]);
        BufferedImage picture = switch (format) {
            case JPEG, PNG, GIF, WEBP, TIFF, BMP -> Bitmaps.read(file, side);
            case SVG -> Drawing.render(file, side);
            case PDF -> FirstPage.render(file, side);
            case HEIF -> HeifPhoto.read(file, side, program);
            case MP4 -> VideoFrame.read(Mp4Stream.withIndexFirst(file), side, program);
            case OTHER_VIDEO -> VideoFrame.read(Channels.newInputStream(file), side, program);
            case OFFICE -> throw new IllegalArgumentException("an office file must first become a PDF");
        };
        BufferedImage small = ExifOrientation.apply(file, format, scale(Colours.toArgb(picture), side));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        ImageIO.write(small, small.getColorModel().hasAlpha() ? "png" : "jpeg", bytes);
        return bytes.toByteArray();
    }

    private static BufferedImage scale(BufferedImage picture, int maxSide) throws IOException {
        int[] pixels = ((DataBufferInt) picture.getRaster().getDataBuffer()).getData();
        boolean isOpaque = Arrays.stream(pixels).allMatch(pixel -> picture.getColorModel().getAlpha(pixel) == OPAQUE);
        int limit = isOpaque ? maxSide : Math.min(maxSide, MAX_TRANSPARENT_SIDE);
        int side = Math.min(limit, Math.max(picture.getWidth(), picture.getHeight()));
        return Thumbnails.of(picture).size(side, side)
                .imageType(isOpaque ? BufferedImage.TYPE_INT_RGB : BufferedImage.TYPE_INT_ARGB).asBufferedImage();
    }
}
