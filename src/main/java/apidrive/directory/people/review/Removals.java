package apidrive.directory.people.review;

import static apidrive.common.problem.Problem.FORBIDDEN;
import static apidrive.common.problem.Problem.MALFORMED;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Account;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.origin.OriginKind;
import apidrive.directory.base.right.Caller;
import apidrive.directory.features.share.Shares;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.features.store.Stores;
import apidrive.directory.features.webhook.Webhooks;
import apidrive.directory.files.change.Directory;
import apidrive.directory.people.account.AccountKeys;
import apidrive.directory.people.account.AccountLock;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.factor.SecondFactors;
import apidrive.directory.people.join.JoinTokens;
import apidrive.directory.people.provider.ProviderKind;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.protocols.s3.BucketLocks;
import apidrive.directory.protocols.s3.Lifecycles;

/** Removes a grant of any kind by its ordinary operation. No file is deleted. Thread-safe. */
public record Removals(Directory directory, Database database, Shares shares, Stores stores, Providers providers,
        SecondFactors factors) {
    /** Their ordinary operations need an administrator, or else the owner's password or code. */
    private static final Set<OriginKind> BY_ADMINISTRATORS = Set.of(OriginKind.ACCOUNT, OriginKind.ADMINISTRATOR,
            OriginKind.EMAIL, OriginKind.SECOND_FACTOR, OriginKind.PROVIDER, OriginKind.JOIN_TOKEN);

    /** Removes a grant that is in a review of the caller. Throws FORBIDDEN, and what the operation throws. */
    void remove(ReviewItem item, Caller caller) {
        if (BY_ADMINISTRATORS.contains(item.kind()) && !caller.isAdministrator()) {
            throw FORBIDDEN.because("change this under 'Account and password', or ask an administrator");
        }
        Audit.Actor actor = caller.actor();
        if (item.kind() == OriginKind.PROVIDER || item.kind() == OriginKind.SECOND_FACTOR) {
            new RecentSignIn(database).require(actor);  // both change how people sign in
        }
        Accounts accounts = new Accounts(database);
        String name = item.name().orElse("");
        String space = item.space().orElse("");
        switch (item.kind()) {
            case SHARE -> shares.delete(item.target(), caller);
            case CREDENTIAL -> new Credentials(database)
                    .revoke(item.details().text("Account").map(accounts::get).map(Account::id), item.target(), actor);
            case ACCOUNT -> new AccountLock(database).apply(name, actor);
            case ADMINISTRATOR -> database.run(connection -> demote(connection, name, actor));
            case MEMBER -> new Members(database).remove(space, name, actor);
            case EMAIL -> accounts.setEmail(name, Optional.empty(), actor);
            case SECOND_FACTOR -> factors.removeLost(name, actor);
            case ENCRYPTION_KEY -> new AccountKeys(database).delete(item.target(), actor);
            case PROVIDER -> providers.turnOff(ProviderKind.parse(item.details().text("Kind").orElseThrow()), actor);
            case STORE -> stores.remove(item.space(), item.target(), caller);
            case STORAGE_POLICY -> new StoragePolicies(database).set(space, StoragePolicy.DEFAULT, caller);
            case WEBHOOK -> new Webhooks(directory, database, stores::mayAdd).delete(space, item.target(), caller);
            case APPLICATION -> new Applications(database).delete(item.target(), name, actor);
            case LIFECYCLE -> new Lifecycles(directory, database).set(space, name, caller, List.of());
            case OBJECT_LOCK -> new BucketLocks(directory, database)
                    .set(space, name, caller, new BucketLocks.Configuration(Optional.empty()));
            case JOIN_TOKEN -> database.run(connection -> JoinTokens.revoke(connection, item.target(), actor));
        }
    }

    private static void demote(Connection connection, String name, Audit.Actor actor) throws SQLException {
        if (actor.account().equals(Optional.of(Accounts.get(connection, name).id()))) {
            throw MALFORMED.because("these are your own rights, which you need for this review");
        }
        Accounts.update(connection, name, AccountUpdate.ofAdministrator(false), actor);
    }
}
