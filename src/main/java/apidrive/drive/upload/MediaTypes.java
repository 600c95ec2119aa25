package apidrive.drive.upload;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.tree.Label;
import org.apache.tika.Tika;
import org.apache.tika.mime.MimeTypes;
import org.apache.tika.parser.EmptyParser;

/** Guesses the media type of a file whose client sent none. An unknown type is {@link Label#OCTETS}. */
public final class MediaTypes {
    private static final Tika TIKA = new Tika(MimeTypes.getDefaultMimeTypes(), EmptyParser.INSTANCE);
    private static final Pattern EXTENSIONS = Pattern.compile("\\.[\\w.+-]++$");

    private MediaTypes() {
    }

    /** Returns the type of a file name's extension, without parameters. */
    public static String ofName(String name) {
        Matcher extensions = EXTENSIONS.matcher(name);  // Tika would read a whole name as a URL
        return extensions.find() ? TIKA.detect("file" + extensions.group()).split(";")[0] : Label.OCTETS;
    }

    /** Returns the type of a file's first bytes; never one that can run scripts in a browser. */
    public static String ofBytes(byte[] head) {
        String type = TIKA.detect(head).split(";")[0];
        return type.endsWith("html") || type.endsWith("xml") ? "text/plain" : type;
    }

    /** Returns {@code declared}, or the type of the name if the client declared none. */
    public static String declaredOrOfName(String declared, String name) {
        return declared.equals(Label.OCTETS) ? ofName(name) : declared;
    }
}
