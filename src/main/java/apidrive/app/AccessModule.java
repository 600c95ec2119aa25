package apidrive.app;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

import apidrive.api.accounts.AcceptedBucketResource;
import apidrive.api.accounts.AccountResource;
import apidrive.api.accounts.CredentialResource;
import apidrive.api.accounts.DeviceResource;
import apidrive.api.accounts.EncryptionResource;
import apidrive.api.accounts.GroupResource;
import apidrive.api.accounts.KnownBrowsers;
import apidrive.api.accounts.NewsResource;
import apidrive.api.accounts.RecentSignInResource;
import apidrive.api.accounts.ReviewResource;
import apidrive.api.accounts.SecondFactorResource;
import apidrive.api.accounts.ShareResource;
import apidrive.api.accounts.SignInResource;
import apidrive.api.accounts.UnfinishedUploadResource;
import apidrive.api.admin.drive.AccountAdminResource;
import apidrive.api.admin.drive.AccountClientResource;
import apidrive.api.admin.drive.AlertResource;
import apidrive.api.admin.drive.DepartureResource;
import apidrive.api.admin.drive.GivenKeyResource;
import apidrive.api.admin.drive.LdapResource;
import apidrive.api.admin.drive.MailResource;
import apidrive.api.admin.drive.SecondFactorAdminResource;
import apidrive.api.admin.drive.ShareAdminResource;
import apidrive.api.files.ActorResource;
import apidrive.api.files.FavouritesResource;
import apidrive.api.files.MountsResource;
import apidrive.api.files.RecentResource;
import apidrive.api.files.SearchResource;
import apidrive.api.s3.sts.TemporaryKeys;
import apidrive.chunk.BlockList;
import apidrive.common.config.NodeConfig;
import apidrive.common.config.ProtocolName;
import apidrive.common.config.S3Key;
import apidrive.common.mail.Mailer;
import apidrive.common.sql.Database;
import apidrive.directory.base.identity.RecentSignIn;
import apidrive.directory.base.secret.JwtSigner;
import apidrive.directory.base.secret.MasterKey;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.features.access.AcceptedBuckets;
import apidrive.directory.features.news.Alerts;
import apidrive.directory.features.news.Notifications;
import apidrive.directory.features.policy.DirectoryPolicy;
import apidrive.directory.features.policy.Policies;
import apidrive.directory.features.search.Search;
import apidrive.directory.features.share.LinkOwners;
import apidrive.directory.features.share.Links;
import apidrive.directory.features.share.OldLinks;
import apidrive.directory.features.share.Recipients;
import apidrive.directory.features.share.ShareUpdates;
import apidrive.directory.features.share.Shares;
import apidrive.directory.features.store.Stores;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.listing.Listing;
import apidrive.directory.files.log.RecentFiles;
import apidrive.directory.files.rewind.Actors;
import apidrive.directory.files.space.EncryptedSpaces;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.files.trash.RecentDeletions;
import apidrive.directory.people.account.AccountKeys;
import apidrive.directory.people.account.AccountLock;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.account.Departures;
import apidrive.directory.people.account.Members;
import apidrive.directory.people.credential.AccessKeys;
import apidrive.directory.people.credential.AccessTokens;
import apidrive.directory.people.credential.Applications;
import apidrive.directory.people.credential.Clients;
import apidrive.directory.people.credential.CredentialLimits;
import apidrive.directory.people.credential.Credentials;
import apidrive.directory.people.credential.Devices;
import apidrive.directory.people.credential.Grants;
import apidrive.directory.people.credential.ImportedPasswords;
import apidrive.directory.people.credential.Sessions;
import apidrive.directory.people.factor.SecondFactors;
import apidrive.directory.people.ldap.LdapSetup;
import apidrive.directory.people.ldap.LdapSignIn;
import apidrive.directory.people.mail.LinkMail;
import apidrive.directory.people.mail.MailServers;
import apidrive.directory.people.mail.MailStatus;
import apidrive.directory.people.mail.PasswordMail;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.people.review.Removals;
import apidrive.directory.people.review.Reviews;
import apidrive.directory.people.signin.LoginThrottle;
import apidrive.directory.people.signin.Passwords;
import apidrive.directory.protocols.multipart.Multiparts;
import apidrive.directory.protocols.sync.Favourites;
import apidrive.http.auth.Authenticator;
import apidrive.http.auth.IdentitySource;
import apidrive.http.auth.NodeSessions;
import apidrive.http.limit.ClientAddresses;
import apidrive.http.route.Protocol;
import apidrive.legacy.cloudstrype.CloudstrypeProtocol;
import apidrive.legacy.cloudstrype.Route;
import apidrive.legacy.cloudstrype.auth.AccountMail;
import apidrive.legacy.cloudstrype.auth.AuthParts;
import apidrive.legacy.cloudstrype.auth.AuthRoutes;
import apidrive.legacy.cloudstrype.oauth.ApplicationRoutes;
import apidrive.legacy.cloudstrype.oauth.ApplicationTokens;
import apidrive.legacy.cloudstrype.oauth.ClientRoutes;
import apidrive.legacy.cloudstrype.oauth.ConsentRoutes;

/** The part of a node that authenticates clients. */
final class AccessModule implements AutoCloseable {
    private static final Pattern CLOUDSTRYPE_PATHS =
            Pattern.compile("/api/auth/|/api/rest-auth/|/oauth2/|/api/v1/me/?(\\.\\w+)?\\z");

    private final PolicyModule policy;
    private final Spaces spaces;
    private final NodeConfig config;
    private final InstantSource clock;
    private final MasterKey masterKey;
    private final JwtSigner jwts;
    private final Authenticator authenticator;
    private final PasswordThrottle guesses;
    private final Grants grants;
    private final Search search;
    private final LdapSignIn ldap;
    private final MailServers mailServers;
    private final Mailer mailer;

    AccessModule(NodeContext context, ClientAddresses addresses, PolicyModule policy, BlockList blocks) {
        this.policy = policy;
        this.spaces = context.spaces();
        Database directory = context.directoryDatabase();
        this.config = context.config();
        this.clock = context.clock();
        this.masterKey = context.directory().masterKey();
        this.jwts = masterKey.signer("access tokens", clock);
        this.grants = new Grants(directory, masterKey.signer("application tokens", clock));
        this.guesses = new PasswordThrottle(directory, clock);
        this.ldap = new LdapSignIn(directory, new Providers(directory, masterKey), clock);
        this.search = new Search(directory, policies(), blocks::isBlocked);
        this.mailServers = new MailServers(directory, masterKey, config.access().smtp());
        // Pages ask whether the drive sends e-mail, also while the directory is down.
        this.mailer = new Mailer(() -> context.directory().connection().isUp() ? mailServers.current()
                : mailServers.ofSettings(), new MailStatus(directory), policies().brand()::current,
                config.publicUrl());
        IdentitySource identities = IdentitySource.of(directory, jwts, importedPasswords(directory))
                .or(new ApplicationTokens(grants));
        this.authenticator = new Authenticator(identities, policies(), addresses, context.directory().connection(),
                new NodeSessions(context.database()));
    }

    Shares shares(Directory directory, Database database) {
        return new Shares(directory, database, masterKey);
    }

    Links links(Database database) {
        return new Links(database, guesses);
    }

    DirectoryPolicy storedPolicy() {
        return policy.stored();
    }

    AccessKeys accessKeys(Database database) {
        return new AccessKeys(database, masterKey);
    }

    TemporaryKeys temporaryKeys() {
        return new TemporaryKeys(new MasterKey(masterKey.keys("session tokens")), clock);
    }

    Devices devices(Database database) {
        return new Devices(database, masterKey.signer("device requests", clock));
    }

    ImportedPasswords importedPasswords(Database database) {
        return new ImportedPasswords(database, masterKey);
    }

    Stores stores(Database database) {
        return new Stores(database, masterKey, policies()::current);
    }

    /** Signs what a browser must remember while it is at a cloud provider. */
    JwtSigner providerSignInSigner() {
        return masterKey.signer("provider sign-in", clock);
    }

    Policies policies() {
        return policy.policies();
    }

    Mailer mailer() {
        return mailer;
    }

    Search search() {
        return search;
    }

    Authenticator authenticator() {
        return authenticator;
    }

    private Passwords passwords(Database database) {
        return new Passwords(database, clock, ldap, secondFactors(database), guesses);
    }

    private SecondFactors secondFactors(Database database) {
        return new SecondFactors(database, masterKey, clock);
    }

    private PasswordMail passwordMail(Database database) {
        return new PasswordMail(mailer, new Accounts(database), passwords(database),
                new LoginThrottle(database, clock), config.publicUrl());
    }

    /** The resources for accounts, shares and search. {@code database} is the directory's database. */
    List<Object> resources(Database database, Directory directory) {
        Accounts accounts = new Accounts(database);
        Passwords passwords = passwords(database);
        Sessions sessions = new Sessions(database);
        Credentials credentials = new Credentials(database);
        Shares shares = shares(directory, database);
        Reviews reviews = new Reviews(database, new Removals(directory, database, shares, stores(database),
                new Providers(database, masterKey), secondFactors(database)));
        return List.of(
                new SignInResource(authenticator, accounts, passwords, sessions, credentials,
                        new AccessTokens(jwts, sessions), passwordMail(database),
                        new KnownBrowsers(authenticator, masterKey.keys("known browsers"))),
                new SecondFactorResource(authenticator, sessions, passwords, secondFactors(database),
                        config.publicUrl()),
                new SecondFactorAdminResource(database, secondFactors(database)),
                new MailResource(passwordMail(database), mailServers, new MailStatus(database)),
                new ShareAdminResource(shares, new OldLinks(database)),
                new AccountResource(authenticator, accounts, passwords, sessions, spaces, config.protocols()),
                new CredentialResource(authenticator, credentials, accessKeys(database),
                        new CredentialLimits(database), clock),
                new GroupResource(authenticator, new Members(database)),
                new DepartureResource(new Departures(database)),
                new DeviceResource(authenticator, devices(database), new Clients(database)),
                new AccountClientResource(new Clients(database)),
                new GivenKeyResource(accounts, accessKeys(database), new CredentialLimits(database),
                        config.protocols().s3Key().map(S3Key::id)),
                new RecentSignInResource(authenticator, passwords, new RecentSignIn(database)),
                new ReviewResource(authenticator, reviews, shares),
                new UnfinishedUploadResource(authenticator, new Multiparts(directory, database), spaces),
                new EncryptionResource(authenticator, new AccountKeys(database), new EncryptedSpaces(database)),
                new ShareResource(authenticator, shares, new ShareUpdates(directory, database),
                        new LinkOwners(database), new Recipients(database), policies(),
                        new LinkMail(database, shares, mailer, new LoginThrottle(database, clock), config.publicUrl()),
                        config.publicUrl(), clock),
                new NewsResource(authenticator, new Notifications(database), new Alerts(database), accounts, mailer),
                new AlertResource(new Alerts(database)),
                new SearchResource(authenticator, search, new Recipients(database)),
                new ActorResource(authenticator, new Actors(database, clock)),
                new RecentResource(authenticator, new RecentFiles(database), new RecentDeletions(directory, database)),
                new AcceptedBucketResource(authenticator, new AcceptedBuckets(database)),
                new FavouritesResource(authenticator, new Favourites(database)),
                new MountsResource(authenticator, database),
                policy.resource(),
                new LdapResource(new LdapSetup(database, new Providers(database, masterKey), guesses, clock)),
                new AccountAdminResource(accounts, new AccountLock(database), new Members(database), passwords, spaces,
                        policy.stored(), passwordMail(database)));
    }

    /** Cloudstrype's routes for accounts and applications. {@code database} is the directory's database. */
    Protocol cloudstrype(Database database) {
        Accounts accounts = new Accounts(database);
        Passwords passwords = passwords(database);
        Sessions sessions = new Sessions(database);
        Credentials credentials = new Credentials(database);
        Applications applications = new Applications(database);
        AccountMail mail = new AccountMail(passwordMail(database));
        AuthParts auth = new AuthParts(authenticator, accounts, passwords, sessions, credentials,
                new AccessTokens(jwts, sessions), new Listing(database), mail, new Members(database));
        List<Route> routes = new ArrayList<>(new AuthRoutes(auth).routes());
        routes.addAll(new ApplicationRoutes(applications, credentials).routes());
        routes.addAll(new ConsentRoutes(applications, grants).routes());
        routes.addAll(new ClientRoutes(applications, grants, credentials, authenticator).routes());
        return new CloudstrypeProtocol(ProtocolName.CLOUDSTRYPE_AUTH, CLOUDSTRYPE_PATHS, routes, authenticator);
    }

    @Override
    public void close() {
        mailer.close();
    }
}
