package apidrive.directory.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Database;
import apidrive.directory.factor.SecondFactors;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Origins;
import apidrive.directory.right.Subjects;
import apidrive.directory.secret.TokenText;

/** Creates and finds the single-use links with which a person sets a password. Thread-safe. */
public final class PasswordLinks {
    private static final Duration INVITATION_LIFETIME = Duration.ofDays(7);
    private static final Duration RESET_LIFETIME = Duration.ofDays(1);
    private static final String CREATE_LINK = "create-password-link";  // in the audit log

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
     * Creates a link that sets the password of an account, and revokes any earlier link. The link also removes the
     * second factor, which an intruder may have set up. Throws NOT_FOUND.
     *
     * @param locksOut whether to end the password and everything else now. Otherwise an intruder keeps access until
     *                 the link is used, and can revoke it by changing the password
     * @return empty for an account of the LDAP server, which can only be locked out; otherwise that throws FORBIDDEN.
     *         Also empty for a group, whose lock-out suspends the appointees of the person who had its name
     */
    public Optional<Link> create(String name, boolean locksOut, Audit.Actor actor) {
        return create(name, locksOut, Optional.empty(), actor);
    }

    /**
     * Creates the first link of an account for its e-mail address, and revokes any earlier link. Like a mailed reset
     * link, it keeps the address and any second factor. Throws MALFORMED if the account has a password or another
     * address, and NOT_FOUND.
     */
    public Link createInvitation(String name, String email, Audit.Actor actor) {
        return create(name, false, Optional.of(email), actor).orElseThrow();
    }

    private Optional<Link> create(String name, boolean locksOut, Optional<String> invited, Audit.Actor actor) {
        PriorityTransaction transaction =
                locksOut ? PriorityTransaction.ofLockOut(database, actor) : new PriorityTransaction(database, actor);
        return transaction.call(connection -> {
            Account account = Accounts.lockForRevocation(connection, name);
            if (invited.isPresent() && (account.hasPassword() || !account.email().equals(invited))) {
                throw MALFORMED.because(account.name() + " has a password already, or another e-mail address");
            }
            if (account.isGroup()) {
                if (!locksOut) {
                    throw MALFORMED.because("a group has no password");
                }
                Audit.recordSuccess(connection, actor, "lock-out", account.name());
                Exposures.endWithAppointees(connection, account, actor);
                return Optional.empty();
            }
            if (!locksOut) {
                LdapAccounts.refuse(connection, account);
            }
            Optional<UUID> creator =
                    Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
            Audit.recordSuccess(connection, actor, CREATE_LINK, account.name());
            if (locksOut) {
                Audit.recordSuccess(connection, actor, "lock-out", account.name());
                new Revocation(connection, account.id(), Optional.empty()).endEverything(false);
                SecondFactors.delete(connection, account.id());
                Exposures.endWithAppointees(connection, account, actor);  // also if it has been demoted
            }
            Accounts.deleteLinks(connection, account.id());
            if (locksOut && LdapAccounts.includes(connection, account.id())) {
                return Optional.empty();
            }
            Link link = insert(connection, account, invited.isPresent() ? Credential.MAILED_LINK : account.name());
            if (!creator.equals(Optional.of(account.id()))) {  // a reset deletes the account's own links anyway
                Origins.record(connection, Origins.Target.of(OriginKind.TOKEN, link.token().id()), actor);
            }
            return Optional.of(link);
        });
    }

    /**
     * Creates a reset link for the account's e-mail address, and revokes any earlier one. The link of an administrator
     * stays, because any stranger can ask for this one. Throws NOT_FOUND.
     */
    public Link createMailed(String name, String client) {
        return database.inTransaction(connection -> {
            Account account = Accounts.lock(connection, name);
            Audit.recordSuccess(connection, new Audit.Actor(Subjects.EVERYBODY, client), CREATE_LINK, account.name());
            Accounts.deleteMailedLinks(connection, account.id());
            return insert(connection, account, Credential.MAILED_LINK);
        });
    }

    private Link insert(Connection connection, Account account, String name) throws SQLException {
        Instant end = clock.instant().plus(account.hasPassword() ? RESET_LIFETIME : INVITATION_LIFETIME);
        return new Link(Credentials.create(connection, new Credential.Draft(Optional.of(account.id()),
                Credential.Kind.LINK, name, false, Optional.of(end))), end);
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
