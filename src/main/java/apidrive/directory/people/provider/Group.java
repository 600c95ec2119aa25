package apidrive.directory.people.provider;

import java.util.Collection;
import java.util.List;

/**
 * A group of a provider.
 *
 * @param id outlasts a rename, and no later group gets it. It equals the name if no id is known: OpenID Connect sends
 *           one text for a group, and administrators enter names
 */
public record Group(String id, String name) {
    /** Returns a group without an id. */
    public static Group named(String name) {
        return new Group(name, name);
    }

    /** Returns the names of groups in alphabetical order. */
    public static List<String> names(Collection<Group> groups) {
        return groups.stream().map(Group::name).sorted().toList();
    }

    /** Whether both are the same group: by id if both have one, and otherwise by name. */
    public boolean matches(Group other) {
        return id.equals(other.id) || !(hasId() && other.hasId()) && name.equals(other.name);
    }

    /** Whether one of the groups {@link #matches} this one. */
    public boolean isIn(Collection<Group> groups) {
        return groups.stream().anyMatch(this::matches);
    }

    /** Returns the one group of a list that matches this one; this one if there are none or several. */
    Group asIn(Collection<Group> groups) {
        List<Group> found = groups.stream().filter(this::matches).toList();
        return found.size() == 1 ? found.get(0) : this;
    }

    private boolean hasId() {
        return !id.equals(name);
    }
}
