package apidrive.backup.nextcloud.sharing;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;

import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Report;
import apidrive.directory.base.right.GroupRole;

/** One team folder, divided into the areas that become groups. */
final class TeamFolder {
    private static final Report.Reason ONLY_VIEW = new Report.Reason(
            "These people have some rights in a team folder but not all, so they become viewers there.",
            "To let them write and share, give them all rights in Nextcloud, or make them editors afterwards.");
    private static final Report.Reason RESTRICTED = new Report.Reason(
            "These folders have advanced permissions, so each becomes a restricted folder with members of its own.",
            "Check the members, and the quota: that of a team folder is divided among its restricted folders.");
    private static final Report.Reason FILE_RULE = new Report.Reason(
            "These files do not arrive, because their advanced permissions give somebody less than their folder does.",
            "Move each into a folder that has these permissions, and run the import again.");
    private static final Report.Reason NOT_RAISED = new Report.Reason(
            "Advanced permissions give these people more on a single file, or inside a folder that they cannot read.",
            "They do not get that right; share the file or folder with them afterwards.");

    private final Map<String, Integer> granted;
    private final AccessRules rules;
    /** By the path of the top in the storage, outer ones first. */
    private final NavigableMap<String, Area> areas = new TreeMap<>();
    private final List<CachedFile> withheld = new ArrayList<>();

    /** {@code granted} has the bits that people have through their groups, which no rule can exceed. */
    TeamFolder(String name, CachedFile top, Map<String, Integer> granted, AccessRules rules, Report report) {
        this.granted = granted;
        this.rules = rules;
        areas.put(top.path(), new Area(top, name, Optional.empty(), roles(top, name, report)));
        rules.inside(top.path()).forEach(file -> divideAt(file, report));
    }

    Area whole() {
        return areas.firstEntry().getValue();
    }

    Collection<Area> areas() {
        return areas.values();
    }

    List<CachedFile> withheld() {
        return withheld;
    }

    /** Returns the innermost area that contains a file of this team folder. */
    Area areaOf(CachedFile file) {
        String path = file.path();
        while (!areas.containsKey(path)) {
            path = path.substring(0, path.lastIndexOf('/'));
        }
        return areas.get(path);
    }

    /** The bits that a person has in Nextcloud. */
    int bits(String uid, CachedFile file) {
        return granted.getOrDefault(uid, 0) & rules.at(file.path()).applyAsInt(uid);
    }

    /** The bits that a person has on a file or folder, and on all that a share of it shows in the drive. */
    int leastBits(String uid, CachedFile shared) {
        Area area = areaOf(shared);
        return rules.inside(shared.path()).filter(file -> areaOf(file).equals(area) && !withheld.contains(file))
                .mapToInt(file -> bits(uid, file)).reduce(bits(uid, shared), (some, other) -> some & other);
    }

    /** Whether a share by this person shows something in Nextcloud that it does not show in the drive. */
    boolean losesPart(String uid, CachedFile shared) {
        Area area = areaOf(shared);
        return rules.inside(shared.path()).filter(file -> !areaOf(file).equals(area) || withheld.contains(file))
                .anyMatch(file -> Permissions.has(bits(uid, file), Permissions.READ | Permissions.SHARE));
    }

    /** Returns the part of a quota that an area gets: what it uses, and an equal part of the free room. */
    long partOf(long quota, Area area) {
        long inner = areas().stream().filter(other -> other.outer().equals(Optional.of(area)))
                .mapToLong(other -> other.top().size()).sum();
        return Math.max(0, area.top().size() - inner + (quota - whole().top().size()) / areas.size());
    }

    private void divideAt(CachedFile file, Report report) {
        Area outer = areaOf(file);
        String label = outer.locate(file).label();
        Map<String, GroupRole> roles = roles(file, label, report);
        List<String> raised = new ArrayList<>(rules.byPath().get(file.path()).stream()
                .filter(rule -> Permissions.has(rule.allowed(), Permissions.READ))
                .flatMap(rule -> rule.uids().stream())
                .filter(uid -> granted.containsKey(uid) && !roles.containsKey(uid)).toList());
        if (file.isFolder()) {
            if (!roles.equals(outer.roles())) {
                areas.put(file.path(), new Area(file, label, Optional.of(outer), roles));
                report.add(RESTRICTED, label);
            }
        } else if (outer.roles().entrySet().stream().anyMatch(member ->
                !roles.containsKey(member.getKey()) || !roles.get(member.getKey()).includes(member.getValue()))) {
            withheld.add(file);
            report.add(FILE_RULE, label);
        } else {
            roles.keySet().stream().filter(uid -> roles.get(uid) != outer.roles().get(uid)).forEach(raised::add);
        }
        reportPeople(report, NOT_RAISED, label, raised);
    }

    private Map<String, GroupRole> roles(CachedFile file, String label, Report report) {
        ToIntFunction<String> allowed = rules.at(file.path());
        Map<String, GroupRole> roles = new HashMap<>();
        List<String> narrowed = new ArrayList<>();
        granted.forEach((uid, most) -> {
            int bits = most & allowed.applyAsInt(uid);
            Permissions.role(bits).ifPresent(role -> roles.put(uid, role));
            if (roles.get(uid) == GroupRole.VIEWER && bits != Permissions.READ) {
                narrowed.add(uid);
            }
        });
        reportPeople(report, ONLY_VIEW, label, narrowed);
        return roles;
    }

    private static void reportPeople(Report report, Report.Reason reason, String label, List<String> uids) {
        if (!uids.isEmpty()) {
            report.add(reason, label + ": " + String.join(", ", new TreeSet<>(uids)));
        }
    }
}
