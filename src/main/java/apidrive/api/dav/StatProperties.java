package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.http.HttpDate;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/** Converts between a {@link FileStat} and the header and properties that WebDAV clients use for it. */
final class StatProperties {
    /** The header of the ownCloud and Nextcloud apps, and of rclone: seconds since 1970. */
    static final String MTIME = "X-OC-Mtime";
    private static final String WINDOWS_TIME = "{urn:schemas-microsoft-com:}Win32LastModifiedTime";
    private static final String OWNCLOUD_TIME = "d:lastmodified";
    private static final String EXECUTABLE = "{http://apache.org/dav/props/}executable";  // of mod_dav and davfs2

    private StatProperties() {
    }

    /** Reads the header of a PUT. Throws MALFORMED. */
    static FileStat read(HttpServletRequest request) {
        return new FileStat(Optional.ofNullable(request.getHeader(MTIME)).map(value -> FileStat.parseSeconds(value)
                .orElseThrow(() -> MALFORMED.because(MTIME + " must be the seconds since 1970"))), Optional.empty());
    }

    /** Reads a property of a PROPPATCH; empty if it is no part of the stat. Throws MALFORMED. */
    static Optional<FileStat> read(Element property) {
        String text = property.getTextContent().strip();
        return switch (PropertyNames.of(property)) {
            case WINDOWS_TIME, OWNCLOUD_TIME -> Optional.of(new FileStat(Optional.of(time(text)), Optional.empty()));
            case EXECUTABLE -> Optional.of(new FileStat(Optional.empty(), Optional.of(text.equals("T"))));
            default -> Optional.empty();
        };
    }

    /** Returns the text of a property that a PROPFIND names; empty if it is no part of the stat. */
    static Optional<String> value(String name, FileVersion version) {
        return switch (name) {
            case WINDOWS_TIME -> Optional.of(HttpDate.of(version.modifiedAt()));
            case OWNCLOUD_TIME -> Optional.of(Long.toString(version.modifiedAt().getEpochSecond()));
            case EXECUTABLE -> Optional.of(version.isExecutable() ? "T" : "F");
            default -> Optional.empty();
        };
    }

    private static Instant time(String text) {
        try {
            return FileStat.parseSeconds(text)
                    .orElseGet(() -> Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(text)));
        } catch (DateTimeException e) {
            throw MALFORMED.because("the time of modification must be an HTTP date, or the seconds since 1970", e);
        }
    }
}
