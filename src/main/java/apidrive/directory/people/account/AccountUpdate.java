package apidrive.directory.people.account;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;

import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.base.right.Subjects;
import apidrive.directory.features.share.LinkOwners;
import apidrive.directory.features.share.Shares;
import apidrive.directory.people.credential.Sessions;

/** Changes to an account; an empty value leaves its field unchanged. */
public record AccountUpdate(Optional<String> displayName, Optional<Boolean> isAdministrator,
        Optional<Boolean> isDisabled) {
    private static final String UPDATE = """
            UPDATE directory.account SET display_name = ?, is_administrator = ?, is_disabled = ? WHERE account = ?""";
    private static final String OVERRULE_PROVIDER = """
            UPDATE directory.account SET is_disabled_by_provider = false
             WHERE account = ? AND is_disabled_by_provider""";
    private static final String UNLOCK = "UPDATE directory.account SET locked_at = NULL WHERE account = ?";
    /** The URL of a resumable upload works without a credential, and shows the key of a finished one. */
    private static final String END_UPLOADS =
            "UPDATE directory.upload SET expires_at = 'epoch', writer = NULL WHERE uploader = ?";

    public static AccountUpdate ofDisplayName(String name) {
        return new AccountUpdate(Optional.of(name), Optional.empty(), Optional.empty());
    }

    public static AccountUpdate ofAdministrator(boolean isAdministrator) {
        return new AccountUpdate(Optional.empty(), Optional.of(isAdministrator), Optional.empty());
    }

    public static AccountUpdate ofDisabled(boolean isDisabled) {
        return new AccountUpdate(Optional.empty(), Optional.empty(), Optional.of(isDisabled));
    }

    /** Changes a locked account, and ends the access that it loses. Throws MALFORMED. */
    void applyTo(Connection connection, Account account, Audit.Actor actor) throws SQLException {
        boolean isAdministrator = this.isAdministrator.orElse(account.isAdministrator());
        boolean isDisabled = this.isDisabled.orElse(account.isDisabled());
        if (isAdministrator && !account.isAdministrator()) {
            RecentSignIn.require(connection, actor);
        }
        if (account.isGroup() && (isAdministrator || isDisabled)) {
            throw MALFORMED.because("a group can neither be an administrator nor be disabled");
        }
        if (isAdministrator != account.isAdministrator()) {
            Origins.replace(connection, Origins.Target.of(OriginKind.ADMINISTRATOR, account.id()), isAdministrator,
                    actor);
        }
        if (account.isDisabled() && !isDisabled) {
            Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor);
            Sql.run(connection, UNLOCK, account.id());
        }
        String displayName = Account.label(this.displayName.orElse(account.displayName()));
        if (isAdministrator != account.isAdministrator() || isDisabled != account.isDisabled()
                || !displayName.equals(account.displayName())) {
            Audit.recordSuccess(connection, actor, "change-account",
                    account.name() + " administrator=" + isAdministrator + " disabled=" + isDisabled);
            Sql.run(connection, UPDATE, displayName, isAdministrator, isDisabled, account.id());
        }
        if (this.isDisabled.isPresent()) {
            Sql.run(connection, OVERRULE_PROVIDER, account.id());
        }
        endLostAccess(connection, account.id(), account.isAdministrator() && !isAdministrator,
                isDisabled && !account.isDisabled());
    }

    private static void endLostAccess(Connection connection, UUID account, boolean isDemoted, boolean isDisabled)
            throws SQLException {
        if (isDisabled || isDemoted) {
            LinkOwners.noteStopped(connection, account);
            Sessions.signOutCreatedBy(connection, account);
        }
        if (isDemoted) {
            Shares.deleteGivenToSelf(connection, account);
        }
        if (isDisabled) {
            Sessions.signOutAll(connection, account, Optional.empty());
            Sql.run(connection, END_UPLOADS, Subjects.account(account));
        }
    }
}
