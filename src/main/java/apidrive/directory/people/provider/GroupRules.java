package apidrive.directory.people.provider;

import static apidrive.common.problem.Problem.MALFORMED;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

import apidrive.common.wire.Document;

/**
 * What the groups of a provider mean for the drive. Names are compared exactly.
 *
 * @param required       only members of this group sign in
 * @param administrators members of this group are administrators
 * @param createsGroups  whether a sign-in creates a group of the drive for each new group of the person
 * @param prefix         only groups whose names begin with this text are created
 */
public record GroupRules(Optional<Group> required, Optional<Group> administrators, boolean createsGroups,
        String prefix) {
    public static final String REQUIRED = "RequiredGroup";
    public static final String ADMINISTRATORS = "AdministratorGroup";
    public static final String CREATES_GROUPS = "CreatesGroups";
    public static final String PREFIX = "GroupPrefix";

    /** Reads the members that {@link #addTo} writes. Groups are created unless it says otherwise. Throws MALFORMED. */
    public static GroupRules of(Document body) {
        boolean createsGroups = body.get(CREATES_GROUPS).isEmpty() || body.get(CREATES_GROUPS, Boolean.class)
                .orElseThrow(() -> MALFORMED.because(CREATES_GROUPS + " must be true or false"));
        return new GroupRules(name(body, REQUIRED).map(Group::named), name(body, ADMINISTRATORS).map(Group::named),
                createsGroups, name(body, PREFIX).orElse(""));
    }

    /** Adds the rules to a document, and returns it. */
    public Document addTo(Document document) {
        return document.with(REQUIRED, required.map(Group::name).orElse(null))
                .with(ADMINISTRATORS, administrators.map(Group::name).orElse(null))
                .with(CREATES_GROUPS, createsGroups).with(PREFIX, prefix);
    }

    /** Returns the rules with the ids and names that their groups have in a list of the provider's groups. */
    public GroupRules following(Collection<Group> listed) {
        return new GroupRules(required.map(group -> group.asIn(listed)),
                administrators.map(group -> group.asIn(listed)), createsGroups, prefix);
    }

    /** Whether a person with these groups may sign in. An administrator always may. */
    public boolean admits(Collection<Group> groups) {
        return required.map(group -> group.isIn(groups)).orElse(true) || appoints(groups);
    }

    /** Whether a person with these groups is an administrator. */
    public boolean appoints(Collection<Group> groups) {
        return administrators.filter(group -> group.isIn(groups)).isPresent();
    }

    /** Whether a sign-in creates this group. The group of the administrators needs no folder. */
    boolean creates(Group group) {
        return createsGroups && group.name().startsWith(prefix) && !appoints(List.of(group));
    }

    private static Optional<String> name(Document body, String member) {
        return body.get(member).filter(value -> !value.toString().isBlank()).map(_ -> body.text(member)
                .map(String::strip).filter(text -> Person.isText(text, Person.MAX_TEXT))
                .orElseThrow(() -> MALFORMED.because(member + " must have 1 to " + Person.MAX_TEXT + " characters")));
    }
}
