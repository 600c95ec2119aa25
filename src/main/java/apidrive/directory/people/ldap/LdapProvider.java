package apidrive.directory.people.ldap;

import java.util.HashSet;
import java.util.Set;

import apidrive.directory.people.provider.Group;
import apidrive.directory.people.provider.Person;
import apidrive.directory.people.provider.Provider;

/** A stored provider with its parsed settings. Methods throw {@link LdapFailure}. */
record LdapProvider(Provider stored, LdapSettings settings) {
    LdapProvider(Provider stored) {
        this(stored, new LdapSettings(stored.settings()));
    }

    LdapServer connect() {
        return new LdapServer(settings, stored.secret().orElseThrow(() ->
                new LdapFailure("The master key cannot decrypt the bind password. Enter it again.")));
    }

    /**
     * Returns what the server says of a person. If it shows no group at all, the person keeps the {@code earlier}
     * ones: the bind DN has probably lost a right, and members who are removed lose their roles for good.
     */
    Person describe(LdapServer server, LdapPerson person, Set<Group> earlier) {
        Set<Group> groups = server.groupsOf(person);
        return new Person(stored.issuer(), person.subject(), person.name(), person.displayName(), person.email(),
                groups.isEmpty() && !earlier.isEmpty() && !hasGroups(server) ? earlier : groups);
    }

    /** Whether both have the same settings and rules. */
    boolean isLike(LdapProvider other) {
        return stored.settings().members().equals(other.stored.settings().members())
                && stored.groups().equals(other.stored.groups());
    }

    private static boolean hasGroups(LdapServer server) {
        Set<Group> groups = new HashSet<>();
        server.listGroups(groups::add);
        return !groups.isEmpty();
    }
}
