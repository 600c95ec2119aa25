package apidrive.directory.people.signin;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.base.secret.TokenText;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.LdapAccounts;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;

/** Creates and finds the single-use links with which a person sets a password. Thread-safe. */
public final class PasswordLinks {
    private static final Duration INVITATION_LIFETIME = Duration.ofDays(7);
    private static final Duration RESET_LIFETIME = Duration.ofDays(1);

    /** An invitation, or a link that resets a password. */
    public record Link(TokenText token, Instant endsAt) {
    }

    private final Database database;
    private final InstantSource clock;

    PasswordLinks(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /**
     * Creates a link that sets the password of an account, and revokes any earlier link. The old password works until
     * the link is used. Throws NOT_FOUND, and FORBIDDEN for an account of the LDAP server.
     */
    public Link create(String name, Audit.Actor actor) {
        return create(name, Optional.empty(), actor);
    }

    /**
     * Creates the first link of an account for its e-mail address, and revokes any earlier link. Throws MALFORMED if
     * the account has a password or another address, and NOT_FOUND.
     */
    public Link createInvitation(String name, String email, Audit.Actor actor) {
        return create(name, Optional.of(email), actor);
    }

    private Link create(String name, Optional<String> invited, Audit.Actor actor) {
        return database.inTransaction(connection -> {
            Account account = Accounts.lock(connection, name);
            if (invited.isPresent() && (account.hasPassword() || !account.email().equals(invited))) {
                throw MALFORMED.because(account.name() + " has a password already, or another e-mail address");
            }
            if (account.isGroup()) {
                throw MALFORMED.because("a group has no password");
            }
            LdapAccounts.refuse(connection, account);
            Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
            Accounts.deleteLinks(connection, account.id());
            return insert(connection, account, invited.isPresent() ? Credential.MAILED_LINK : account.name(), actor);
        });
    }

    /**
     * Creates a reset link for the account's e-mail address, and revokes any earlier one. The link of an administrator
     * stays, because any stranger can ask for this one. Throws NOT_FOUND.
     */
    public Link createMailed(String name, String client) {
        return database.inTransaction(connection -> {
            Account account = Accounts.lock(connection, name);
            Accounts.deleteMailedLinks(connection, account.id());
            return insert(connection, account, Credential.MAILED_LINK, new Audit.Actor(Subjects.EVERYBODY, client));
        });
    }

    private Link insert(Connection connection, Account account, String name, Audit.Actor actor) throws SQLException {
        Instant end = clock.instant().plus(account.hasPassword() ? RESET_LIFETIME : INVITATION_LIFETIME);
        TokenText token = Credentials.create(connection,
                new Credential.Draft(Optional.of(account.id()), Credential.Kind.LINK, name, false, Optional.of(end)));
        Origins.record(connection, Origins.Target.of(OriginKind.CREDENTIAL, token.id()), actor);
        Audit.recordSuccess(connection, actor, "create-password-link", account.name());
        return new Link(token, end);
    }

    /** Returns an invitation or reset link without using it up. Throws UNAUTHENTICATED if it has ended. */
    public Credential find(String token) {
        return new Credentials(database).find(token)
                .filter(found -> found.kind() == Credential.Kind.LINK && found.identity().account().isPresent())
                .orElseThrow(PasswordLinks::ended);
    }

    static RuntimeException ended() {
        return UNAUTHENTICATED.because("this link has been used or has ended; ask an administrator for a new one");
    }
}
