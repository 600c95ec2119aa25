package apidrive.directory.people.ldap;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.naming.ldap.LdapName;

import apidrive.common.text.LowerCase;
import apidrive.directory.people.ldap.LdapConnection.Budget;
import apidrive.directory.people.ldap.LdapConnection.Query;
import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.Person;

/** The people and groups of an LDAP server, as the bind DN sees them. Methods throw {@link LdapFailure}. */
final class LdapServer implements AutoCloseable {
    /** For each answer. A directory in the same company needs milliseconds. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);
    /** The entry or the groups of a person with 1,000 groups have about 200 kB. */
    private static final Budget ONE_PERSON = new Budget(Duration.ofSeconds(20), 1 << 20);
    private static final Budget WHOLE_LIST = new Budget(Duration.ofMinutes(5), Long.MAX_VALUE);
    private static final int MAX_NAME = 256;  // characters of the name of a person or group
    private static final int MAX_NAMESAKES = 10;  // this and the next limit the memory that a server can occupy
    private static final int MAX_GROUPS = 50_000;
    private static final int MAX_DEPTH = 20;  // levels of groups in groups; each takes a search
    private static final List<String> NO_ATTRIBUTES = List.of("1.1");  // RFC 4511 §4.5.1.8

    private final LdapSettings settings;
    private final LdapConnection connection;

    /** Connects, and binds as the bind DN. */
    LdapServer(LdapSettings settings, String bindPassword) {
        this.settings = settings;
        try {
            this.connection = LdapConnection.open(settings.address, TIMEOUT, settings.bindDn, bindPassword);
        } catch (LdapConnection.Refused e) {
            throw new LdapFailure("The server refuses the bind DN or its password: " + e.getMessage(), e);
        }
    }

    boolean hasEntry(LdapName dn) {
        return connection.exists(new Query(dn, "(objectClass=*)", NO_ATTRIBUTES, 1));
    }

    /**
     * Returns the people with this name or e-mail address, ignoring case. A server also matches other spellings, such
     * as those with more spaces. They find no one here, because each would get guesses of its own from the throttle.
     */
    List<LdapPerson> findByName(String typed) {
        if (typed.isBlank() || typed.length() > MAX_NAME) {
            return List.of();
        }
        String name = LowerCase.of(typed);
        List<String> attributes = Stream.concat(Stream.of(settings.nameAttribute),
                name.contains("@") ? settings.dialect.addressAttributes.stream() : Stream.empty()).toList();
        return find(Filters.anyOf(attributes.stream().map(attribute -> Filters.equal(attribute, name)).toList()))
                .stream().filter(person -> attributes.stream().map(person.entry()::texts).flatMap(List::stream)
                        .anyMatch(value -> LowerCase.of(value).equals(name))).toList();
    }

    Optional<LdapPerson> findBySubject(String subject) {
        return find(settings.dialect.hasSubject(subject)).stream().filter(person -> person.subject().equals(subject))
                .findFirst();
    }

    /** Passes on every entry that matches the filter for people. Returns false if the server has cut the list. */
    boolean listEntries(Consumer<LdapEntry> receiver) {
        return connection.search(people(settings.peopleFilter, Integer.MAX_VALUE), WHOLE_LIST, receiver);
    }

    /** Returns empty if the entry has no name or no id. */
    Optional<LdapPerson> person(LdapEntry entry) {
        return settings.dialect.subject(entry).flatMap(subject -> entry.text(settings.nameAttribute)
                .map(name -> new LdapPerson(subject, name, entry)));
    }

    /** Passes on every group. Returns false if the server has cut the list. */
    boolean listGroups(Consumer<Group> receiver) {
        return searchGroups(settings.groupFilter, List.of(), WHOLE_LIST, entry -> group(entry).ifPresent(receiver));
    }

    /** Returns the groups of a person, and those that contain them. Groups may contain each other. */
    Set<Group> groupsOf(LdapPerson person) {
        Set<Group> groups = new HashSet<>();
        Optional<String> filter = Optional.of(settings.dialect.hasMember(person.entry()));
        for (int depth = 0; filter.isPresent() && depth < MAX_DEPTH && groups.size() <= Person.MAX_GROUPS; depth++) {
            List<LdapEntry> added = new ArrayList<>();
            if (!searchGroups(Filters.both(settings.groupFilter, filter.get()), settings.dialect.nestingAttributes(),
                    ONE_PERSON, entry -> group(entry).filter(groups::add).ifPresent(_ -> added.add(entry)))) {
                throw new LdapFailure("The server lists only some of the groups of " + person.name() + ".");
            }
            filter = settings.dialect.hasSubgroup(added);
        }
        return groups;
    }

    /** Binds as the person, on a connection of its own. Returns the server's reason if it refuses. */
    Optional<String> refusal(LdapPerson person, String password) {
        try {
            LdapConnection.open(settings.address, TIMEOUT, person.entry().dn(), password).close();
            return Optional.empty();
        } catch (LdapConnection.Refused e) {
            return Optional.of(e.getMessage());
        }
    }

    private boolean searchGroups(String filter, List<String> more, Budget budget, Consumer<LdapEntry> receiver) {
        List<String> attributes = new ArrayList<>(more);
        attributes.addAll(List.of(settings.dialect.idAttribute, settings.dialect.groupNameAttribute));
        return connection.search(new Query(settings.groupBase, filter, attributes, MAX_GROUPS), budget, receiver);
    }

    /** A group whose id the server hides is known by its name. */
    private Optional<Group> group(LdapEntry entry) {
        return entry.text(settings.dialect.groupNameAttribute).filter(name -> name.length() <= MAX_NAME)
                .map(name -> new Group(settings.dialect.subject(entry).filter(id -> id.length() <= MAX_NAME)
                        .orElse(name), name));
    }

    private List<LdapPerson> find(String filter) {
        List<LdapPerson> found = new ArrayList<>();
        if (!connection.search(people(Filters.both(settings.peopleFilter, filter), MAX_NAMESAKES), ONE_PERSON,
                entry -> person(entry).ifPresent(found::add))) {
            throw new LdapFailure("The search for one person exceeded a limit of the server.");
        }
        return found;
    }

    private Query people(String filter, int limit) {
        Dialect dialect = settings.dialect;
        return new Query(settings.base, filter, Stream.of(List.of(dialect.idAttribute, settings.nameAttribute),
                dialect.addressAttributes, LdapPerson.ATTRIBUTES).flatMap(List::stream).distinct().toList(), limit);
    }

    @Override
    public void close() {
        connection.close();
    }
}
