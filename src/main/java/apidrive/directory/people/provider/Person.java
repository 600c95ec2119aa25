package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import apidrive.directory.base.identity.Account;

/**
 * What a provider says of a person. The constructor leaves out names and addresses that the drive cannot store. It
 * throws FORBIDDEN for an unusable subject, and for more than 1,000 groups.
 *
 * @param subject the id of the person at the issuer, 1 to 255 characters; it never changes, and is never reused
 * @param name    the user name, from which the name of a new account is derived
 * @param groups  all groups of the person, also those that contain them
 */
public record Person(String issuer, String subject, String name, Optional<String> displayName, Optional<String> email,
        Set<Group> groups) {
    static final int MAX_TEXT = 255;  // the limit of a subject (OpenID Connect Core 1.0 §2)
    public static final int MAX_GROUPS = 1_000;  // about the limit of Active Directory

    public Person {
        if (!isText(subject, MAX_TEXT)) {
            throw FORBIDDEN.because("the provider's id for you is empty, too long, or has control characters");
        }
        if (groups.size() > MAX_GROUPS) {
            throw FORBIDDEN.because("the provider lists more than " + MAX_GROUPS + " groups for you");
        }
        name = isText(name, MAX_TEXT) ? name : subject;
        displayName = displayName.map(String::strip).filter(text -> isText(text, Account.MAX_LABEL));
        email = email.flatMap(Account::parseEmail);
        groups = groups.stream().filter(Person::canStore).collect(Collectors.toUnmodifiableSet());
    }

    static boolean canStore(Group group) {
        return isText(group.id(), MAX_TEXT) && isText(group.name(), MAX_TEXT);
    }

    /** Whether a text has 1 to {@code max} characters, and no control characters. */
    static boolean isText(String text, int max) {
        return !text.isBlank() && text.length() <= max && text.chars().noneMatch(Character::isISOControl);
    }
}
