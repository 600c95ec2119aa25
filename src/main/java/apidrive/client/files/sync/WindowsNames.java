package apidrive.client.files.sync;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds paths that Windows cannot store; see Microsoft's "Naming Files, Paths, and Namespaces". */
final class WindowsNames {
    private static final Pattern FORBIDDEN = Pattern.compile("[<>:\"\\\\|?*\\x00-\\x1f]");
    private static final Pattern DEVICE = Pattern.compile("(?i)(CON|PRN|AUX|NUL|(COM|LPT)[1-9¹²³]) *(\\..*)?");
    private static final int MAX_CHARS = 255;

    private final Map<String, String> seen = new HashMap<>();

    /** Returns why Windows cannot store the last name of a path, alone or beside the paths checked before. */
    Optional<String> check(String path) {
        String bare = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        int start = bare.lastIndexOf('/') + 1;
        String name = bare.substring(start);
        Matcher forbidden = FORBIDDEN.matcher(name);
        if (forbidden.find()) {
            return Optional.of("the name contains " + forbidden.group());
        }
        if (name.endsWith(".") || name.endsWith(" ")) {
            return Optional.of("the name ends in a dot or a space");
        }
        if (DEVICE.matcher(name).matches()) {
            return Optional.of("the name is reserved for a device");
        }
        if (name.length() > MAX_CHARS) {
            return Optional.of("the name has more than " + MAX_CHARS + " characters");
        }
        return Optional.ofNullable(seen.putIfAbsent(bare.substring(0, start) + name.toLowerCase(Locale.ROOT), path))
                .map(other -> "it counts as the same name as " + other);
    }
}
