package apidrive.directory.base.identity;

import static apidrive.common.problem.Problem.MALFORMED;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

import apidrive.common.text.LowerCase;

/**
 * The account of a person, or a group.
 *
 * @param hasPassword false until the person accepts the invitation
 * @param members     names of the members of a group, sorted
 */
public record Account(UUID id, String name, String displayName, boolean isGroup, boolean isAdministrator,
        boolean isDisabled, boolean hasPassword, List<String> members, Instant createdAt, Optional<String> email,
        boolean hasSecondFactor) {
    /** Characters of a display name. */
    public static final int MAX_LABEL = 64;
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._@ -]{0,63}");
    private static final Pattern EMAIL = Pattern.compile("[a-z0-9._%+'=-]{1,64}@[a-z0-9][a-z0-9.-]{0,188}");

    /** Returns a name in lower case, as it is stored; empty if no account can have it. */
    public static Optional<String> parseName(String text) {
        return Optional.of(LowerCase.of(text.strip())).filter(NAME.asMatchPredicate());
    }

    /** Returns an e-mail address in lower case, as it is stored; empty if no account can have it. */
    public static Optional<String> parseEmail(String text) {
        return Optional.of(LowerCase.of(text.strip())).filter(EMAIL.asMatchPredicate());
    }

    /** Returns an e-mail address in lower case, as it is stored. Throws MALFORMED. */
    public static String requireEmail(String text) {
        return parseEmail(text).orElseThrow(() -> MALFORMED.because("an e-mail address looks like ada@example.org")
                .withReason("email-address"));
    }

    /** Returns a display name, or the name of a credential, without spaces around it. Throws MALFORMED. */
    public static String label(String text) {
        String label = text.strip();
        if (label.isEmpty() || label.length() > MAX_LABEL || label.chars().anyMatch(Character::isISOControl)) {
            throw MALFORMED.because("a name must have 1 to " + MAX_LABEL + " characters, and no control characters")
                    .withReason("text-length", MAX_LABEL);
        }
        return label;
    }

    /** Returns the start of any text that fits a {@link #label}, with spaces for control characters. */
    public static String fitLabel(String text) {
        String plain = text.replaceAll("\\p{Cc}", " ").strip();
        boolean splitsPair = plain.length() > MAX_LABEL && Character.isLowSurrogate(plain.charAt(MAX_LABEL));
        return plain.substring(0, Math.min(plain.length(), splitsPair ? MAX_LABEL - 1 : MAX_LABEL)).strip();
    }
}
