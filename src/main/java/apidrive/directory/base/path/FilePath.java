package apidrive.directory.base.path;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import apidrive.common.name.FileName;
import apidrive.common.problem.ProblemException;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.EncryptedForm;

/**
 * The path of a file or folder in a space, exactly as the client sent it.
 *
 * @param keys the names from the top folder down, each folder with a slash at its end: {@code a/}, {@code b.txt};
 *             empty for the top folder
 */
public record FilePath(String space, List<String> keys) {
    public static final int MAX_NAMES = 100;
    /** Of a whole path in UTF-8, without the space and without the slash after a folder. Linux allows as many. */
    public static final int MAX_BYTES = 4_096;
    private static final int MAX_BYTES_OF_CHARACTER = 3;
    private static final Set<String> PUBLIC_SPACES = Set.of("public", "sos", "dtfc");

    /** Throws MALFORMED if the path has too many segments or bytes. */
    public FilePath {
        if (keys.size() > MAX_NAMES) {
            throw MALFORMED.because("a path has at most " + MAX_NAMES + " names").withReason("path-too-long");
        }
        if (isTooLong(keys)) {
            throw tooLong("the path is too long", keys);
        }
        FileName.requireCharacters(space);
        keys = List.copyOf(keys);
    }

    /** Reads a path below a space, such as {@code a/b.txt}, or {@code a/} for a folder. Throws MALFORMED. */
    public static FilePath parse(String space, String path) {
        List<String> keys = new ArrayList<>();
        int from = 0;
        while (from < path.length() && keys.size() <= MAX_NAMES) {  // a megabyte of slashes would take 50 MB
            int slash = path.indexOf('/', from);
            int to = slash < 0 ? path.length() : slash;
            FileName.require(path.substring(from, to));
            keys.add(path.substring(from, slash < 0 ? to : to + 1));
            from = to + 1;
        }
        return new FilePath(space, keys);
    }

    private static boolean isTooLong(List<String> keys) {
        String path = String.join("", keys);
        return path.length() > MAX_BYTES / MAX_BYTES_OF_CHARACTER
                && path.getBytes(StandardCharsets.UTF_8).length - (path.endsWith("/") ? 1 : 0) > MAX_BYTES;
    }

    /** The error for a path with more than {@link #MAX_BYTES} that begins with these keys. */
    public static ProblemException tooLong(String reason, List<String> keys) {
        boolean isEncrypted = keys.stream().anyMatch(key -> EncryptedForm.NAME.matcher(key).lookingAt());
        return MALFORMED.because(reason + ": a name and the names of all folders above it have at most " + MAX_BYTES
                + " bytes together" + (isEncrypted ? ", after encryption has added a third and about 60 bytes to each"
                : "") + "; use shorter names or fewer folders").withReason("path-too-long");
    }

    /** Whether a space has no owner. Its bytes are not encrypted, so clients can also read them by their hashes. */
    public static boolean isPublic(String space) {
        return PUBLIC_SPACES.contains(space);
    }

    /** Whether the path is in a {@linkplain #isPublic(String) public space}. */
    public boolean isPublic() {
        return isPublic(space);
    }

    /** Returns a path below this folder. Throws MALFORMED. */
    public FilePath resolve(String relative) {
        return parse(space, this + relative);
    }

    /** Returns the path after a move or copy to {@code to}, which for a file may be its new folder. */
    public FilePath destination(FilePath to) {
        if (isTop() || to.isTop() && isFolder()) {
            throw MALFORMED.because("the top folder of a space cannot be moved, copied or replaced");
        }
        if (isFolder()) {
            return to.asFolder();
        }
        return to.isFolder() ? to.child(key()) : to;
    }

    /** Whether this is the top folder of the space. */
    public boolean isTop() {
        return keys.isEmpty();
    }

    public boolean isFolder() {
        return isTop() || key().endsWith("/");
    }

    /** The last path segment, with a trailing slash for a folder. The top folder has none. */
    public String key() {
        return keys.getLast();
    }

    /** The last path segment, without a slash; empty for the top folder. */
    public String name() {
        if (isTop()) {
            return "";
        }
        return isFolder() ? key().substring(0, key().length() - 1) : key();
    }

    /** The folder that contains this file or folder. The top folder has none. */
    public FilePath parent() {
        return first(keys.size() - 1);
    }

    /** The first {@code count} keys of this path: a folder above it, or the path itself. */
    public FilePath first(int count) {
        return new FilePath(space, keys.subList(0, count));
    }

    /** The path of a file or folder in this folder. */
    public FilePath child(String key) {
        List<String> longer = new ArrayList<>(keys);
        longer.add(key);
        return new FilePath(space, longer);
    }

    /** This file, or the nameless file in this folder, which stores an S3 object whose key ends in a slash. */
    public FilePath asFile() {
        return isFolder() ? child("") : this;
    }

    /** Whether {@code other} is this path, or anywhere below it. */
    public boolean contains(FilePath other) {
        return space.equals(other.space) && keys.size() <= other.keys.size()
                && keys.equals(other.keys.subList(0, keys.size()));
    }

    /** This path without a slash at its end, unless it is the top folder. */
    public FilePath withoutSlash() {
        return name().isEmpty() ? this : parent().child(name());
    }

    /** This path with a slash at its end. */
    public FilePath asFolder() {
        return isFolder() ? this : parent().child(key() + "/");
    }

    /** What the path counts in a page: the {@linkplain PageLimit#bytes(String) bytes} of its text, and its objects. */
    public int pageBytes() {
        return PageLimit.bytes(toString()) + keys.size() * PageLimit.STRING_BYTES;
    }

    /** The path without the space, such as {@code a/b.txt}. */
    @Override
    public String toString() {
        return String.join("", keys);
    }
}
