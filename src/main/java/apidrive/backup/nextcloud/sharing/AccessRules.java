package apidrive.backup.nextcloud.sharing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.source.CachedFile;

/**
 * The advanced permissions of one team folder, combined as Nextcloud does. Among the rules for a person and their
 * groups on one folder, allowing wins; and a folder's rules override those above it. With {@code isPerSubject},
 * Nextcloud's setting {@code acl-inherit-per-user}, the rules of each subject are inherited first and combined last.
 *
 * @param byPath the rules by the path in the storage, outer folders first
 * @param start  the bits without any rule
 */
record AccessRules(SortedMap<String, List<Resolved>> byPath, int start, boolean isPerSubject) {
    /** Sets the bits of {@code mask} to those of {@code allowed} for the people whom {@code subject} stands for. */
    record Resolved(CachedFile file, String subject, Set<String> uids, int mask, int allowed) {
        private Resolved overriddenBy(Resolved inner) {
            return new Resolved(inner.file, subject, uids, mask | inner.mask, allowed & ~inner.mask | inner.allowed);
        }
    }

    /** Returns the bits at a path, by uid. They are 0 inside a folder that the person cannot read. */
    ToIntFunction<String> at(String path) {
        List<List<Resolved>> levels = new ArrayList<>();
        for (String above = path; !above.isEmpty(); above = above.substring(0, Math.max(0, above.lastIndexOf('/')))) {
            Optional.ofNullable(byPath.get(above)).ifPresent(levels::addFirst);
        }
        return uid -> bits(uid, levels);
    }

    /** Returns the files and folders inside a folder that have rules. */
    Stream<CachedFile> inside(String folder) {
        return byPath.subMap(folder + "/", folder + (char) ('/' + 1)).values().stream()
                .map(rules -> rules.getFirst().file());
    }

    private int bits(String uid, List<List<Resolved>> levels) {
        int bits = start;
        Map<String, Resolved> inherited = new HashMap<>();
        for (List<Resolved> level : levels) {
            List<Resolved> own = level.stream().filter(rule -> rule.uids().contains(uid)).toList();
            own.forEach(rule -> inherited.merge(rule.subject(), rule, Resolved::overriddenBy));
            bits = isPerSubject ? apply(inherited.values(), start) : apply(own, bits);
            if (!Permissions.has(bits, Permissions.READ)) {
                return 0;
            }
        }
        return bits;
    }

    private static int apply(Collection<Resolved> rules, int bits) {
        int mask = 0;
        int allowed = 0;
        for (Resolved rule : rules) {
            mask |= rule.mask();
            allowed |= rule.allowed();
        }
        return bits & ~mask | allowed;
    }
}
