package apidrive.directory.people.signin;

import java.text.Normalizer;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.Supplier;

import apidrive.common.gate.Admission;
import apidrive.common.sql.Database;
import apidrive.common.text.LowerCase;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.Identity;
import apidrive.directory.base.secret.Argon2Hash;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.LdapAccounts;

/** The only place that verifies a typed password: against its stored hash, or else at the source. Thread-safe. */
record PasswordCheck(Database database, PasswordThrottle throttle, PasswordSource source) {
    /** The most characters that a password has. */
    static final int MAX_LENGTH = 256;
    private static final int MAX_DECOMPOSED = 4 * MAX_LENGTH;  // a letter has at most three accents

    private static final String SELECT =
            "SELECT id, hash FROM directory.credential WHERE account = ? AND kind = 'password'";
    private static final String REHASH = "UPDATE directory.credential SET hash = ? WHERE id = ?";

    /** An account whose password was right. It has no credential if the source has verified the password. */
    record Verified(Account account, Optional<UUID> credential) {
    }

    private record Stored(UUID id, String hash) {
    }

    /**
     * Returns the account of the person with this name or e-mail address, here or at the source; empty if there is
     * none, if it is disabled, or if the password is wrong. Waits and throws like
     * {@link PasswordThrottle#attempt}.
     *
     * @param hasSignedIn whether the client has signed in to an account before. Such clients are a target of their
     *                    own, so they never wait for the guesses of others
     */
    Optional<Verified> verify(String typedName, String password, String client, Predicate<Account> hasSignedIn,
            Admission request) {
        Accounts accounts = new Accounts(database);
        Optional<Account> account = accounts.findByName(typedName).or(() -> accounts.findByEmail(typedName))
                .or(() -> accounts.findByImportedName(typedName));
        String typed = LowerCase.of(typedName.strip());
        String prefix = prefix(account.filter(hasSignedIn).isPresent());
        // A right password cancels the wrong ones of its target, so two people must never share one.
        if (account.filter(Account::hasPassword).isEmpty()) {
            return attempt(prefix + typed, account, password, client, request,
                    () -> verifyAtSource(Optional.of(typed), account, password, client));
        }
        Account local = account.get();
        return attempt(prefix + local.name(), account, password, client, request, () -> verifyStored(local, password))
                .or(() -> typed.equals(local.name())
                        && database.autocommit(connection -> LdapAccounts.hasNamesake(connection, local))
                        ? attempt("namesake of " + typed, Optional.empty(), password, client, request,
                                () -> verifyAtSource(Optional.of(typed), Optional.empty(), password, client))
                        : Optional.empty());
    }

    /** Whether this is the password of the client's own account. Waits and throws like {@link #verify}. */
    boolean isOwn(Identity identity, String password, String client) {
        Optional<Account> account = identity.account().flatMap(new Accounts(database)::findById);
        return account.flatMap(own -> attempt(prefix(identity.session().isPresent()) + own.name(), account, password,
                client, Admission.NONE, () -> own.hasPassword() ? verifyStored(own, password)
                        : verifyAtSource(Optional.empty(), account, password, client))
                .filter(verified -> verified.account().id().equals(own.id()))).isPresent();
    }

    private static String prefix(boolean hasSignedIn) {
        return hasSignedIn ? "browsers of " : "account ";
    }

    private Optional<Verified> attempt(String target, Optional<Account> account, String password, String client,
            Admission request, Supplier<Optional<Verified>> check) {
        return throttle.attempt(target, password, client, request, () -> {
            Optional<Verified> verified = check.get().filter(one -> !one.account().isDisabled());
            if (verified.isEmpty()) {
                Audit.Actor actor = new Audit.Actor(account.map(Account::name).orElse("unknown"), client);
                database.run(connection -> Audit.recordRefusedSignIn(connection, actor, "by password"));
            }
            return verified;
        });
    }

    private Optional<Verified> verifyStored(Account account, String password) {
        return database.first(SELECT, row -> new Stored(row.getObject(1, UUID.class), row.getString(2)), account.id())
                .filter(stored -> matches(stored, password))
                .map(stored -> new Verified(account, Optional.of(stored.id())));
    }

    /** An imported hash is that of the password as it was typed. Our own replaces it at the first match. */
    private boolean matches(Stored stored, String password) {
        if (Argon2Hash.isCurrent(stored.hash())) {
            return Argon2Hash.matches(stored.hash(), normalize(password));
        }
        boolean isRight = Argon2Hash.matches(stored.hash(), password);
        if (isRight) {
            database.update(REHASH, hash(password), stored.id());
        }
        return isRight;
    }

    private Optional<Verified> verifyAtSource(Optional<String> typed, Optional<Account> account, String password,
            String client) {
        hash(password);  // so that the response time does not reveal whether the account exists
        return source.verify(typed, account, password, client).map(found -> new Verified(found, Optional.empty()));
    }

    /** Returns what is stored of a password. */
    static String hash(String password) {
        return Argon2Hash.of(normalize(password));
    }

    /**
     * Keyboards encode letters with accents in different ways (NIST SP 800-63B §5.1.1.2). A text that is too long for
     * any form of a password stays as it is, because sorting its accents would take quadratic time.
     */
    static String normalize(String password) {
        return password.length() > MAX_DECOMPOSED ? password : Normalizer.normalize(password, Normalizer.Form.NFKC);
    }
}
