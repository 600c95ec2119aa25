package apidrive.drive.preview;

import java.util.Map;

import apidrive.parser.UnreadableFile;
import apidrive.parser.picture.PictureFormat;

/** A small, upright picture of a file. */
public record Thumbnail(String mediaType, byte[] bytes) {
    private static final int MAX_BYTES = 2 << 20;  // the largest is a transparent PNG of noise, with 1.6 MiB
    private static final Map<PictureFormat, String> MEDIA_TYPES =
            Map.of(PictureFormat.JPEG, "image/jpeg", PictureFormat.PNG, "image/png");

    /** Accepts only a JPEG or PNG of limited size, because the bytes come from a parser process. */
    static Thumbnail of(byte[] bytes) throws UnreadableFile {
        return PictureFormat.detect(bytes).map(MEDIA_TYPES::get).filter(_ -> bytes.length <= MAX_BYTES)
                .map(type -> new Thumbnail(type, bytes)).orElseThrow(UnreadableFile::damaged);
    }
}
