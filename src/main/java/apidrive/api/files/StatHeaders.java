package apidrive.api.files;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Map;
import java.util.Optional;

import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;
import apidrive.http.Fields;
import jakarta.servlet.http.HttpServletRequest;

/** Converts between a {@link FileStat} and the header fields of the native API. */
final class StatHeaders {
    static final String MODIFIED_AT = "Apidrive-Modified-At";
    static final String EXECUTABLE = "Apidrive-Executable";

    private StatHeaders() {
    }

    /** Throws MALFORMED. */
    static FileStat read(HttpServletRequest request) {
        return new FileStat(
                Optional.ofNullable(request.getHeader(MODIFIED_AT)).map(text -> Fields.time(MODIFIED_AT, text)),
                Optional.ofNullable(request.getHeader(EXECUTABLE)).map(StatHeaders::isExecutable));
    }

    static Map<String, String> fields(FileVersion version) {
        String time = version.modifiedAt().toString();
        return version.isExecutable() ? Map.of(MODIFIED_AT, time, EXECUTABLE, "true") : Map.of(MODIFIED_AT, time);
    }

    private static boolean isExecutable(String value) {
        return switch (value) {
            case "true" -> true;
            case "false" -> false;
            default -> throw MALFORMED.because(EXECUTABLE + " must be true or false");
        };
    }
}
