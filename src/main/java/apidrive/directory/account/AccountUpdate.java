package apidrive.directory.account;

import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

import apidrive.common.sql.Sql;
import apidrive.directory.origin.Appointees;
import apidrive.directory.origin.LostRights;
import apidrive.directory.origin.OriginKind;
import apidrive.directory.origin.Origins;
import apidrive.directory.share.Shares;

/** Changes to an account; an empty value leaves its field unchanged. */
public record AccountUpdate(Optional<String> displayName, Optional<Boolean> isAdministrator,
        Optional<Boolean> isDisabled) {
    private static final String UPDATE = """
            UPDATE directory.account SET display_name = ?, is_administrator = ?, is_disabled = ? WHERE account = ?""";
    private static final String OVERRULE_PROVIDER = """
            UPDATE directory.account SET is_disabled_by_provider = false
             WHERE account = ? AND is_disabled_by_provider""";

    /** Changes a locked account, and ends the access that it loses. Throws MALFORMED. */
    void applyTo(Connection connection, Account account, Audit.Actor actor) throws SQLException {
        boolean isAdministrator = this.isAdministrator.orElse(account.isAdministrator());
        boolean isDisabled = this.isDisabled.orElse(account.isDisabled());
        if (account.isGroup() && (isAdministrator || isDisabled)) {
            throw MALFORMED.because("a group can neither be an administrator nor be disabled");
        }
        if (isAdministrator != account.isAdministrator()) {
            Origins.update(connection, Origins.Target.of(OriginKind.ADMINISTRATOR, account.id()), isAdministrator,
                    actor);
        }
        if (account.isDisabled() && !isDisabled) {  // disabling keeps the origins, or it would hide a takeover
            TakeoverRecords.addEnabled(connection, account.id(),
                    Origins.record(connection, Origins.Target.of(OriginKind.ACCOUNT, account.id()), actor));
        }
        String displayName = Account.label(this.displayName.orElse(account.displayName()));
        if (isAdministrator != account.isAdministrator() || isDisabled != account.isDisabled()
                || !displayName.equals(account.displayName())) {
            Audit.recordSuccess(connection, actor, "change-account",
                    account.name() + " administrator=" + isAdministrator + " disabled=" + isDisabled);
            Sql.run(connection, UPDATE, displayName, isAdministrator, isDisabled, account.id());
        } else {
            actor.requireAccess(connection);  // the request may have waited behind the actor's lock-out
        }
        if (this.isDisabled.isPresent()) {
            Sql.run(connection, OVERRULE_PROVIDER, account.id());
        }
        endLostAccess(connection, account, account.isAdministrator() && !isAdministrator, isDisabled, actor);
    }

    private static void endLostAccess(Connection connection, Account account, boolean isDemoted, boolean isDisabled,
            Audit.Actor actor) throws SQLException {
        if (isDisabled || isDemoted) {
            LostRights.suspend(connection, account.id(), actor);
        }
        if (isDemoted) {
            Appointees.showRolesOf(connection, account.id());
        }
        if (isDisabled) {
            Sessions.signOutAll(connection, account.id(), Optional.empty());
            Shares.deleteAnonymous(connection, account.id());
            Revocation.endUploads(connection, account.id());
        }
    }
}
