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
     * @param name in lower case: the name of an account without a stored password, or else the text that was typed
     */
    Optional<Account> verify(String name, String password, String client);
}
