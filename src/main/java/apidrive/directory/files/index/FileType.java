package apidrive.directory.files.index;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.common.text.Keyword;

/** The types by which a search filters. The extension decides first, because many clients send no media type. */
public enum FileType implements Keyword {
    FOLDER("", ""),
    DOCUMENT("doc docx docm dot dotx odt ott fodt rtf pages epub", "msword wordprocessingml opendocument.text"),
    SPREADSHEET("xls xlsx xlsm xlsb xltx ods ots fods csv tsv numbers", "ms-excel spreadsheet text/csv"),
    PRESENTATION("ppt pptx pptm pps ppsx potx odp otp fodp", "ms-powerpoint presentation"),
    PDF("pdf", "application/pdf"),
    PICTURE("jpg jpeg png gif webp tif tiff heic heif avif jxl bmp svg psd dng cr2 cr3 nef arw raf orf", "image/"),
    VIDEO("mp4 m4v mov mkv webm avi wmv mpg mpeg m2ts 3gp ogv", "video/"),
    AUDIO("mp3 m4a aac wav flac ogg oga opus wma aif aiff", "audio/"),
    ARCHIVE("zip tar gz tgz bz2 xz zst 7z rar", "application/zip application/gzip application/x-tar"),
    TEXT("txt md markdown rst tex log json xml yaml yml toml ini conf html htm css js jsx ts tsx java kt c h cc cpp "
            + "hpp cs go rs py rb php pl swift sh sql", "text/");

    private final List<String> extensions;
    private final List<String> mediaTypeParts;

    FileType(String extensions, String mediaTypeParts) {
        this.extensions = split(extensions);
        this.mediaTypeParts = split(mediaTypeParts);
    }

    /** Reads {@link #text()}. Throws MALFORMED. */
    public static FileType parse(String text) {
        return first(type -> type.text().equals(text)).orElseThrow(() -> MALFORMED.because("type must be one of "
                + Stream.of(values()).map(FileType::text).collect(Collectors.joining(", "))));
    }

    /** Returns the type of a file, whose name and media type are in lower case; empty if it has none of these. */
    static Optional<FileType> ofFile(String name, String mediaType) {
        String extension = name.contains(".") ? name.substring(name.lastIndexOf('.') + 1) : "";
        return first(type -> type.extensions.contains(extension))
                .or(() -> first(type -> type.mediaTypeParts.stream().anyMatch(mediaType::contains)));
    }

    private static Optional<FileType> first(Predicate<FileType> test) {
        return Stream.of(values()).filter(test).findFirst();
    }

    private static List<String> split(String words) {
        return words.isEmpty() ? List.of() : List.of(words.split(" "));
    }
}
