package apidrive.directory.files.index.words;

import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;
import apidrive.common.text.UpperCase;

/** Removes the differences that a search ignores: case, accents, and the form of Unicode (UAX #15). */
public final class Spelling {
    /**
     * Accents, the vowel signs of Hebrew and Arabic, and invisible characters such as soft hyphens. The marks of other
     * scripts stay, because their readers never omit them.
     */
    private static final Pattern IGNORED = Pattern.compile(
            "[\\p{Mn}&&[\\x{300}-\\x{36f}\\x{591}-\\x{5c7}\\x{64b}-\\x{670}\\x{fe00}-\\x{fe0f}]]|\\p{Cf}");
    /** Characters that Unicode does not decompose. */
    private static final Map<String, String> REPLACED = Map.of("ø", "o", "ł", "l", "đ", "d", "ð", "d", "ħ", "h",
            "æ", "ae", "œ", "oe", "ß", "ss", "’", "'");
    private static final Pattern REPLACEABLE = Pattern.compile(String.join("|", REPLACED.keySet()));
    private static final Pattern UMLAUT = Pattern.compile("(?i)([aou])\\u0308");
    /** In shorter words, and in these places, an e is seldom part of an umlaut: poet, values, Steuer, frequent. */
    private static final Pattern LONG_WORD = Pattern.compile("[a-z]{6,}");
    private static final Pattern VOWEL_AND_E = Pattern.compile("(?<![aeiouq])([aou])e(?=[^aeiouy].)");
    private static final int LAST_ASCII = 127;

    private Spelling() {
    }

    /**
     * Returns the text in lower case, without accents, and in NFKC: {@code Straße №É} becomes {@code strasse noe}.
     * This is for names and words: a long run of accents takes quadratic time.
     */
    public static String normalize(String text) {
        if (isAscii(text)) {
            return LowerCase.of(text);
        }
        String plain = IGNORED.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD)).replaceAll("");
        String lower = LowerCase.of(UpperCase.of(plain));  // both, for the dotless i
        return Normalizer.normalize(REPLACEABLE.matcher(lower).replaceAll(found -> REPLACED.get(found.group())),
                Normalizer.Form.NFC);
    }

    /**
     * Returns the {@linkplain #normalize normalized} text, and then its second spelling if it has one. That is
     * {@code mueller} for {@code Müller}, and {@code muller} for {@code Mueller}. Texts match if any spellings do.
     */
    public static List<String> all(String text) {
        String first = normalize(text);
        boolean isAscii = isAscii(text);
        if (isAscii && !first.contains("ae") && !first.contains("oe") && !first.contains("ue")) {
            return List.of(first);  // most words, for which the patterns would take most of the time
        }
        Matcher umlauts = UMLAUT.matcher(isAscii ? "" : Normalizer.normalize(text, Normalizer.Form.NFD));
        String second = umlauts.find() ? normalize(umlauts.replaceAll("$1e"))
                : LONG_WORD.matcher(first).replaceAll(word -> VOWEL_AND_E.matcher(word.group()).replaceAll("$1"));
        return first.equals(second) ? List.of(first) : List.of(first, second);
    }

    private static boolean isAscii(String text) {
        for (int at = 0; at < text.length(); at++) {
            if (text.charAt(at) > LAST_ASCII) {
                return false;
            }
        }
        return true;
    }
}
