package apidrive.directory.base.secret;

import java.lang.ref.SoftReference;
import java.util.List;

import com.nulabinc.zxcvbn.Zxcvbn;

/**
 * Recognizes the passwords that attackers try first (NIST SP 800-63B §5.1.1.2): leaked ones, words, names, dates, rows
 * of keys, and their usual variations. The lists and the estimate are those of zxcvbn. Thread-safe.
 */
public final class CommonPasswords {
    private static final int MIN_SCORE = 3;  // an attacker needs more than 100 million guesses
    private static final int CHECKED_LENGTH = 32;  // the time grows faster than the square of the length

    private static SoftReference<Zxcvbn> lists = new SoftReference<>(null);  // 12 MB, which a node rarely needs

    private CommonPasswords() {
    }

    /**
     * Whether the first 32 characters of a password are easy to guess. Throws BUSY.
     *
     * @param known words that an attacker knows, such as the name of the account
     */
    public static synchronized boolean includes(String password, List<String> known) {
        // zxcvbn tries each combination of the symbols that can stand for one letter, which takes much longer
        String checked = password.substring(0, Math.min(password.length(), CHECKED_LENGTH))
                .replaceAll("[{\\[<]", "(").replace('|', '!');
        // A longer word cannot match, and zxcvbn could take a minute to convert it to lower case.
        List<String> words = known.stream().filter(word -> word.length() <= CHECKED_LENGTH).toList();
        return zxcvbn().measure(checked, words).getScore() < MIN_SCORE;
    }

    private static Zxcvbn zxcvbn() {
        Zxcvbn loaded = lists.get();
        if (loaded == null) {
            loaded = new Zxcvbn();
            lists = new SoftReference<>(loaded);
        }
        return loaded;
    }
}
