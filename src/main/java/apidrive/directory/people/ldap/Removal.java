package apidrive.directory.people.ldap;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

import apidrive.directory.people.provider.Link;
import com.google.common.hash.Hashing;

/** The people and memberships that a {@link Comparison} would remove. */
final class Removal {
    private static final int FEW = 10;  // so many people or memberships may always go at once
    private static final int SHARE = 5;  // and so may a fifth of them

    /** The names of the enabled accounts that have lost their person, by subject. */
    final TreeMap<String, String> gone = new TreeMap<>();
    /** The ids of the groups of the drive that the other people would lose, by subject. */
    final TreeMap<String, Set<UUID>> lost = new TreeMap<>();
    private final List<String> losers = new ArrayList<>();
    private int people;
    private int memberships;

    /** Counts an enabled account. */
    void countPerson(Link link, boolean isGone) {
        people++;
        if (isGone) {
            gone.put(link.person().subject(), link.account().orElseThrow());
        }
    }

    /** Counts the memberships that come from the LDAP server, for a person who is still listed there. */
    void countMemberships(Link link, Set<UUID> lostGroups) {
        memberships += link.given().groups().size();
        if (!lostGroups.isEmpty()) {
            lost.put(link.person().subject(), new TreeSet<>(lostGroups));
            losers.add(link.account().orElseThrow());
        }
    }

    /** Returns what an administrator has to confirm, if more than ten and over a fifth of either kind would go. */
    Optional<String> question() {
        int ending = lost.values().stream().mapToInt(Set::size).sum();
        List<String> parts = new ArrayList<>();
        if (!gone.isEmpty()) {
            parts.add("disable %s of %s people (%s)".formatted(gone.size(), people, LdapCheck.list(gone.values())));
        }
        if (ending > 0) {
            parts.add("end %s of %s memberships (of %s)".formatted(ending, memberships, LdapCheck.list(losers)));
        }
        return Optional.of("Following the server would " + String.join(" and ", parts) + ".")
                .filter(_ -> isLarge(gone.size(), people) || isLarge(ending, memberships));
    }

    /** Identifies exactly these people and memberships, so that a confirmation covers no others. */
    String id() {
        return Hashing.sha256().hashString(gone.keySet() + " " + lost, UTF_8).toString();
    }

    private static boolean isLarge(int removed, int all) {
        return removed > FEW && removed * SHARE > all;
    }
}
