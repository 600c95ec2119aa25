package apidrive.legacy.dtfc;

import java.text.Normalizer;
import java.util.Map;
import java.util.Optional;

import apidrive.common.text.LowerCase;
import apidrive.common.tree.Label;
import apidrive.directory.files.version.MediaTypes;

/** Sanitizes file names as dtfc does, and finds their media types. */
final class FileNames {
    /** Replacements for letters that do not decompose into a base letter and an accent. */
    private static final Map<String, String> LETTERS =
            Map.of("ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l", "đ", "d", "ð", "d", "þ", "th", "ı", "i");
    /** The file extensions for which dtfc uses an unusual media type. */
    private static final Map<String, String> TYPES =
            Map.of("md", "text/x-markdown; charset=utf-8", "mkv", "video/webm");
    private static final String CHARSET = "; charset=utf-8";

    private FileNames() {
    }

    /** Returns the file name as dtfc writes it; empty if no character is left. */
    static String sanitize(String name) {
        String text = LowerCase.of(name.substring(name.lastIndexOf('/') + 1)).replace("..", "").strip();
        for (Map.Entry<String, String> letter : LETTERS.entrySet()) {
            text = text.replace(letter.getKey(), letter.getValue());
        }
        String unmarked = text.replaceAll("\\p{M}", "");  // sorting thousands of accents would take quadratic time
        return Normalizer.normalize(unmarked, Normalizer.Form.NFD).replaceAll("[ &_=+:]", "-")
                .replaceAll("[^a-z0-9~./-]", "").replaceAll("-+", "-");
    }

    /** Returns the media type for a file name; empty if its extension is unknown. */
    static Optional<String> type(String name) {
        String sanitized = sanitize(name);
        String own = TYPES.get(sanitized.substring(sanitized.lastIndexOf('.') + 1));
        if (own != null) {
            return Optional.of(own);
        }
        return Optional.of(MediaTypes.ofName(sanitized)).filter(type -> !type.equals(Label.OCTETS))
                .map(type -> type.startsWith("text/") ? type + CHARSET : type);
    }
}
