package apidrive.directory.people.ldap;

import static apidrive.common.problem.Problem.MALFORMED;
import static apidrive.common.problem.Problem.NOT_FOUND;
import static apidrive.common.problem.Problem.PROVIDER_FAILED;
import static apidrive.directory.people.provider.ProviderKind.LDAP;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.common.batch.Bulkhead;
import apidrive.common.gate.Admission;
import apidrive.common.sql.Database;
import apidrive.common.text.LowerCase;
import apidrive.common.wire.Document;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.base.secret.PasswordThrottle;
import apidrive.directory.base.secret.Secret;
import apidrive.directory.people.provider.CheckStep;
import apidrive.directory.people.provider.GroupRules;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.Provider;
import apidrive.directory.people.provider.ProviderLinks;
import apidrive.directory.people.provider.Providers;

/** Lets administrators test and store the settings for LDAP. Methods throw MALFORMED and BUSY. Thread-safe. */
public final class LdapSetup {
    /** The members of settings in the API. */
    public static final List<String> MEMBERS = Stream.concat(LdapSettings.MEMBERS.stream(), Stream.of("BindPassword",
            GroupRules.REQUIRED, GroupRules.ADMINISTRATORS, GroupRules.CREATES_GROUPS, GroupRules.PREFIX)).toList();
    private static final int MAX_NAMES = 200;  // in one look-up

    private final Bulkhead bulkhead = new Bulkhead(1, 1, "another test is running", Duration.ofSeconds(5));
    private final Database database;
    private final Providers providers;
    private final PasswordThrottle throttle;
    private final InstantSource clock;

    public LdapSetup(Database database, Providers providers, PasswordThrottle throttle, InstantSource clock) {
        this.database = database;
        this.providers = providers;
        this.throttle = throttle;
        this.clock = clock;
    }

    /** Returns the {@code Settings} without the bind password, the {@code Defaults}, and the job's {@code LastRun}. */
    public Document describe() {
        Document defaults = new Document();
        Stream.of(Dialect.values()).forEach(dialect -> defaults.with(dialect.text(), new Document()
                .with("PeopleFilter", dialect.peopleFilter).with("NameAttribute", dialect.nameAttribute)
                .with("GroupFilter", dialect.groupFilter)));
        return new Document().with("Settings", providers.find(LDAP).map(LdapProvider::new)
                        .map(found -> found.stored().groups().addTo(found.settings().toDocument())).orElse(null))
                .with("Defaults", defaults)
                .with("LastRun", LdapRun.find(database).map(LdapRun::toDocument).orElse(null));
    }

    /** Tests settings without storing them; with a name also that person. Throws LOCKED_OUT. */
    public List<CheckStep> test(Document body, Optional<String> name, Optional<String> password, Audit.Actor actor) {
        LdapProvider provider = parse(body);
        database.run(connection -> Audit.recordSuccess(connection, actor, "test-provider", LDAP.text() + " "
                + provider.settings().address.host() + " " + provider.settings().bindDn + " " + name.orElse("")));
        return check(provider, name, password, actor).steps();
    }

    /** Stores settings if they pass the test, because wrong ones could lock everybody out. Throws LOCKED_OUT. */
    public void save(Document body, Audit.Actor actor) {
        LdapProvider provider = parse(body);
        LdapCheck.Result result = check(provider, Optional.empty(), Optional.empty(), actor);
        List<CheckStep> steps = result.steps();
        if (!CheckStep.havePassed(steps)) {
            throw MALFORMED.because("the settings fail the test. " + steps.getLast().detail());
        }
        providers.save(provider.stored().following(result.groups()), actor);
    }

    /** Lets the next run of the job make the removal at which the last one has stopped. Throws NOT_FOUND. */
    public void confirm(String removal, Audit.Actor actor) {
        LdapRun.confirm(database, removal, actor);
    }

    /**
     * Lets up to 200 people wait for a link to an account. They cannot do that themselves if the account has their
     * name and a password. Returns the names that find no single person. Throws NOT_FOUND and PROVIDER_FAILED.
     */
    public List<String> lookUp(List<String> names, Audit.Actor actor) {
        if (names.size() > MAX_NAMES) {
            throw MALFORMED.because("look up at most " + MAX_NAMES + " names at a time");
        }
        LdapProvider provider = providers.findActive(LDAP).map(LdapProvider::new)
                .orElseThrow(() -> NOT_FOUND.because("LDAP is not set up, or is turned off"));
        database.run(connection -> Audit.recordSuccess(connection, actor, "look-up-people", String.join(" ", names)));
        List<String> unknown = new ArrayList<>();
        ProviderLinks links = new ProviderLinks(database);
        bulkhead.run(() -> find(provider, names, unknown)).stream()
                .filter(person -> links.find(LDAP, person.subject()).isEmpty())
                .forEach(person -> links.add(LDAP, person));
        return unknown;
    }

    private static List<Person> find(LdapProvider provider, List<String> names, List<String> unknown) {
        List<Person> people = new ArrayList<>();
        try (LdapServer server = provider.connect()) {
            for (String name : names) {
                List<LdapPerson> found = server.findByName(name);
                if (found.size() == 1) {
                    people.add(provider.describe(server, found.get(0), Set.of()));
                } else {
                    unknown.add(name);
                }
            }
            return people;
        } catch (LdapFailure e) {
            throw PROVIDER_FAILED.because(e.getMessage(), e);
        }
    }

    private LdapCheck.Result check(LdapProvider provider, Optional<String> name, Optional<String> password,
            Audit.Actor actor) {
        return bulkhead.run(() -> {
            try (LdapCheck check = new LdapCheck(provider, (who, attempt) -> throttled(who, attempt, actor),
                    clock.instant())) {
                return check.run(name, password);
            }
        });
    }

    private Optional<String> throttled(String name, Supplier<Optional<String>> attempt, Audit.Actor actor) {
        AtomicReference<Optional<String>> refusal = new AtomicReference<>();
        throttle.attempt("account " + LowerCase.of(name), Secret.random(), actor.client(), Admission.NONE, () -> {
            refusal.set(attempt.get());
            return Optional.of(name).filter(_ -> refusal.get().isEmpty());
        });
        return refusal.get();
    }

    /** Without a bind password, the stored one applies, but only where it has been sent before. */
    private LdapProvider parse(Document body) {
        LdapSettings settings = new LdapSettings(body);
        String password = body.text("BindPassword").filter(text -> !text.isEmpty())
                .or(() -> providers.find(LDAP).filter(old -> new LdapSettings(old.settings()).bindsLike(settings))
                        .flatMap(Provider::secret))
                .orElseThrow(() -> MALFORMED.because("enter the bind password; a stored one is used only with the "
                        + "same address, CA certificate and bind DN"));
        // The ids are random, so they need no address to be unique, and the server can move.
        String issuer = LDAP.text() + ":" + settings.dialect.idAttribute;
        return new LdapProvider(new Provider(LDAP, settings.dialect.title, issuer, settings.toDocument(),
                Optional.of(password), GroupRules.of(body)), settings);
    }
}
