package apidrive.directory.people.signin;

import java.util.Optional;

import apidrive.directory.base.identity.Account;

/** Verifies passwords that another server has, such as an LDAP server. Thread-safe. */
@FunctionalInterface
public interface PasswordSource {
    /**
     * Returns the account of the person, which it may create or update first; empty if the name or the password is
     * wrong. The caller holds no database connection, limits the guesses, and asks for the second factor.
     *
     * @param typed   the name that was typed, in lower case. It stands for the person who has it at the server, if
     *                there is exactly one. Empty if a client that is signed in confirms its password
     * @param account otherwise, the person of this account is meant
     */
    Optional<Account> verify(Optional<String> typed, Optional<Account> account, String password, String client);
}
