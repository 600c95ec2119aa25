package apidrive.parser.picture;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;
import javax.imageio.ImageIO;
import javax.imageio.ImageReadParam;
import javax.imageio.ImageReader;

import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;

/** Decodes JPEG, PNG, GIF, WebP and TIFF. It skips pixels of a large picture, so the result fits into memory. */
final class Bitmaps {
    private static final int OVERSAMPLING = 6;  // with fewer decoded pixels per pixel, fine patterns look rough
    private static final int MAX_DECODED_SIDE = 2_560;  // 25 MiB
    private static final int MAX_PASSES = 32;  // a usual progressive JPEG has 10

    private Bitmaps() {
    }

    /** Returns the first picture of a file, with enough pixels for a thumbnail of this side. */
    static BufferedImage read(SeekableByteChannel file, int side) throws IOException {
        Optional<byte[]> reduced = ProgressiveJpeg.reduce(new ChannelInput(file), side);
        return decode(reduced.isPresent() ? new SeekableInMemoryByteChannel(reduced.get()) : file, side);
    }

    private static BufferedImage decode(SeekableByteChannel file, int side) throws IOException {
        ImageReader reader = ImageIO.getImageReaders(new ChannelInput(file)).next();
        try {
            reader.setInput(new ChannelInput(file), false, true);
            PictureSize size = PictureSize.of(reader.getWidth(0), reader.getHeight(0));
            int step = (size.longerSide() - 1) / Math.min(OVERSAMPLING * side, MAX_DECODED_SIDE) + 1;
            ImageReadParam parameters = reader.getDefaultReadParam();
            parameters.setSourceSubsampling(step, step, 0, 0);
            parameters.setSourceProgressivePasses(0, MAX_PASSES);
            return reader.read(0, parameters);
        } finally {
            reader.dispose();
        }
    }
}
