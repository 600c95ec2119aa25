package apidrive.api.dav;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME;
import static java.time.format.DateTimeFormatter.RFC_1123_DATE_TIME;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.dav.Resource;
import apidrive.http.HttpDate;
import jakarta.servlet.http.HttpServletRequest;
import org.w3c.dom.Element;

/** Converts between a {@link FileStat} and the headers and properties that WebDAV clients use for it. */
public final class StatProperties {
    /** The header of the ownCloud and Nextcloud apps, and of rclone: seconds since 1970. */
    static final String MTIME = "X-OC-Mtime";
    /** The time of creation, in the same form. */
    static final String CTIME = "X-OC-CTime";
    private static final String CREATION_TIME = "nc:creation_time";
    private static final String WINDOWS_TIME = "{urn:schemas-microsoft-com:}Win32LastModifiedTime";
    private static final String OWNCLOUD_TIME = "d:lastmodified";
    private static final String EXECUTABLE = "{http://apache.org/dav/props/}executable";  // of mod_dav and davfs2

    private StatProperties() {
    }

    /** Reads the headers of a PUT. Throws MALFORMED, but not for a time of creation, which no client relies on. */
    static FileStat read(HttpServletRequest request) {
        Optional<Instant> modifiedAt = Optional.ofNullable(request.getHeader(MTIME)).map(value -> FileStat
                .parseSeconds(value).orElseThrow(() -> MALFORMED.because(MTIME + " must be the seconds since 1970")));
        return new FileStat(modifiedAt, Optional.empty(),
                Optional.ofNullable(request.getHeader(CTIME)).flatMap(FileStat::parseSeconds));
    }

    /** Reads a property of a PROPPATCH; empty if it is no part of the stat. Throws MALFORMED. */
    static Optional<FileStat> read(Element property) {
        String text = property.getTextContent().strip();
        return switch (PropertyNames.of(property)) {
            case WINDOWS_TIME, OWNCLOUD_TIME -> Optional.of(new FileStat(Optional.of(time(text)), Optional.empty()));
            case EXECUTABLE -> Optional.of(new FileStat(Optional.empty(), Optional.of(text.equals("T"))));
            case CREATION_TIME, "d:creationdate" ->
                    Optional.of(new FileStat(Optional.empty(), Optional.empty(), Optional.of(time(text))));
            default -> Optional.empty();
        };
    }

    /** Returns the text of a property that a PROPFIND names; empty if it is no part of the stat. */
    public static Optional<String> value(String name, Resource resource) {
        Optional<FileVersion> file = resource.version();
        return switch (name) {
            case WINDOWS_TIME -> file.map(version -> HttpDate.of(version.modifiedAt()));
            case OWNCLOUD_TIME -> file.map(version -> Long.toString(version.modifiedAt().getEpochSecond()));
            case EXECUTABLE -> file.map(version -> version.isExecutable() ? "T" : "F");
            case CREATION_TIME -> Optional.of(Long.toString(resource.createdAt().getEpochSecond()));
            default -> Optional.empty();
        };
    }

    private static Instant time(String text) {
        DateTimeFormatter form = text.contains(" ") ? RFC_1123_DATE_TIME : ISO_OFFSET_DATE_TIME;
        try {
            return FileStat.parseSeconds(text).orElseGet(() -> Instant.from(form.parse(text)));
        } catch (DateTimeException e) {
            throw MALFORMED.because("a time must be a date of HTTP or RFC 3339, or the seconds since 1970", e);
        }
    }
}
