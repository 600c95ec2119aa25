package apidrive.common.language;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The words of the drive's inner workings, which the ordinary pages avoid. */
public final class UnknownWords {
    private static final Pattern WORDS = Pattern.compile("(?i)\\b(SOS|dtfc|Hifadhi|Cloudstrype|slots?|chunks?|reviews?"
            + "|(?<!active )director(y|ies)|primary|drain(ing|ed)?|closed network|writer token|master key"
            + "|(?<!-)nodes?"  // not in the path of a test node
            + "|(?<!disk |and )spaces?(?! selects| or))\\b");  // also a key, a character, and room on a disk

    private UnknownWords() {
    }

    /** Returns the unknown words of an English text. */
    public static List<String> in(String text) {
        return WORDS.matcher(text).results().map(MatchResult::group).toList();
    }
}
