package apidrive.directory.people.ldap;

import static apidrive.directory.people.provider.ProviderKind.LDAP;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.directory.people.provider.Leavers;
import apidrive.directory.people.provider.Link;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderLinks;

/**
 * One run through the linked accounts, in steps. It first updates the people that the server still has. It disables
 * the others at the end, and only if nothing suggests that the server or the settings are wrong. Methods throw
 * {@link LdapFailure}.
 */
final class Comparison {
    private static final int BATCH = 50;  // accounts in a step
    private static final int FEW = 3;  // so many people may always leave at once

    final LdapProvider provider;
    private final ProviderAccounts accounts;
    private final Leavers leavers;
    private final Iterator<Link> links;
    private final Set<String> disabled;
    private final int people;
    private final int groups;
    /** The subjects of the enabled accounts that have lost their person, by the name of the account. */
    private final TreeMap<String, String> gone = new TreeMap<>();
    private int stayers;
    private Optional<String> problem;

    Comparison(Database database, LdapProvider provider, Instant now) {
        this.provider = provider;
        this.accounts = new ProviderAccounts(database);
        this.leavers = new Leavers(database, provider.stored());
        this.disabled = leavers.disabledAccounts();
        this.links = new ProviderLinks(database).all(LDAP).iterator();
        try (LdapServer server = provider.connect()) {
            Census.People census = new Census.People(server, provider.settings(), now);
            Census.Groups listed = new Census.Groups(server, provider.settings());
            this.people = census.enabled;
            this.groups = listed.names.size();
            this.problem = census.doubt().or(() -> provider.stored().groups().required().flatMap(listed::lack));
        }
    }

    /** Handles one batch. Returns the result after the last one. */
    Optional<LdapRun> step(Instant now) {
        if (links.hasNext()) {
            follow(now);
            if (!links.hasNext() && gone.size() > Math.max(FEW, stayers)) {
                problem = problem.or(() -> Optional.of("More than half of the people seem to have left: "
                        + LdapCheck.list(gone.keySet()) + ". If that is right, disable them under People."));
            }
            return Optional.empty();
        }
        for (int count = 0; problem.isEmpty() && !gone.isEmpty(); count++) {
            if (count == BATCH) {
                return Optional.empty();
            }
            leavers.disable(gone.pollFirstEntry().getValue());
        }
        return Optional.of(new LdapRun(now, people, groups, problem));
    }

    private void follow(Instant now) {
        List<Link> batch = new ArrayList<>();
        while (batch.size() < BATCH && links.hasNext()) {
            batch.add(links.next());
        }
        List<Person> present = new ArrayList<>();
        try (LdapServer server = provider.connect()) {  // closed before any statement can wait for a lock
            for (Link link : batch) {
                Optional<Person> person = find(server, link, now);
                person.ifPresent(present::add);
                link.account().filter(name -> !disabled.contains(name)).ifPresent(name -> count(name, link, person));
            }
        }
        for (Person person : present) {
            leavers.enable(person.subject());
            accounts.update(provider.stored(), person);
        }
    }

    private void count(String account, Link link, Optional<Person> person) {
        if (person.isPresent()) {
            stayers++;
        } else {
            gone.put(account, link.person().subject());
        }
    }

    /** Asks for each person anew, because a list in pages can miss an entry that moves meanwhile. */
    private Optional<Person> find(LdapServer server, Link link, Instant now) {
        Optional<LdapPerson> found = link.account().flatMap(any -> server.findBySubject(link.person().subject()))
                .filter(person -> person.isEnabled(now));
        try {
            return found.map(person -> provider.describe(server, person, link.person().groups()))
                    .filter(person -> provider.stored().groups().admits(person.groups()));
        } catch (ProblemException tooManyGroups) {
            return Optional.of(link.person());  // one such person must not stop the run for all
        }
    }
}
