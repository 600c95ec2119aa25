package apidrive.http;

import java.util.List;
import java.util.Locale.LanguageRange;
import java.util.Optional;

import apidrive.common.language.Language;
import apidrive.http.auth.AuthHeaders;
import jakarta.servlet.http.HttpServletRequest;

/** Finds the language of a request: the one that the person chose, else the browser's, else English. */
public final class RequestLanguage {
    /** The pages set this cookie, in {@code shared/language.js}. */
    private static final String COOKIE = "apidrive-language";
    private static final int MAX_HEADER = 1_000;  // characters; a hundred languages, and parsing is quadratic

    private RequestLanguage() {
    }

    public static Language of(HttpServletRequest request) {
        return AuthHeaders.cookie(request, COOKIE).flatMap(Language::of).or(() -> accepted(request))
                .orElse(Language.ENGLISH);
    }

    /** Returns the best language of Accept-Language (RFC 9110 §12.5.4) that has a catalogue, whatever its region. */
    private static Optional<Language> accepted(HttpServletRequest request) {
        return ranges(request.getHeader("Accept-Language")).stream().filter(range -> range.getWeight() > 0)
                .flatMap(range -> Language.of(range.getRange().replaceFirst("-.*", "")).stream()).findFirst();
    }

    private static List<LanguageRange> ranges(String header) {
        try {
            return header == null || header.length() > MAX_HEADER ? List.of() : LanguageRange.parse(header);
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return List.of();  // the page is then in English
        }
    }
}
