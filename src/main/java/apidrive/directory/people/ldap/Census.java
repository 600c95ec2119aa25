package apidrive.directory.people.ldap;

import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import apidrive.directory.people.provider.Group;

/** Counts the people and groups of an LDAP server. Methods throw {@link LdapFailure}. */
final class Census {
    private static final String RAISE_LIMIT = "Raise the server's size limit for the bind DN, or narrow the filter.";

    private Census() {
    }

    /** The people that the filter finds. */
    static final class People {
        int enabled;
        int disabled;
        /** Entries without a name or an id. */
        int unusable;
        private final boolean isComplete;
        private final LdapSettings settings;

        People(LdapServer server, LdapSettings settings, Instant now) {
            this.settings = settings;
            this.isComplete = server.listEntries(entry -> count(server.person(entry), now));
        }

        private void count(Optional<LdapPerson> person, Instant now) {
            if (person.isEmpty()) {
                unusable++;
            } else if (person.get().isEnabled(now)) {
                enabled++;
            } else {
                disabled++;
            }
        }

        /** Returns why the list cannot show who has left. */
        Optional<String> doubt() {
            if (!isComplete) {
                return Optional.of("The server cuts the list of people after " + (enabled + disabled + unusable)
                        + " entries. " + RAISE_LIMIT);
            }
            if (enabled > 0) {
                return Optional.empty();
            }
            return Optional.of("The server lists no people: " + (unusable > 0
                    ? "the entries have no %s or no %s. Check the kind of server, and the rights of the bind DN."
                            .formatted(settings.nameAttribute, settings.dialect.idAttribute)
                    : "no enabled account below %s matches %s.".formatted(settings.base, settings.peopleFilter)));
        }
    }

    /** The groups that the filter finds. */
    static final class Groups {
        final Set<Group> all = new HashSet<>();
        final Set<String> names = new HashSet<>();
        /** Names that several groups have. */
        final Set<String> ambiguous = new TreeSet<>();
        private final boolean isComplete;
        private final LdapSettings settings;

        Groups(LdapServer server, LdapSettings settings) {
            this.settings = settings;
            this.isComplete = server.listGroups(group -> {
                if (all.add(group) && !names.add(group.name())) {
                    ambiguous.add(group.name());
                }
            });
        }

        /** Returns a sentence if the list is empty or cut. */
        Optional<String> doubt() {
            if (!isComplete) {
                return Optional.of("The server cuts the list of groups after " + names.size() + ". " + RAISE_LIMIT);
            }
            return Optional.of("The server lists no group: nothing below %s matches %s."
                    .formatted(settings.groupBase, settings.groupFilter)).filter(_ -> names.isEmpty());
        }

        /** Returns a sentence if it is certain that the server has no such group. */
        Optional<String> lack(Group group) {
            Optional<String> hint = names.contains(group.name())
                    ? Optional.of(" A new group has that name. To use it, save the settings again.")
                    : names.stream().filter(group.name()::equalsIgnoreCase).findAny()
                            .map(name -> " Write '" + name + "'.");
            return Optional.of("The server lists no group '" + group.name() + "'." + hint.orElse(""))
                    .filter(_ -> isComplete && !group.isIn(all));
        }
    }
}
