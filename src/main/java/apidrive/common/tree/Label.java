package apidrive.common.tree;

import static apidrive.common.problem.Problem.MALFORMED;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;

/**
 * The media type, file name and headers that the uploader gave an object. They are never guessed from its bytes.
 *
 * @param mediaType a media type (RFC 9110 §8.3.1)
 * @param fileName  one segment, without control characters
 * @param headers   standard headers that S3 downloads repeat; other downloads repeat only Content-Encoding. A version
 *                  of a file stores all of them, an object only Content-Encoding.
 */
public record Label(String mediaType, Optional<String> fileName, Map<String, String> headers) {
    public static final String CONTENT_ENCODING = "Content-Encoding";
    /** The header with an object's storage class in S3, unless that is STANDARD. It has no effect. */
    public static final String STORAGE_CLASS = "x-amz-storage-class";
    public static final String OCTETS = "application/octet-stream";
    /** The label of an object uploaded without a type or name. */
    public static final Label NONE = new Label(OCTETS, Optional.empty());
    private static final String FORM = "application/x-www-form-urlencoded";  // curl's default for --data
    private static final int MAX_TYPE_LENGTH = 255;
    private static final int MAX_NAME_BYTES = 255;  // the file system limit
    private static final String TOKEN = "[!#$%&'*+.^_`|~0-9A-Za-z-]+";
    private static final String QUOTABLE = "[ !#-\\[\\]-~]*";  // printable ASCII without quote and backslash
    private static final Pattern PLAIN_TYPE = Pattern.compile(TOKEN + "/" + TOKEN);
    private static final Pattern PARAMETER = Pattern.compile("(; *" + TOKEN + "=)(\"[^\"]*\"|[^;]*)");
    private static final Pattern VALUE = Pattern.compile(TOKEN + "|\"" + QUOTABLE + "\"");
    private static final Pattern ENCODINGS = Pattern.compile("[\\w.+, -]{1,100}");

    /** Creates a label without headers. */
    public Label(String mediaType, Optional<String> fileName) {
        this(mediaType, fileName, Map.of());
    }

    /**
     * Creates a label; both arguments may be null or blank. An invalid media type is repaired, or replaced by
     * {@link #OCTETS}. A path is cut to its last segment. Throws MALFORMED for an invalid name.
     */
    public static Label of(String mediaType, String fileName) {
        return new Label(type(mediaType), name(fileName));
    }

    public Label withFileName(String name) {
        return new Label(mediaType, Optional.of(name), headers);
    }

    /** Adds a Content-Encoding, unless it is null, blank or {@code identity}. Throws MALFORMED. */
    public Label withContentEncoding(String encoding) {
        if (encoding == null || encoding.isBlank() || encoding.equalsIgnoreCase("identity")) {
            return this;
        }
        if (!ENCODINGS.matcher(encoding).matches()) {
            throw MALFORMED.because("Content-Encoding must be a short list of names, such as gzip");
        }
        Map<String, String> all = new HashMap<>(headers);
        all.put(CONTENT_ENCODING, encoding);
        return new Label(mediaType, fileName, Map.copyOf(all));
    }

    /** How the uploader encoded the bytes, such as {@code gzip}. A node never decodes them. */
    public Optional<String> contentEncoding() {
        return Optional.ofNullable(headers.get(CONTENT_ENCODING));
    }

    /** The media type without its parameters, in lower case. */
    public String plainType() {
        return LowerCase.of(mediaType.split(";", 2)[0].strip());
    }

    /** Adds missing quotes, as browsers omit them in {@code codecs=vp9,opus}, and drops other invalid parameters. */
    private static String type(String text) {
        String plain = text == null ? "" : text.split(";", 2)[0].strip();
        if (plain.length() > MAX_TYPE_LENGTH || !PLAIN_TYPE.matcher(plain).matches() || plain.equalsIgnoreCase(FORM)) {
            return OCTETS;
        }
        StringBuilder type = new StringBuilder(plain);
        Matcher parameter = PARAMETER.matcher(text);
        while (parameter.find()) {
            String value = parameter.group(2).strip();
            if (VALUE.matcher(value).matches()) {
                type.append(parameter.group(1)).append(value);
            } else if (!value.isEmpty() && value.matches(QUOTABLE)) {
                type.append(parameter.group(1)).append('"').append(value).append('"');
            }
        }
        return type.length() > MAX_TYPE_LENGTH ? plain : type.toString();
    }

    private static Optional<String> name(String text) {
        if (text == null || text.isBlank()) {
            return Optional.empty();
        }
        String name = text.substring(Math.max(text.lastIndexOf('/'), text.lastIndexOf('\\')) + 1).strip();
        if (name.isEmpty() || name.equals(".") || name.equals("..") || name.chars().anyMatch(Character::isISOControl)
                || name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
            throw MALFORMED.because("the object's name is not a file name of at most " + MAX_NAME_BYTES + " bytes");
        }
        return Optional.of(name);
    }
}
