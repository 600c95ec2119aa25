package apidrive.directory.files.index.words;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the last part of a compound, which says what it is: {@code Rechnung} in {@code Stromrechnung}. The index has
 * each long word backwards as well, so its end is a prefix. Splitting words would need a dictionary for each language.
 */
final class Compounds {
    private static final int MIN_FIRST_PART = 3;
    private static final Pattern LAST_PART = Pattern.compile("[a-z]{4,}");
    private static final List<String> ENDINGS = List.of("", "e", "n", "s", "en", "er");
    private static final int SAMPLE = 5_000;  // characters
    private static final Pattern GERMAN = Pattern.compile("(?i) (der|die|das|und|ist|mit|von|für|ihre)(?= )");
    private static final Pattern ENGLISH_OR_ROMANCE =
            Pattern.compile("(?i) (the|and|of|to|is|for|le|les|la|et|une|est|pour|el|los|il|di|que)(?= )");
    private static final int MAJORITY = 4;

    private Compounds() {
    }

    /** Whether a text may have compounds. In English or French, {@code ration} is no part of {@code operation}. */
    static boolean areLikelyIn(String text) {
        String sample = " " + text.substring(0, Math.min(text.length(), SAMPLE));
        return ENGLISH_OR_ROMANCE.matcher(sample).results().count()
                <= MAJORITY * GERMAN.matcher(sample).results().count();
    }

    /** Returns the lexeme for the end of a normalized word; empty if the word cannot be a compound. */
    static Optional<String> lexeme(String word) {
        return Optional.of(rest(word)).filter(LAST_PART.asMatchPredicate()).map(Compounds::backwards);
    }

    /** Returns prefixes of the lexemes of the compounds that end in this word. */
    static Stream<String> prefixes(String word) {
        return LAST_PART.matcher(word).matches() ? ENDINGS.stream().map(ending -> backwards(word + ending))
                : Stream.empty();
    }

    /** Whether a word ends in this part, or in a form of it such as its plural. */
    static boolean endsIn(String word, String part) {
        return word.contains(part) && LAST_PART.matcher(part).matches()
                && ENDINGS.stream().anyMatch(ending -> rest(word).endsWith(part + ending));
    }

    private static String rest(String word) {
        return word.substring(Math.min(word.length(), MIN_FIRST_PART));
    }

    private static String backwards(String text) {
        return "<" + new StringBuilder(text).reverse();
    }
}
