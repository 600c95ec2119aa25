package apidrive.directory.account;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.UNAUTHENTICATED;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.directory.factor.SecondFactors;
import apidrive.directory.origin.NewMembers;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Origins;
import apidrive.directory.origin.Sponsor;
import apidrive.directory.right.Subjects;
import apidrive.directory.secret.TokenText;

/** Creates and finds the single-use links with which a person sets a password. Thread-safe. */
public final class PasswordLinks {
    private static final Duration INVITATION_LIFETIME = Duration.ofDays(7);
    private static final Duration RESET_LIFETIME = Duration.ofDays(1);
    private static final String CREATE_LINK = "create-password-link";  // in the audit log
    private static final String LOCK_OUT = "lock-out";

    /** An invitation, or a link that resets a password. */
    public record Link(TokenText token, Instant endsAt) {
    }

    /**
     * The result of a lock-out.
     *
     * @param link                 empty for an account of the LDAP server, a group and a deleted account
     * @param alsoLocked           sorted names of the accounts that the locked one could have taken over or created
     * @param suspendedMemberships the result of {@link NewMembers#suspend}, or 0
     */
    public record LockOut(Optional<Link> link, List<String> alsoLocked, int suspendedMemberships) {
    }

    private final Database database;
    private final InstantSource clock;

    PasswordLinks(Database database, InstantSource clock) {
        this.database = database;
        this.clock = clock;
    }

    /**
     * Creates a link that sets the password of an account, and revokes any earlier link. The link also removes the
     * second factor, which an intruder may have set up. Until it is used, an intruder keeps access, and can revoke it
     * by changing the password. Throws NOT_FOUND, and FORBIDDEN for an account of the LDAP server.
     */
    public Link create(String name, Audit.Actor actor) {
        return create(name, Optional.empty(), actor);
    }

    /**
     * Ends the password of an account and everything else now, and creates a link like {@link #create}. For a group
     * or a deleted account, suspends the appointees of the person who had that name. Throws NOT_FOUND.
     *
     * @param includesNew whether to lock the accounts that came through this one in the last 30 days too, and
     *                    to suspend its {@link NewMembers}
     */
    public LockOut lockOut(String name, boolean includesNew, Audit.Actor actor) {
        return PriorityTransaction.ofLockOut(database, actor)
                .call(connection -> lockOut(connection, name, includesNew, actor));
    }

    /**
     * Creates the first link of an account for its e-mail address, and revokes any earlier link. Like a mailed reset
     * link, it keeps the address and any second factor. Throws MALFORMED if the account has a password or another
     * address, and NOT_FOUND.
     */
    public Link createInvitation(String name, String email, Audit.Actor actor) {
        return create(name, Optional.of(email), actor);
    }

    private Link create(String name, Optional<String> invited, Audit.Actor actor) {
        return new PriorityTransaction(database, actor).call(connection -> {
            Account account = Accounts.lockForRevocation(connection, name);
            if (invited.isPresent() && (account.hasPassword() || !account.email().equals(invited))) {
                throw MALFORMED.because(account.name() + " has a password already, or another e-mail address");
            }
            if (account.isGroup()) {
                throw MALFORMED.because("a group has no password");
            }
            LdapAccounts.refuse(connection, account);
            Optional<Audit.Actor> creator = recordCreator(connection, account, actor);
            Accounts.deleteLinks(connection, account.id());
            return insert(connection, account, invited.isPresent() ? Credential.MAILED_LINK : account.name(), creator);
        });
    }

    private LockOut lockOut(Connection connection, String name, boolean includesNew, Audit.Actor actor)
            throws SQLException {
        AccessFreeze.withAppointees(connection, name, Origins.personBehind(connection, actor));
        Account account;
        try {
            account = Accounts.lockForRevocation(connection, name);
        } catch (ProblemException e) {
            if (!NOT_FOUND.matches(e)) {
                throw e;
            }
            return lockOutAppointees(connection, requireDeleted(connection, name, includesNew), includesNew, actor);
        }
        if (account.isGroup()) {
            return lockOutAppointees(connection, Sponsor.of(account), includesNew, actor);
        }
        Optional<Audit.Actor> creator = recordCreator(connection, account, actor);
        Audit.recordSuccess(connection, actor, LOCK_OUT, account.name());
        new Revocation(connection, account.id(), Optional.empty()).endEverything(false);
        SecondFactors.delete(connection, account.id());
        // Not only for an administrator: an intruder may have demoted the account.
        LockOut others = lockOutOthers(connection, Sponsor.of(account), includesNew, actor);
        Optional<Link> link = LdapAccounts.includes(connection, account.id()) ? Optional.empty()
                : Optional.of(insert(connection, account, account.name(), creator));
        return new LockOut(link, others.alsoLocked(), others.suspendedMemberships());
    }

    /** The origins of {@link NewMembers} do not name a deleted account, so for them any recent deletion counts. */
    private static Sponsor requireDeleted(Connection connection, String typedName, boolean includesNew)
            throws SQLException {
        String name = Account.parseName(typedName).orElse("");
        if (includesNew && Audit.wasDeletedLately(connection, name)) {
            return new Sponsor(name, Optional.empty());
        }
        return Sponsor.findDeleted(connection, name).orElseThrow(() ->
                NOT_FOUND.because("there is no account '" + typedName + "', and none that remains came through it"));
    }

    private static LockOut lockOutAppointees(Connection connection, Sponsor sponsor, boolean includesNew,
            Audit.Actor actor) throws SQLException {
        Audit.recordSuccess(connection, actor, LOCK_OUT, sponsor.name());
        return lockOutOthers(connection, sponsor, includesNew, actor);
    }

    private static LockOut lockOutOthers(Connection connection, Sponsor sponsor, boolean includesNew,
            Audit.Actor actor) throws SQLException {
        List<String> locked = Takeovers.endWithExposures(connection, sponsor, includesNew, actor);
        return new LockOut(Optional.empty(), locked,
                includesNew ? NewMembers.suspend(connection, sponsor, Origins.personBehind(connection, actor)) : 0);
    }

    /** Returns the actor if the link needs an origin. An account's own links need none: its reset deletes them. */
    private static Optional<Audit.Actor> recordCreator(Connection connection, Account account, Audit.Actor actor)
            throws SQLException {
        Optional<UUID> creator =
                Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
        Audit.recordSuccess(connection, actor, CREATE_LINK, account.name());
        return creator.equals(Optional.of(account.id())) ? Optional.empty() : Optional.of(actor);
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
            return insert(connection, account, Credential.MAILED_LINK, Optional.empty());
        });
    }

    private Link insert(Connection connection, Account account, String name, Optional<Audit.Actor> creator)
            throws SQLException {
        Instant end = clock.instant().plus(account.hasPassword() ? RESET_LIFETIME : INVITATION_LIFETIME);
        TokenText token = Credentials.create(connection,
                new Credential.Draft(Optional.of(account.id()), Credential.Kind.LINK, name, false, Optional.of(end)));
        if (creator.isPresent()) {
            Origins.record(connection, Origins.Target.of(OriginKind.TOKEN, token.id()), creator.get());
        }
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
