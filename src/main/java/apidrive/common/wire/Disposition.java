package apidrive.common.wire;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the file name in a Content-Disposition header (RFC 6266), including Unicode names (RFC 8187). */
public final class Disposition {
    private static final Pattern PARAMETER = Pattern.compile(
            ";\\s*([!#$%&'*+.^_`|~0-9A-Za-z-]+)\\s*=\\s*(\"((?:[^\"\\\\]++|\\\\.)*+)\"|[^\\s;\"]*)");
    private static final Pattern EXTENDED = Pattern.compile("(?i)(?:UTF-8|ISO-8859-1)'[a-z0-9-]*'(.*)");
    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})++");
    /** The characters that need no escaping: attr-char of RFC 8187. */
    private static final String PLAIN = "!#$&+.^_`|~0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ-";
    private static final String HEX = "0123456789ABCDEF";

    private Disposition() {
    }

    /** The header value that makes a browser show or save an object, with an ASCII fallback for the name. */
    public static String of(boolean isAttachment, Optional<String> fileName) {
        String type = isAttachment ? "attachment" : "inline";
        if (fileName.isEmpty()) {
            return type;
        }
        String name = fileName.get();
        String ascii = name.replaceAll("[^ -~]", "_").replaceAll("[\"\\\\%]", "_");
        String simple = type + "; filename=\"" + ascii + "\"";
        return ascii.equals(name) ? simple : simple + "; filename*=UTF-8''" + escape(name);
    }

    /** The file name in a header value, if any; the extended form takes precedence if its charset is known. */
    public static Optional<String> fileName(String field) {
        Optional<String> simple = Optional.empty();
        Matcher parameter = PARAMETER.matcher(field);
        while (parameter.find()) {
            String value = parameter.group(3) == null ? parameter.group(2)
                    : parameter.group(3).replaceAll("\\\\(.)", "$1");
            Matcher extended = EXTENDED.matcher(value);
            if (parameter.group(1).equalsIgnoreCase("filename*") && extended.matches()) {
                return Optional.of(unescape(extended.group(1)));
            }
            if (parameter.group(1).equalsIgnoreCase("filename")) {
                simple = Optional.of(value);
            }
        }
        return simple;
    }

    private static String escape(String name) {
        StringBuilder escaped = new StringBuilder();
        for (byte b : name.getBytes(StandardCharsets.UTF_8)) {
            if (b > 0 && PLAIN.indexOf(b) >= 0) {
                escaped.append((char) b);
            } else {
                escaped.append('%').append(HEX.charAt(b >> 4 & 0xF)).append(HEX.charAt(b & 0xF));
            }
        }
        return escaped.toString();
    }

    private static String unescape(String text) {
        return ESCAPES.matcher(text).replaceAll(escapes -> {
            byte[] bytes = HexFormat.of().withPrefix("%").parseHex(escapes.group());
            return Matcher.quoteReplacement(HeaderText.decode(new String(bytes, StandardCharsets.ISO_8859_1)));
        });
    }
}
