package apidrive.common.language;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.text.NumberFormat;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.wire.Format;
import com.google.common.base.Suppliers;

/** A language and its catalogue. There is one instance for each language. Thread-safe. */
public final class Language {
    public static final Language ENGLISH = new Language("en", Map.of());

    private static final Set<String> CODES = Set.of(Locale.getISOLanguages());
    private static final Map<String, Language> LOADED = new ConcurrentHashMap<>(Map.of(ENGLISH.code, ENGLISH));
    private static final Supplier<List<Language>> ALL =
            Suppliers.memoize(() -> CODES.stream().sorted().flatMap(code -> of(code).stream()).toList());
    private static final String PLURAL_FORM = "\\{((?:[^{}]|\\{\\w+})*)}";
    /** Groups: the name of the number, the form for one, and the last form, which is {@code other}. */
    private static final Pattern PLURAL =
            Pattern.compile("\\{(\\w+), plural, one " + PLURAL_FORM + "(?: \\w+ " + PLURAL_FORM + ")+}");
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

    private final String code;
    private final Map<String, String> translations;

    private Language(String code, Map<String, String> translations) {
        this.code = code;
        this.translations = Collections.unmodifiableMap(translations);
    }

    /** Returns the language with this ISO 639-1 code, such as {@code de}; empty if it has no catalogue. */
    public static Optional<Language> of(String code) {
        return CODES.contains(code) ? Optional.ofNullable(LOADED.computeIfAbsent(code, Language::load))
                : Optional.empty();
    }

    /** Returns the languages that have a catalogue, in the order of their codes. */
    public static List<Language> all() {
        return ALL.get();
    }

    /** Returns null if there is no catalogue. An empty text in a catalogue is not yet translated. */
    private static Language load(String code) {
        try (InputStream catalogue = Language.class.getResourceAsStream(code + ".json")) {
            if (catalogue == null) {
                return null;
            }
            Map<String, String> translations = new TreeMap<>();
            Format.parseJson(new String(catalogue.readAllBytes(), UTF_8)).members()
                    .forEach((message, text) -> translations.put(message, (String) text));
            translations.values().removeIf(String::isEmpty);
            return new Language(code, translations);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The ISO 639-1 code. */
    public String code() {
        return code;
    }

    public Locale locale() {
        return Locale.of(code);
    }

    /** The translations by their English messages; empty for English. */
    public Map<String, String> translations() {
        return translations;
    }

    /** Translates a message without placeholders. It stays English if the catalogue lacks it. */
    public String translate(String message) {
        return translate(message, Map.of());
    }

    /**
     * Translates a message, and inserts the values. It stays English if the catalogue lacks it.
     *
     * @param message ICU MessageFormat with {@code {name}} and {@code {name, plural, one {# file} other {# files}}}.
     *                The JDK has no plural rules, so the form {@code one} is for 1, and {@code other} for the rest.
     * @param values  by the names of the placeholders; numbers are formatted for the language
     */
    public String translate(String message, Map<String, ?> values) {
        String text = PLURAL.matcher(translations.getOrDefault(message, message))
                .replaceAll(plural -> Matcher.quoteReplacement(chooseForm(plural, values)));
        return PLACEHOLDER.matcher(text).replaceAll(placeholder -> Matcher.quoteReplacement(
                values.containsKey(placeholder.group(1)) ? format(values.get(placeholder.group(1)))
                        : placeholder.group()));
    }

    private static String chooseForm(MatchResult plural, Map<String, ?> values) {
        String name = plural.group(1);
        boolean isOne = values.get(name) instanceof Number number && number.longValue() == 1;
        return plural.group(isOne ? 2 : 3).replace("#", "{" + name + "}");
    }

    private String format(Object value) {
        return value instanceof Number number ? NumberFormat.getInstance(locale()).format(number) : value.toString();
    }
}
