package apidrive.directory.people.provider;

import static apidrive.directory.people.account.AccountNames.derive;

import java.util.Optional;
import java.util.regex.Pattern;

/** Derives the names of accounts and groups from those that a provider has. */
final class Names {
    /** Entra ID sends groups as GUIDs or SIDs. A group cannot be renamed, so it must not get such a name. */
    private static final Pattern ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|S-1(-\\d+){2,15}");

    private Names() {
    }

    /** Returns {@code ada} for {@code Ada@example.org}, or for the address if the user name gives nothing. */
    static String ofPerson(Person person) {
        return derive(person.name().split("@", 2)[0]).or(() -> person.email().flatMap(address ->
                derive(address.split("@", 2)[0]))).orElse("user");
    }

    /** Returns {@code sales-europe} for {@code /Sales/Europe}; empty for an id. */
    static Optional<String> ofGroup(String group) {
        return ID.matcher(group).matches() ? Optional.empty() : derive(group);
    }
}
