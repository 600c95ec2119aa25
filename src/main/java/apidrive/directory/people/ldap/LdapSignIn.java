package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.PROVIDER_FAILED;
import static apidrive.directory.people.provider.ProviderKind.LDAP;

import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;

import apidrive.common.batch.Bulkhead;
import apidrive.common.sql.Database;
import apidrive.directory.base.identity.Account;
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
    public Optional<Account> verify(Optional<String> typed, Optional<Account> account, String password,
            String client) {
        return providers.findActive(LDAP).map(LdapProvider::new).flatMap(provider -> {
            Optional<String> linked = account.stream().flatMap(one -> links.of(one.id()).stream())
                    .filter(link -> link.kind() == LDAP).map(link -> link.person().subject()).findFirst();
            return bulkhead.run(() -> authenticate(provider, typed, linked, password))
                    .map(person -> new ProviderAccounts(database).admit(provider.stored(), person, client));
        });
    }

    private Optional<Person> authenticate(LdapProvider provider, Optional<String> typed, Optional<String> linked,
            String password) {
        try (LdapServer server = provider.connect()) {
            return typed.map(server::findByName).filter(found -> found.size() == 1).map(found -> found.get(0))
                    .or(() -> linked.flatMap(server::findBySubject))
                    .filter(person -> person.isEnabled(clock.instant()) && server.refusal(person, password).isEmpty())
                    .map(person -> provider.describe(server, person, links.find(LDAP, person.subject())
                            .map(known -> known.person().groups()).orElse(Set.of())));
        } catch (LdapFailure e) {
            LOG.warn("a sign-in failed at the LDAP server reason={}", e.getMessage());
            throw PROVIDER_FAILED.because("your password cannot be checked, because " + provider.stored().name()
                    + " does not work; try again later, or tell an administrator");
        }
    }
}
