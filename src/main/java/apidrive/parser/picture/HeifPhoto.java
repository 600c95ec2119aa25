package apidrive.parser.picture;

import static apidrive.common.problem.Problem.BUSY;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import apidrive.parser.ScratchFolder;
import apidrive.parser.UnreadableFile;

/** Decodes HEIC and AVIF with {@code heif-convert}. That program cannot use pipes, so it gets a scratch folder. */
final class HeifPhoto {
    private static final long MAX_FILE_BYTES = 32 << 20;
    private static final long MIN_FREE_BYTES = 16 << 20;  // for the output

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
            heifConvert.run(List.of(copy(file, folder).toString(), only.toString()), InputStream.nullInputStream());
            try (SeekableByteChannel jpeg = Files.newByteChannel(Files.exists(only) ? only : firstOfSeveral)) {
                return Bitmaps.read(jpeg, side);
            }
        }
    }

    private static Path copy(SeekableByteChannel file, ScratchFolder folder) {
        Path copy = folder.path().resolve("photo.heic");
        try {
            if (folder.path().toFile().getUsableSpace() < file.size() + MIN_FREE_BYTES) {
                throw BUSY.because("too little free space in " + folder.path());
            }
            Files.copy(Channels.newInputStream(file), copy);
            return copy;
        } catch (IOException e) {
            throw BUSY.because("cannot write to " + folder.path(), e);
        }
    }
}
