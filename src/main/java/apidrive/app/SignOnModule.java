package apidrive.app;

import java.util.List;

import apidrive.api.signon.OidcAdminResource;
import apidrive.api.signon.OidcFlow;
import apidrive.api.signon.ProgramSignInResource;
import apidrive.api.signon.ProviderAdminResource;
import apidrive.api.signon.SignOnResource;
import apidrive.common.job.JobRunner;
import apidrive.common.sql.Database;
import apidrive.directory.base.connection.JobLock;
import apidrive.directory.base.identity.AccountLanguages;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderGroups;
import apidrive.directory.people.provider.ProviderLinks;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.people.provider.SignInRules;
import apidrive.directory.people.signin.ProgramSignIns;
import apidrive.http.auth.Authenticator;
import apidrive.http.oidc.OidcHttp;
import apidrive.http.oidc.PauseJob;

/** The part of a node that signs people in with OpenID Connect, and administers the identity providers. */
final class SignOnModule implements AutoCloseable {
    private final NodeContext context;
    private final MasterKey masterKey;
    private final OidcHttp http = new OidcHttp();

    SignOnModule(NodeContext context) {
        this.context = context;
        this.masterKey = context.directory().masterKey();
    }

    List<Object> resources(Authenticator authenticator) {
        Database database = context.directoryDatabase();
        Providers providers = new Providers(database, masterKey);
        SignInRules rules = new SignInRules(database);
        ProviderLinks links = new ProviderLinks(database);
        OidcFlow flow = new OidcFlow(authenticator, providers, http, masterKey.signer("sign-on", context.clock()));
        return List.of(new SignOnResource(flow, new ProviderAccounts(database), rules, new AccountLanguages(database)),
                new ProgramSignInResource(authenticator,
                        new ProgramSignIns(database, masterKey.signer("program requests", context.clock()))),
                new OidcAdminResource(flow, links),
                new ProviderAdminResource(providers, rules, links, new ProviderGroups(database)));
    }

    /** Starts the job of a full node. */
    void start(JobRunner jobs) {
        JobLock lock = context.jobLock();
        jobs.start(lock.guard(
                new PauseJob(new Providers(lock.database(), masterKey), new SignInRules(lock.database()), http)));
    }

    @Override
    public void close() {
        http.close();
    }
}
