package apidrive.drive;

import static apidrive.common.problem.Problem.TOO_LARGE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.text.Normalizer;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

import apidrive.common.name.FileName;
import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;
import apidrive.directory.base.path.FilePath;

/** Names the entries of one zip file, so that unpacking it neither leaves the target folder nor overwrites a file. */
final class ZipNames {
    /** Characters that Windows forbids or drops, an empty name, and the position before the name of a device. */
    private static final Pattern UNSAFE = Pattern.compile(
            "[\\\\:*?\"<>|\\p{Cntrl}]|[. ]\\z|^\\z"
            + "|^(?=(con|con(in|out)\\$|prn|aux|nul|(com|lpt)[\\d¹²³]) *(\\.|\\z))",
            Pattern.CASE_INSENSITIVE);
    private static final int MAX_BYTES = 65_535;  // the zip format has two bytes for the length

    private final Map<String, String> folders = new HashMap<>(Map.of("", ""));
    /** How often each name was asked for. Keys ignore case and Unicode form, as some file systems do. */
    private final Map<String, Integer> uses = new HashMap<>();
    /** One counter for all names: long ones lose their ends to the number, so each would try all numbers again. */
    private int lastSpareNumber;

    /** Returns the name for a relative path; for a folder, both end in a slash. Throws TOO_LARGE. */
    String assign(String path) {
        return assign(path, "");
    }

    /** Returns the name for a relative path, with {@code suffix} added to a file's name. Throws TOO_LARGE. */
    String assign(String path, String suffix) {
        if (folders.containsKey(path)) {
            return folders.get(path);
        }
        FilePath parsed = FilePath.parse("", path);
        String name = unused(assign(parsed.parent().toString()),
                UNSAFE.matcher(parsed.name() + suffix).replaceAll("_"));
        if (name.getBytes(UTF_8).length >= MAX_BYTES) {
            throw TOO_LARGE.because("a path is too long for a zip file");
        }
        return parsed.isFolder() ? folders.computeIfAbsent(path, _ -> name + "/") : name;
    }

    private String unused(String folder, String name) {
        int number = uses.merge(folder + key(name), 1, Integer::sum);
        while (number > 1 && uses.putIfAbsent(folder + key(FileName.numbered(name, number)), 1) != null) {
            lastSpareNumber = Math.max(lastSpareNumber, number) + 1;
            number = lastSpareNumber;
        }
        return folder + (number == 1 ? name : FileName.numbered(name, number));
    }

    private static String key(String name) {
        // Both cases, because some letters have two lower-case forms.
        return UpperCase.of(LowerCase.of(Normalizer.normalize(name, Normalizer.Form.NFC)));
    }
}
