package apidrive.directory.people.provider;

import static apidrive.directory.people.account.AccountNames.derive;

import java.util.regex.Pattern;

import apidrive.directory.base.identity.Account;

/** Derives the names of accounts and groups from those that a provider has. */
final class Names {
    /** Entra ID sends groups as GUIDs or SIDs. People could not tell such groups apart. */
    private static final Pattern ID =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|S-1(-\\d+){2,15}");

    private Names() {
    }

    /** Returns the user name in lower case if an account can have it, also with @ or spaces; or else its stem. */
    static String ofPerson(Person person) {
        return Account.parseName(person.name()).orElseGet(() -> stem(person));
    }

    /** Returns {@code ada} for {@code Ada@example.org}, or for the address if the user name gives nothing. */
    static String stem(Person person) {
        return derive(person.name().split("@", 2)[0]).or(() -> person.email().flatMap(address ->
                derive(address.split("@", 2)[0]))).orElse("user");
    }

    /** Whether the name of a group is an id. */
    static boolean isId(String group) {
        return ID.matcher(group).matches();
    }

    /** Returns {@code Sales/Europe} for {@code /Sales/Europe}, cut to the length of a display name. */
    static String displayName(String group) {
        return Account.fitLabel(group.replaceFirst("^/(?=\\S)", ""));
    }
}
