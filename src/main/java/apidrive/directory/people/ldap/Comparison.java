package apidrive.directory.people.ldap;

import static apidrive.directory.people.provider.ProviderKind.LDAP;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.Database;
import apidrive.directory.people.provider.Leavers;
import apidrive.directory.people.provider.Link;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.ProviderAccounts;
import apidrive.directory.people.provider.ProviderGroups;
import apidrive.directory.people.provider.ProviderLinks;

/**
 * One run through the linked accounts, in steps. It first updates the people who lose nothing, and collects the rest
 * in a {@link Removal}. If that is large, the run stops until an administrator confirms it. It disables people only if
 * nothing suggests that the server or the settings are wrong. Methods throw {@link LdapFailure}.
 */
final class Comparison {
    private static final int BATCH = 50;  // accounts in a step

    final LdapProvider provider;
    private final Database database;
    private final ProviderAccounts accounts;
    private final ProviderLinks links;
    private final Leavers leavers;
    private final Iterator<Link> unread;
    private final Set<String> disabled;
    private final int people;
    private final int groups;
    private final Optional<String> doubt;
    private final Removal removal = new Removal();
    private boolean isRemoving;

    Comparison(Database database, LdapProvider provider, Instant now) {
        this.database = database;
        this.provider = provider;
        this.accounts = new ProviderAccounts(database);
        this.links = new ProviderLinks(database);
        this.leavers = new Leavers(database, provider.stored());
        this.disabled = leavers.disabledAccounts();
        this.unread = links.all(LDAP).iterator();
        Census.People census;
        Census.Groups listed;
        try (LdapServer server = provider.connect()) {
            census = new Census.People(server, provider.settings(), now);
            listed = new Census.Groups(server, provider.settings());
        }
        this.people = census.enabled;
        this.groups = listed.all.size();
        this.doubt = census.doubt().or(() -> provider.stored().groups().required().flatMap(listed::lack));
        new ProviderGroups(database).follow(provider.stored(), listed.all, listed.doubt().isEmpty());
    }

    /** Handles one batch. Returns the result after the last one. */
    Optional<LdapRun> step(Instant now) {
        if (unread.hasNext()) {
            compare(now);
            return Optional.empty();
        }
        if (!isRemoving && removal.question().isPresent() && !LdapRun.isConfirmed(database, removal.id())) {
            return Optional.of(new LdapRun(now, people, groups, removal.question(), Optional.of(removal.id())));
        }
        isRemoving = true;
        if (!removal.lost.isEmpty()) {
            endMemberships(now);
            return Optional.empty();
        }
        for (int count = 0; !removal.gone.isEmpty(); count++) {
            if (count == BATCH) {
                return Optional.empty();
            }
            leavers.disable(removal.gone.pollFirstEntry().getKey());
        }
        return Optional.of(new LdapRun(now, people, groups, doubt, Optional.empty()));
    }

    private void compare(Instant now) {
        List<Link> batch = new ArrayList<>();
        while (batch.size() < BATCH && unread.hasNext()) {
            batch.add(unread.next());
        }
        find(batch, now).forEach((link, found) -> {
            if (!disabled.contains(link.account().orElseThrow())) {
                removal.countPerson(link, found.isEmpty() && doubt.isEmpty());
            }
            found.ifPresent(person -> removal.countMemberships(link, update(link, person, Set.of())));
        });
    }

    /** Asks for the people again, because the first answer may be minutes old. */
    private void endMemberships(Instant now) {
        List<String> subjects = removal.lost.keySet().stream().limit(BATCH).toList();
        find(subjects.stream().flatMap(subject -> links.find(LDAP, subject).stream()).toList(), now)
                .forEach((link, found) -> found
                        .ifPresent(person -> update(link, person, removal.lost.get(person.subject()))));
        subjects.forEach(removal.lost::remove);
    }

    /** Updates an account unless it would lose other groups than those that it {@code mayLose}; returns the lost. */
    private Set<UUID> update(Link link, Person person, Set<UUID> mayLose) {
        Set<UUID> lost = accounts.lostGroups(link, person);
        if (mayLose.containsAll(lost)) {
            leavers.enable(person.subject());
            accounts.update(provider.stored(), person);
        }
        return lost;
    }

    /** Skips the links without an account. Closes the connection before any statement can wait for a lock. */
    private Map<Link, Optional<Person>> find(List<Link> batch, Instant now) {
        Map<Link, Optional<Person>> found = new LinkedHashMap<>();
        try (LdapServer server = provider.connect()) {
            batch.stream().filter(link -> link.account().isPresent())
                    .forEach(link -> found.put(link, find(server, link, now)));
        }
        return found;
    }

    /** Asks for each person anew, because a list in pages can miss an entry that moves meanwhile. */
    private Optional<Person> find(LdapServer server, Link link, Instant now) {
        Optional<LdapPerson> found =
                server.findBySubject(link.person().subject()).filter(person -> person.isEnabled(now));
        try {
            return found.map(person -> provider.describe(server, person, link.person().groups()))
                    .filter(person -> provider.stored().groups().admits(person.groups()));
        } catch (ProblemException tooManyGroups) {
            return Optional.of(link.person());  // one such person must not stop the run for all
        }
    }
}
