package apidrive.parser.picture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.util.Optional;

import net.coobird.thumbnailator.util.exif.ExifFilterUtils;
import net.coobird.thumbnailator.util.exif.Orientation;

/** Turns photos upright. It reads only this one tag, because many cameras write faulty metadata. */
final class ExifOrientation {
    private static final String EXIF_SEGMENT = "Exif\0\0";
    private static final int HEAD_BYTES = 128 << 10;
    private static final int ORIENTATION_TAG = 0x112;

    private ExifOrientation() {
    }

    static BufferedImage apply(SeekableByteChannel file, PictureFormat format, BufferedImage picture) {
        try {
            Optional<Orientation> orientation = switch (format) {
                case JPEG -> ofJpeg(file);
                case TIFF -> ofTiff(new ChannelInput(file), 0);
                default -> Optional.empty();
            };
            return orientation.map(ExifFilterUtils::getFilterForOrientation).map(filter -> filter.apply(picture))
                    .orElse(picture);
        } catch (IOException _) {  // browsers ignore malformed EXIF data, too
            return picture;
        }
    }

    private static Optional<Orientation> ofJpeg(SeekableByteChannel file) throws IOException {
        byte[] head = Channels.newInputStream(file.position(0)).readNBytes(HEAD_BYTES);
        int start = new String(head, ISO_8859_1).indexOf(EXIF_SEGMENT);
        return start < 0 ? Optional.empty() : ofTiff(new ChannelInput(file), start + EXIF_SEGMENT.length());
    }

    /** Searches the first directory of the TIFF structure at {@code start} (TIFF 6.0, section 2). */
    private static Optional<Orientation> ofTiff(ChannelInput in, long start) throws IOException {
        in.seek(start);
        in.setByteOrder(in.read() == 'I' ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
        in.seek(start + Integer.BYTES);
        in.seek(start + in.readUnsignedInt());
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            int tag = in.readUnsignedShort();
            in.skipBytes(Short.BYTES + Integer.BYTES);  // the type and number of its values
            if (tag == ORIENTATION_TAG) {
                return Optional.ofNullable(Orientation.typeOf(in.readUnsignedShort()));
            }
            in.skipBytes(Integer.BYTES);
        }
        return Optional.empty();
    }
}
