package apidrive.directory.files.version;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.common.tree.Label;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.apache.tika.Tika;
import org.apache.tika.exception.TikaException;
import org.apache.tika.mime.MediaType;
import org.apache.tika.mime.MimeTypeException;
import org.apache.tika.mime.MimeTypes;
import org.apache.tika.parser.EmptyParser;
import org.apache.tika.utils.XMLReaderUtils;

/** Finds the media type of a file from its name or its bytes. An unknown type is {@link Label#OCTETS}. */
public final class MediaTypes {
    private static final Tika TIKA = new Tika(MimeTypes.getDefaultMimeTypes(), EmptyParser.INSTANCE);
    private static final Pattern EXTENSIONS = Pattern.compile("\\.[\\w.+-]++$");
    private static final int MAX_SEARCHED = 255;  // characters at the end of a name; the search takes quadratic time
    private static final int MAX_EXAMINED = 1_024;  // bytes; Tika parses the DTD of XML, in quadratic time and memory
    /** Types for which browsers and phones use other names than Tika does. */
    private static final Map<String, String> USUAL =
            Map.of("ogg", "audio/ogg", "wav", "audio/wav", "flac", "audio/flac", "mts", "video/mp2t");
    private static final Map<String, String> BY_EXTENSION = byExtension();
    private static final String AS_JSON = Format.toJson(Document.of(BY_EXTENSION));

    static {
        try {
            XMLReaderUtils.setPoolSize(0);  // a reused parser keeps the names of all documents that it has read
        } catch (TikaException e) {
            throw new IllegalStateException(e);
        }
    }

    private MediaTypes() {
    }

    /**
     * Returns the type of a file: that of its name's extension, or the declared one if the extension is unknown. A
     * text keeps its declared charset.
     */
    public static String ofFile(String name, String declared) {
        int dot = name.lastIndexOf('.');
        String named = dot < 0 ? null : BY_EXTENSION.get(LowerCase.of(name.substring(dot + 1)));
        if (named == null) {
            return declared;
        }
        boolean keepsParameters = declared.startsWith(named + ";")
                || declared.contains(";") && declared.startsWith("text/") && named.startsWith("text/");
        return keepsParameters ? named + declared.substring(declared.indexOf(';')) : named;
    }

    /** Returns the types of {@link #ofFile} as a JSON object, by the extension in lower case and without its dot. */
    public static String byExtensionAsJson() {
        return AS_JSON;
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

    private static Map<String, String> byExtension() {
        MimeTypes known = MimeTypes.getDefaultMimeTypes();
        Map<String, String> types = new HashMap<>();
        for (MediaType type : known.getMediaTypeRegistry().getTypes()) {
            try {
                known.forName(type.toString()).getExtensions().stream().map(LowerCase::of)
                        .forEach(extension -> types.put(extension.substring(1), LowerCase.of(ofName(extension))));
            } catch (MimeTypeException e) {
                throw new IllegalStateException(e);
            }
        }
        types.values().removeIf(Label.OCTETS::equals);
        types.putAll(USUAL);
        return Map.copyOf(types);
    }
}
