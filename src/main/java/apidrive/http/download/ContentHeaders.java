package apidrive.http.download;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import apidrive.common.tree.Label;
import apidrive.common.wire.Disposition;
import jakarta.ws.rs.core.HttpHeaders;

/**
 * Sets the headers that make untrusted content safe in a browser. The browser must use the declared media type, and
 * must download any content that could run scripts in this node's origin.
 */
public final class ContentHeaders {
    /** Media types, and prefixes of media types, that are safe to show inline. */
    private static final Set<String> INLINE_TYPES = Set.of("text/plain", "application/pdf", "application/json",
            "application/ogg");
    private static final Set<String> INLINE_PREFIXES = Set.of("image/", "audio/", "video/");
    private static final String SCRIPTABLE = "+xml";  // mainly image/svg+xml
    private static final String PDF = "application/pdf";  // browsers' own viewers refuse to work in a sandbox

    private ContentHeaders() {
    }

    /** Returns the headers. {@code isDownload} forces a download; {@code name} overrides the file name. */
    public static Map<String, String> fields(Label label, boolean isDownload, Optional<String> name) {
        boolean isAttachment = isDownload || !isSafeInline(label.plainType());
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put(HttpHeaders.CONTENT_TYPE, label.mediaType());
        fields.put(HttpHeaders.CONTENT_DISPOSITION, Disposition.of(isAttachment, name.or(label::fileName)));
        fields.putAll(sandbox(label.plainType()));
        return fields;
    }

    /** Returns the headers that keep content of this media type from running scripts, even if a browser shows it. */
    public static Map<String, String> sandbox(String type) {
        return type.equals(PDF) ? Map.of("X-Content-Type-Options", "nosniff")
                : Map.of("X-Content-Type-Options", "nosniff", "Content-Security-Policy", "sandbox");
    }

    /** Whether a browser can safely show this media type, which has no parameters. */
    public static boolean isSafeInline(String type) {
        return INLINE_TYPES.contains(type)
                || INLINE_PREFIXES.stream().anyMatch(type::startsWith) && !type.endsWith(SCRIPTABLE);
    }
}
