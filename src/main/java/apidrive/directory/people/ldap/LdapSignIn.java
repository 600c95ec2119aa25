package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.PROVIDER_FAILED;
import static apidrive.directory.people.provider.ProviderKind.LDAP;

import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

import apidrive.common.batch.Bulkhead;
import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Account;
import apidrive.directory.people.account.Accounts;
import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.Link;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderLinks;
import apidrive.directory.people.provider.Providers;
import apidrive.directory.people.signin.PasswordSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies passwords at the LDAP server, if there is one. A node needs only one instance. Thread-safe. */
public final class LdapSignIn implements PasswordSource {
    private static final Logger LOG = LoggerFactory.getLogger(LdapSignIn.class);
    private static final int MAX_RUNNING = 4;

    private final Bulkhead bulkhead = new Bulkhead(MAX_RUNNING, "too many sign-ins are waiting for the LDAP server");
    private final Database database;
    private final Providers providers;
    private final ProviderLinks links;
    private final InstantSource clock;

    public LdapSignIn(Database database, Providers providers, InstantSource clock) {
        this.database = database;
        this.providers = providers;
        this.links = new ProviderLinks(database);
        this.clock = clock;
    }

    /** Throws PROVIDER_FAILED and BUSY; after a right password also what {@link ProviderAccounts#admit} does. */
    @Override
    public Optional<Account> verify(String name, String password, String client) {
        return providers.findActive(LDAP).map(LdapProvider::new).flatMap(provider -> {
            Optional<Link> link = new Accounts(database).findByName(name).flatMap(account ->
                    links.of(account.id()).stream().filter(one -> one.kind() == LDAP).findFirst());
            return bulkhead.run(() -> authenticate(provider, name, link, password))
                    .map(person -> new ProviderAccounts(database).admit(provider.stored(), person, client));
        });
    }

    /** The name of a linked account stands for its person, even if the server has given that name to another. */
    private Optional<Person> authenticate(LdapProvider provider, String name, Optional<Link> link, String password) {
        try (LdapServer server = provider.connect()) {
            List<LdapPerson> found = link
                    .map(known -> server.findBySubject(known.person().subject()).stream().toList())
                    .orElseGet(() -> server.findByName(name));
            if (found.size() != 1 || !found.get(0).isEnabled(clock.instant())
                    || server.refusal(found.get(0), password).isPresent()) {
                return Optional.empty();
            }
            Set<Group> earlier = link.or(() -> links.find(LDAP, found.get(0).subject()))
                    .map(known -> known.person().groups()).orElse(Set.of());
            return Optional.of(provider.describe(server, found.get(0), earlier));
        } catch (LdapFailure e) {
            LOG.warn("a sign-in failed at the LDAP server reason={}", e.getMessage());
            throw PROVIDER_FAILED.because("your password cannot be checked, because " + provider.stored().name()
                    + " does not work; try again later, or tell an administrator");
        }
    }
}
