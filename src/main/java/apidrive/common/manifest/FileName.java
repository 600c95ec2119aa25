package apidrive.common.manifest;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Turns an untrusted name from a manifest into a path of exactly one segment. */
public final class FileName {
    private static final int MAX_BYTES = 240;  // the file system limit, less room for a partial file's suffixes

    private FileName() {
    }

    /** Returns the path; throws MALFORMED if the name is invalid or could escape its folder. */
    public static Path of(String name) {
        boolean isValid = !name.isBlank() && !name.equals(".") && !name.equals("..")
                && name.chars().noneMatch(c -> c == '/' || c == '\\' || Character.isISOControl(c))
                && name.getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES;
        try {
            Path path = Path.of(isValid ? name : "");
            if (isValid && !path.isAbsolute() && path.getNameCount() == 1 && path.getRoot() == null) {
                return path;
            }
        } catch (InvalidPathException e) {
            throw MALFORMED.because("'" + printable(name) + "' cannot be the name of a file here", e);
        }
        throw MALFORMED.because("'" + printable(name) + "' is not a plain file name");
    }

    private static String printable(String name) {
        return name.replaceAll("\\p{Cntrl}", "?");
    }
}
