package apidrive.directory.files.index.words;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Splits a text into runs of letters and digits. In scripts that put no blank after each word, such as Chinese, each
 * character is a token. Not thread-safe.
 */
public final class Tokenizer {
    /** Further characters of a word are ignored. A SHA-256 in hexadecimal has this many. */
    private static final int MAX_LENGTH = 64;
    private static final Set<UnicodeScript> UNSPACED = EnumSet.of(UnicodeScript.HAN, UnicodeScript.HIRAGANA,
            UnicodeScript.KATAKANA, UnicodeScript.HANGUL, UnicodeScript.THAI, UnicodeScript.LAO, UnicodeScript.KHMER,
            UnicodeScript.MYANMAR);
    private static final int FIRST_UNSPACED = 0xe00;  // Thai
    /** Many Japanese words end in one of these marks, which Unicode assigns to no script. */
    private static final String LONG_VOWELS = "ーｰ";
    private static final int MAX_CACHED = 10_000;  // words: about 2 MB
    private static final int ZERO_WIDTH_SPACE = 0x200b;

    /**
     * A word, or one character of an unspaced script.
     *
     * @param spellings as from {@link Spelling#all}
     * @param start     index of its first character in the original text
     * @param end       index after its last character
     */
    record Token(List<String> spellings, int start, int end, boolean isUnspaced) {
        String text() {
            return spellings.getFirst();
        }
    }

    private final String text;
    private final Map<String, List<String>> spellings = new HashMap<>();
    private int at;

    Tokenizer(String text) {
        this.text = text;
    }

    /** Returns the normalized words of a short text, each between blanks, such as {@code " my plan txt "}. */
    public static String betweenBlanks(String text) {
        return tokens(text).stream().map(Token::text).collect(Collectors.joining(" ", " ", " "));
    }

    /** Returns all tokens of a short text. */
    static List<Token> tokens(String text) {
        return Stream.generate(new Tokenizer(text)::next).takeWhile(Optional::isPresent).map(Optional::get).toList();
    }

    /** Returns the next token; empty at the end of the text. */
    Optional<Token> next() {
        skipWhile(point -> !Character.isLetterOrDigit(point));
        if (at == text.length()) {
            return Optional.empty();
        }
        int start = at;
        boolean isUnspaced = isUnspaced(text.codePointAt(start));
        at = text.offsetByCodePoints(start, 1);
        skipWhile(isUnspaced ? Tokenizer::isAttached : Tokenizer::continuesWord);
        String word = text.substring(start, boundary(text, Math.min(at, start + MAX_LENGTH)));
        return Optional.of(new Token(normalize(word), start, at, isUnspaced));
    }

    /** Returns the index, or the one before it if it would split a surrogate pair. */
    static int boundary(String text, int index) {
        return index > 0 && index < text.length() && Character.isLowSurrogate(text.charAt(index)) ? index - 1 : index;
    }

    /** Beyond ASCII, normalizing would take most of the time of a search, and a text repeats its words. */
    private List<String> normalize(String word) {
        if (spellings.size() == MAX_CACHED) {
            spellings.clear();
        }
        return spellings.computeIfAbsent(word, Spelling::all);
    }

    private void skipWhile(IntPredicate isSkipped) {
        while (at < text.length() && isSkipped.test(text.codePointAt(at))) {
            at += Character.charCount(text.codePointAt(at));
        }
    }

    private static boolean continuesWord(int point) {
        return Character.isLetterOrDigit(point) && !isUnspaced(point) || isAttached(point);
    }

    private static boolean isUnspaced(int point) {
        return point >= FIRST_UNSPACED
                && (UNSPACED.contains(UnicodeScript.of(point)) || LONG_VOWELS.indexOf(point) >= 0);
    }

    /** Whether a character belongs to the one before it (after UAX #29 §3). */
    private static boolean isAttached(int point) {
        int type = Character.getType(point);
        return type == Character.NON_SPACING_MARK || type == Character.COMBINING_SPACING_MARK
                || type == Character.FORMAT && point != ZERO_WIDTH_SPACE
                || point >= 0x1160 && point <= 0x11ff  // the vowels and finals of decomposed Korean syllables
                || point == 0xff9e || point == 0xff9f;  // the sound marks of half-width Japanese
    }
}
