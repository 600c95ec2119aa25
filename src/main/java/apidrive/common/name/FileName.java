package apidrive.common.name;

import static apidrive.common.problem.Problem.MALFORMED;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** The rule for names: the drive stores every name that a Linux file system can store, if it is UTF-8. */
public final class FileName {
    /** Of a name on the drive, in UTF-8. An S3 key can be one name of this length. */
    public static final int MAX_BYTES = 1_024;
    /** Of a name in the usual file systems. */
    public static final int MAX_LOCAL_BYTES = 255;
    /** Sorts after every name, and after every rest of a path: no name has room for so many highest characters. */
    public static final String AFTER_ALL = Character.toString(Character.MAX_CODE_POINT).repeat(MAX_BYTES / 4 + 1);

    private FileName() {
    }

    /** Throws MALFORMED if the drive cannot store this name. It may be empty, as in the S3 key {@code a//b}. */
    public static void require(String name) {
        if (isDots(name)) {
            throw MALFORMED.because("'" + name + "' cannot be the name of a file or folder").withReason("file-name");
        }
        if (bytes(name) > MAX_BYTES) {
            throw MALFORMED.because("a name has at most " + MAX_BYTES + " bytes").withReason("path-too-long");
        }
        requireCharacters(name);
    }

    /** Throws MALFORMED if {@code text}, a path or a part of one, contains U+0000 or half a character. */
    public static void requireCharacters(String text) {
        if (text.indexOf('\0') >= 0) {
            throw MALFORMED.because("a name cannot contain U+0000");
        }
        for (int at = 0; at < text.length(); at += Character.charCount(text.codePointAt(at))) {
            if (Character.getType(text.codePointAt(at)) == Character.SURROGATE) {
                throw MALFORMED.because("a name cannot contain half of a surrogate pair, which UTF-8 cannot encode");
            }
        }
    }

    /**
     * Turns an untrusted name into a path of exactly one segment. Throws MALFORMED if this computer cannot store the
     * name, or if it would lead out of its folder, as one with a backslash does on Windows.
     */
    public static Path local(String name) {
        try {
            Path path = Path.of(name);
            if (name.isEmpty() || isDots(name) || path.getRoot() != null || path.getNameCount() != 1
                    || name.contains("/") || name.contains(path.getFileSystem().getSeparator())) {
                throw MALFORMED.because("'" + Printable.of(name) + "' is not a plain file name");
            }
            if (bytes(name) > MAX_LOCAL_BYTES) {
                throw MALFORMED.because("'" + Printable.of(name) + "' has more than " + MAX_LOCAL_BYTES + " bytes");
            }
            return path;
        } catch (InvalidPathException e) {
            throw MALFORMED.because("'" + Printable.of(name) + "' is not a plain file name on this computer", e);
        }
    }

    /** Returns {@code a (2).txt} for {@code a.txt} and 2, shortened like {@link #marked}. */
    public static String numbered(String name, long number) {
        return marked(name, " (" + number + ")");
    }

    /**
     * Inserts a short text before the extension, and shortens the name if it would no longer fit: into a file system,
     * or onto the drive if it was too long for a file system already.
     */
    public static String marked(String name, String mark) {
        return marked(name, mark, bytes(name) > MAX_LOCAL_BYTES ? MAX_BYTES : MAX_LOCAL_BYTES);
    }

    /** Inserts a short text before the extension, and shortens the name so that the result fits into these bytes. */
    public static String marked(String name, String mark, int maxBytes) {
        int dot = name.lastIndexOf('.');
        String extension = dot > 0 && bytes(mark + name.substring(dot)) < maxBytes ? name.substring(dot) : "";
        return withEnd(name.substring(0, name.length() - extension.length()), mark + extension, maxBytes);
    }

    /** Joins two texts, and shortens the first so that the result fits into these bytes, if it can. */
    public static String withEnd(String start, String end, int maxBytes) {
        CharBuffer text = CharBuffer.wrap(start);
        UTF_8.newEncoder().onMalformedInput(CodingErrorAction.REPLACE)
                .encode(text, ByteBuffer.allocate(Math.max(0, maxBytes - bytes(end))), true);
        return start.substring(0, text.position()) + end;
    }

    /** The desktop sync app 3.7 drops a byte order mark from the start of a local name, and then fails every sync. */
    public static String withSafeStart(String name) {
        return name.startsWith("\uFEFF") ? "_" + name : name;
    }

    private static boolean isDots(String name) {
        return name.equals(".") || name.equals("..");
    }

    private static int bytes(String text) {
        return text.getBytes(UTF_8).length;
    }
}
