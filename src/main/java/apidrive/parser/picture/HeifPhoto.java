package apidrive.parser.picture;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.parser.ScratchFolder;
import apidrive.parser.UnreadableFile;

/** Decodes HEIC and AVIF with {@code heif-convert}. That program cannot use pipes, so it gets a scratch folder. */
final class HeifPhoto {
    private static final long MAX_FILE_BYTES = 32 << 20;

    private HeifPhoto() {
    }

    /** Returns the first picture, upright, with enough pixels for a thumbnail of this side. */
    static BufferedImage read(SeekableByteChannel file, int side, ConverterProgram heifConvert) throws IOException {
        if (file.size() > MAX_FILE_BYTES) {
            throw new UnreadableFile("This photo is too large for a thumbnail");
        }
        try (ScratchFolder folder = ScratchFolder.forTask()) {
            Path only = folder.path().resolve("photo.jpg");
            Path firstOfSeveral = folder.path().resolve("photo-1.jpg");
            Path photo = folder.copy(file, "photo.heic");
            heifConvert.run(List.of(photo.toString(), only.toString()), InputStream.nullInputStream());
            try (SeekableByteChannel jpeg = Files.newByteChannel(Files.exists(only) ? only : firstOfSeveral)) {
                return Bitmaps.read(jpeg, side);
            }
        }
    }
}
