package apidrive.parser.picture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import apidrive.parser.FileSource;

/** The formats of files that have thumbnails. The first bytes decide, since many clients send no media type. */
public enum PictureFormat {
    JPEG("\\xFF\\xD8\\xFF", "image/jpeg", "jpe?g|jfif"),
    PNG("\\x89PNG", "image/png", "png"),
    GIF("GIF8", "image/gif", "gif"),
    WEBP("RIFF....WEBP", "image/webp", "webp"),
    TIFF("II[*+]\\x00|MM\\x00[*+]", "image/tiff", "tiff?"),
    BMP("BM.{12}[\\x0C-\\x7C]\\x00\\x00\\x00", "image/(x-(ms-)?)?bmp", "bmp"),
    SVG("(\\xEF\\xBB\\xBF)?\\s*(<[?!].*)?<(svg|!DOCTYPE svg)[\\s>]", "image/svg\\+xml", "svg"),
    HEIF("....ftyp(hei[cxms]|mif1|avif)", "image/(hei[cf]|avif)", "hei[cf]|hif|avif"),
    MP4("....(ftyp|moov|mdat|wide)", "video/(mp4|quicktime|x-m4v|3gpp)", "mp4|mov|m4v|3gp"),
    OTHER_VIDEO("\\x1A\\x45\\xDF\\xA3|RIFF....AVI |OggS|\\x00\\x00\\x01[\\xBA\\xB3]",
            "video/(webm|(x-)?matroska|x-msvideo|ogg|mpeg)", "webm|mkv|avi|ogv|mpe?g"),
    /** Any ZIP archive, compound file or RTF text: only LibreOffice can tell more. */
    OFFICE("PK\\x03\\x04|\\xD0\\xCF\\x11\\xE0|\\{\\\\rtf",
            "(application|text)/rtf|application/vnd\\.(openxmlformats-officedocument|oasis\\.opendocument)\\..*",
            "(doc|xls|ppt|pps)[xm]?|(dot|xlt|pot)[xm]|xlsb|o[dt][tspg]|rtf"),
    PDF(".*%PDF-", "application/pdf", "pdf");

    /** The bytes that {@link #detect} needs: viewers accept the header of a PDF anywhere among them. */
    public static final int HEAD_BYTES = 1_024;

    private final Pattern signature;
    private final Pattern mediaTypes;
    private final Pattern extensions;

    PictureFormat(String signature, String mediaTypes, String extensions) {
        this.signature = Pattern.compile(signature, Pattern.DOTALL);
        this.mediaTypes = Pattern.compile(mediaTypes);
        this.extensions = Pattern.compile(extensions, Pattern.CASE_INSENSITIVE);
    }

    /** Returns the format of a file that begins with these bytes. */
    public static Optional<PictureFormat> detect(byte[] bytes) {
        String head = new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), ISO_8859_1);
        return Stream.of(values()).filter(format -> format.signature.matcher(head).lookingAt()).findFirst();
    }

    /** Returns the format of a file, of which it reads the first bytes. */
    public static Optional<PictureFormat> detect(FileSource file) {
        return detect(file.ranges().read(0, Math.min(file.size(), HEAD_BYTES)));
    }

    /** Returns the format that a file's name, or its media type without parameters, suggests. */
    public static Optional<PictureFormat> guess(String name, String mediaType) {
        String extension = name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "";
        return Stream.of(values()).filter(format -> format.extensions.matcher(extension).matches()
                || format.mediaTypes.matcher(mediaType).matches()).findFirst();
    }

    /** The program that the format needs, if any. */
    public Optional<Converter> converter() {
        return switch (this) {
            case HEIF -> Optional.of(Converter.HEIF_CONVERT);
            case MP4, OTHER_VIDEO -> Optional.of(Converter.FFMPEG);
            case OFFICE -> Optional.of(Converter.LIBRE_OFFICE);
            default -> Optional.empty();
        };
    }

    /** Whether this node can read the format. */
    public boolean isAvailable() {
        return converter().map(Converter::isAvailable).orElse(true);
    }
}
