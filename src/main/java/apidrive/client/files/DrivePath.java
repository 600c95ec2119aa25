package apidrive.client.files;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

import apidrive.client.http.ServerUrl;
import apidrive.common.name.FileName;

/**
 * A path on the drive as a user types it, such as {@code drive:/photos/cat.jpg} or {@code drive:@team/plan.txt}.
 *
 * @param space empty for the user's default space
 * @param path  slash-separated and relative to the top folder, whose own path is empty; other folders end in a slash
 */
public record DrivePath(Optional<String> space, String path) {
    static final DrivePath TOP = new DrivePath(Optional.empty(), "");
    private static final String SCHEME = "drive:";
    static final String PUBLIC = "public";

    /** Whether the text names a path on the drive, and not a local file. */
    public static boolean isOnDrive(String text) {
        return text.startsWith(SCHEME);
    }

    /** Throws {@link IllegalArgumentException} with a message for the user. */
    public static DrivePath parse(String text) {
        if (!isOnDrive(text)) {
            throw new IllegalArgumentException("'" + text + "' is a local path; a path on the drive "
                    + "begins with drive:/");
        }
        List<String> names = Arrays.stream(text.substring(SCHEME.length()).split("/")).filter(name -> !name.isEmpty())
                .toList();
        if (names.contains(".") || names.contains("..")) {
            throw new IllegalArgumentException("'" + text + "' contains '.' or '..'; write the whole path "
                    + "without them");
        }
        Optional<String> space = Optional.empty();
        if (text.startsWith(SCHEME + "@")) {
            space = Optional.of(names.get(0).substring(1));
            names = names.subList(1, names.size());
            if (!space.get().matches("[a-z0-9][a-z0-9._@ -]*")) {
                throw new IllegalArgumentException("'" + text + "' has no valid space name after the @; "
                        + "an example is drive:@public/");
            }
        }
        return new DrivePath(space, String.join("/", names) + (text.endsWith("/") && !names.isEmpty() ? "/" : ""));
    }

    public boolean isFolder() {
        return path.isEmpty() || path.endsWith("/");
    }

    /** The last name without a slash; empty for the top folder. */
    public String name() {
        String file = asFile().path;
        return file.substring(file.lastIndexOf('/') + 1);
    }

    /** The top folder of the same space. */
    DrivePath top() {
        return new DrivePath(space, "");
    }

    public DrivePath asFolder() {
        return isFolder() ? this : new DrivePath(space, path + "/");
    }

    DrivePath asFile() {
        return path.endsWith("/") ? new DrivePath(space, path.substring(0, path.length() - 1)) : this;
    }

    /** Whether a path in the same space is this folder, or below it. */
    boolean contains(String other) {
        return other.startsWith(asFolder().path);
    }

    /** The same place with a {@linkplain FileName#numbered numbered} name. */
    DrivePath numbered(int number) {
        String file = asFile().path;
        String numbered = file.substring(0, file.length() - name().length()) + FileName.numbered(name(), number);
        return new DrivePath(space, isFolder() ? numbered + "/" : numbered);
    }

    /** Resolves a relative path against this folder; an empty path gives the folder itself. */
    public DrivePath child(String relative) {
        return new DrivePath(space, asFolder().path + relative);
    }

    /** The path as part of a URL. */
    public String encoded() {
        return Arrays.stream(path.split("/", -1)).map(ServerUrl::encoded).collect(Collectors.joining("/"));
    }

    @Override
    public String toString() {
        return SCHEME + space.map(name -> "@" + name).orElse("") + "/" + path;
    }
}
