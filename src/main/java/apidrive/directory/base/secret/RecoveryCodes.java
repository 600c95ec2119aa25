package apidrive.directory.base.secret;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import apidrive.common.text.LowerCase;

/** Codes that each replace the authenticator app once, such as {@code k7qm-2xwd-ah4p-zr5c}. */
public final class RecoveryCodes {
    private static final int COUNT = 10;
    private static final int BYTES = 10;  // too many to guess, also for an attacker who has the hashes

    private RecoveryCodes() {
    }

    /** Returns ten new codes. */
    public static List<String> random() {
        return Stream.generate(() -> LowerCase.of(Secret.randomBase32(BYTES))
                .replaceAll("(.{4})(?!$)", "$1-")).limit(COUNT).toList();
    }

    /** Returns what is stored of a code, ignoring case, hyphens, and 0 or 1 for o or l. The account is the salt. */
    public static String hash(UUID account, String code) {
        String plain = LowerCase.of(code).replace("-", "").replace('0', 'o').replace('1', 'l');
        return Secret.hash(account + " " + plain);
    }
}
