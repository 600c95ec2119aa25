package apidrive.directory.listing;

import static apidrive.common.problem.Problem.MALFORMED;

import java.text.Normalizer;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.name.FileName;

/**
 * Finds the names that contain a text, ignoring case, in composed or decomposed Unicode.
 *
 * @param likePatterns a quick first filter for {@code lower_key}
 * @param regex        the exact filter for {@code key}
 */
public record NamePattern(String[] likePatterns, String regex) {
    private static final int MAX_TEXT_LENGTH = 255;
    private static final int LAST_ASCII = 127;

    /** Throws MALFORMED. */
    static NamePattern of(String text) {
        if (text.isEmpty() || text.length() > MAX_TEXT_LENGTH) {
            throw MALFORMED.because("the text to search for must have 1 to " + MAX_TEXT_LENGTH + " characters");
        }
        FileName.requireCharacters(text);
        List<String> forms = Stream.of(text, Normalizer.normalize(text, Normalizer.Form.NFC),
                Normalizer.normalize(text, Normalizer.Form.NFD)).distinct().toList();  // a Mac writes names in NFD
        return new NamePattern(forms.stream().flatMap(form -> likePatterns(form).stream()).toArray(String[]::new),
                forms.stream().map(NamePattern::regex).collect(Collectors.joining("|")));
    }

    /**
     * Returns LIKE patterns as a quick first filter. Letters outside ASCII keep their case in {@code lower_key}, so
     * the first such letter gets one pattern for each of its cases, and later ones become wildcards.
     */
    private static List<String> likePatterns(String text) {
        List<String> patterns = List.of("%");
        for (int point : text.codePoints().toArray()) {
            List<String> forms = cases(point).mapToObj(NamePattern::likeLiteral).distinct().toList();
            List<String> endings = patterns.size() > 1 && forms.size() > 1 ? List.of("_") : forms;
            patterns = patterns.stream().flatMap(pattern -> endings.stream().map(pattern::concat)).toList();
        }
        return patterns.stream().map(pattern -> pattern + "%").toList();
    }

    private static String likeLiteral(int point) {
        return Character.toString(point > LAST_ASCII ? point : Character.toLowerCase(point))
                .replaceAll("[%_\\\\]", "\\\\$0");
    }

    /** Returns the exact filter. It lists the cases of each letter, so the database's locale does not matter. */
    public static String regex(String text) {
        return text.codePoints().mapToObj(point -> cases(point).mapToObj("\\U%08X"::formatted)
                .collect(Collectors.joining("", "[", "]"))).collect(Collectors.joining());
    }

    private static IntStream cases(int point) {
        return IntStream.of(point, Character.toLowerCase(point), Character.toUpperCase(point)).distinct();
    }
}
