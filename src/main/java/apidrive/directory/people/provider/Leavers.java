package apidrive.directory.people.provider;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.origin.Origins;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;

/**
 * Disables the accounts of people who have left a provider, and enables them when they are back. An account that an
 * administrator has disabled stays so. Changes throw FORBIDDEN if the provider is turned off. Thread-safe.
 */
public record Leavers(Database database, Provider provider) {
    private static final Audit.Actor ACTOR = new Audit.Actor(Follower.ACTOR, null);
    private static final String LINKED = """
            SELECT account.name FROM directory.provider_link JOIN directory.account USING (account)
             WHERE kind = ? AND issuer = ?
            """;
    private static final String DISABLED = LINKED + "AND is_disabled";
    private static final String HAS_LEFT = LINKED + "AND subject = ? AND is_disabled_by_provider";
    private static final String MARK = "UPDATE directory.account SET is_disabled_by_provider = true WHERE name = ?";

    /** Returns the names of the linked accounts that are disabled, for whatever reason. */
    public Set<String> disabledAccounts() {
        return Set.copyOf(database.rows(DISABLED, row -> row.getString(1), provider.kind().text(), provider.issuer()));
    }

    /** Disables the account of a person, if there is one. It keeps its files, groups and credentials. */
    public void disable(String subject) {
        database.run(connection -> {
            Optional<String> name = findAccount(connection, subject);
            boolean isEnabled = name.isPresent() && !Accounts.lock(connection, name.get()).isDisabled();
            ProviderRow.lockActive(connection, provider.kind(), provider.issuer());
            if (isEnabled && findAccount(connection, subject).equals(name)) {
                Accounts.update(connection, name.get(), AccountUpdate.ofDisabled(true), ACTOR);
                Sql.run(connection, MARK, name.get());
            }
        });
    }

    /** Enables the account of a person, if {@link #disable} was the last to decide. */
    public void enable(String subject) {
        database.autocommit(connection -> findLeft(connection, subject)).ifPresent(name -> database.run(connection -> {
            Origins.Target account = Origins.Target.of(OriginKind.ACCOUNT, Accounts.lock(connection, name).id());
            ProviderRow row = ProviderRow.lockActive(connection, provider.kind(), provider.issuer());
            if (findLeft(connection, subject).equals(Optional.of(name))) {
                Accounts.update(connection, name, AccountUpdate.ofDisabled(false), ACTOR);
                Origins.setProvider(connection, account, row.id());
            }
        }));
    }

    private Optional<String> findAccount(Connection connection, String subject) throws SQLException {
        return Link.find(connection, provider.kind(), subject).flatMap(Link::account);
    }

    private Optional<String> findLeft(Connection connection, String subject) throws SQLException {
        return Sql.first(connection, HAS_LEFT, row -> row.getString(1), provider.kind().text(), provider.issuer(),
                subject);
    }
}
