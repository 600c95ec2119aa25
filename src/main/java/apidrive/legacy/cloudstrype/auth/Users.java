package apidrive.legacy.cloudstrype.auth;

import static apidrive.common.problem.Problem.FORBIDDEN;

import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.account.Accounts;
import apidrive.legacy.cloudstrype.Call;
import apidrive.legacy.cloudstrype.Input;

/** Translates between accounts and the users of Cloudstrype. */
final class Users {
    private static final Pattern ID =
            Pattern.compile("([0-9a-f]{8})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f]{4})-?([0-9a-f]{12})");

    private Users() {
    }

    /**
     * Returns the account or group with this id, uid or name. A key that looks like an id is never looked up as a
     * name, because any user could choose that name.
     */
    static Optional<Account> find(Accounts accounts, String key) {
        Matcher id = ID.matcher(key);
        return id.matches() ? accounts.findById(UUID.fromString(id.replaceFirst("$1-$2-$3-$4-$5")))
                : accounts.findByName(key);
    }

    static String uid(UUID id) {
        return id.toString().replace("-", "");
    }

    /** The user of {@code /api/v1/me/}. */
    static Document profile(Account account) {
        return contact(new Document().with("uid", uid(account.id())), account)
                .with("full_name", account.displayName());
    }

    /** The user of {@code /api/auth}. */
    static Document user(Account account) {
        return profile(account).with("id", account.id().toString()).with("username", account.name())
                .with("is_active", !account.isDisabled()).with("is_admin", account.isAdministrator());
    }

    /** The user of {@code /api/rest-auth}. */
    static Document details(Account account) {
        return contact(new Document().with("pk", uid(account.id())).with("username", account.name()), account);
    }

    /** Returns the display name after applying the name fields to {@code current}; empty if it would be blank. */
    static Optional<String> displayName(Input input, String current) {
        String joined = input.form().text("first_name").orElse(firstName(current)) + " "
                + input.form().text("last_name").orElse(lastName(current));
        return input.text("full_name").or(() -> Optional.of(joined)).filter(name -> !name.isBlank());
    }

    static void requireAdministrator(Call call) {
        if (!call.identity().isAdministrator()) {
            throw FORBIDDEN.because("only an administrator can do this");
        }
    }

    private static Document contact(Document document, Account account) {
        return document.with("email", account.email().orElse("")).with("first_name", firstName(account.displayName()))
                .with("last_name", lastName(account.displayName()));
    }

    private static String firstName(String fullName) {
        return fullName.split(" ", 2)[0];
    }

    private static String lastName(String fullName) {
        return fullName.substring(firstName(fullName).length()).strip();
    }
}
