package apidrive.drive.upload;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.tree.Label;
import org.apache.tika.Tika;
import org.apache.tika.exception.TikaException;
import org.apache.tika.mime.MimeTypes;
import org.apache.tika.parser.EmptyParser;
import org.apache.tika.utils.XMLReaderUtils;

/** Guesses the media type of a file whose client sent none. An unknown type is {@link Label#OCTETS}. */
public final class MediaTypes {
    private static final Tika TIKA = new Tika(MimeTypes.getDefaultMimeTypes(), EmptyParser.INSTANCE);
    private static final Pattern EXTENSIONS = Pattern.compile("\\.[\\w.+-]++$");
    private static final int MAX_SEARCHED = 255;  // characters at the end of a name; the search takes quadratic time
    private static final int MAX_EXAMINED = 1_024;  // bytes; Tika parses the DTD of XML, in quadratic time and memory

    static {
        try {
            XMLReaderUtils.setPoolSize(0);  // a reused parser keeps the names of all documents that it has read
        } catch (TikaException e) {
            throw new IllegalStateException(e);
        }
    }

    private MediaTypes() {
    }

    /** Returns the type of a file name's extension, without parameters. */
    public static String ofName(String name) {
        Matcher extensions = EXTENSIONS.matcher(name)  // Tika would read a whole name as a URL
                .region(Math.max(0, name.length() - MAX_SEARCHED), name.length());
        return extensions.find() ? TIKA.detect("file" + extensions.group()).split(";")[0] : Label.OCTETS;
    }

    /** Returns the type of a file's first bytes; never one that can run scripts in a browser. */
    public static String ofBytes(byte[] head) {
        String type = TIKA.detect(Arrays.copyOf(head, Math.min(head.length, MAX_EXAMINED))).split(";")[0];
        return type.endsWith("html") || type.endsWith("xml") ? "text/plain" : type;
    }

    /** Returns {@code declared}, or the type of the name if the client declared none. */
    public static String declaredOrOfName(String declared, String name) {
        return declared.equals(Label.OCTETS) ? ofName(name) : declared;
    }
}
