package apidrive.backup.nextcloud.sharing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.common.wire.Document;
import apidrive.directory.people.sharing.ImportedItem.Kind;

/** Where each person has their team folders and shares in Nextcloud, and whether the drive can show them there. */
final class Trees {
    private static final String CACHED_MOUNTS = "SELECT user_id, root_id, mount_point FROM oc_mounts";
    private static final String FEDERATED = """
            SELECT "user", mountpoint, owner, remote, accepted FROM oc_share_external""";

    private static final Report.Reason FROM_OTHER_SERVER = new Report.Reason(
            "These shares from other servers do not arrive.", "Ask their owners for a link.");

    private final People people;
    private final Items items;
    private final Report report;
    private final Map<String, List<Area>> areas = new HashMap<>();
    /** By uid and file id, the oldest first. */
    private final Map<String, Map<Long, List<Received>>> received = new HashMap<>();
    private final Map<String, List<Shown>> shown = new HashMap<>();

    /**
     * A share as one recipient has it.
     *
     * @param file      empty if the share does not arrive
     * @param isShown   false if the recipient has declined it, or not yet accepted it
     * @param losesPart whether it shows less in the drive
     */
    record Received(Optional<Location> file, String place, boolean isShown, boolean losesPart) {
    }

    /** A mount at {@code place} in the space of {@code holder}: a person, or the area around a restricted folder. */
    record Shown(Party holder, String place, Location target) {
    }

    Trees(People people, Items items, Report report) {
        this.people = people;
        this.items = items;
        this.report = report;
    }

    void add(Area area) {
        area.roles().keySet().forEach(uid -> areas.computeIfAbsent(uid, _ -> new ArrayList<>()).add(area));
        if (area.outer().isPresent()) {
            addItem(inOuter(area), false);
        }
    }

    void add(String uid, long file, Received share) {
        received.computeIfAbsent(uid, _ -> new LinkedHashMap<>()).computeIfAbsent(file, _ -> new ArrayList<>())
                .add(share);
    }

    /** The mounts that the drive must show, by uid. */
    Map<String, List<Shown>> shown() {
        return shown;
    }

    /** Adds the items for the mounts, after all areas and shares have been added. */
    void finish(Nextcloud nextcloud, Locations locations) {
        people.uids().forEach(uid -> plan(uid, locations));
        people.groups().forEach((gid, members) -> members.forEach(uid -> addItem(new Shown(Party.person(uid),
                gid.replace('/', '-'), new Location(Party.group(gid), "", 0, true, gid)), true)));
        nextcloud.each(CACHED_MOUNTS, row -> {
            String uid = row.getString(1);
            String files = "/" + uid + "/files/";
            if (people.uids().contains(uid) && row.getString(3).startsWith(files) && !knows(uid, row.getLong(2))) {
                report.addOtherTree(uid, "Nextcloud shows something at " + row.getString(3).substring(files.length())
                        + " that does not arrive");
            }
        });
        if (nextcloud.hasTable("oc_share_external")) {
            nextcloud.each(FEDERATED, row -> {
                String uid = row.getString(1);
                report.add(FROM_OTHER_SERVER, uid + ": " + row.getString(2) + ", from " + row.getString(3) + " at "
                        + row.getString(4));
                if (row.getInt(5) == 1 && people.uids().contains(uid)) {
                    report.addOtherTree(uid, row.getString(2) + " is on another server");
                }
            });
        }
    }

    private boolean knows(String uid, long file) {
        return areas.getOrDefault(uid, List.of()).stream().anyMatch(area -> area.top().id() == file)
                || received.getOrDefault(uid, Map.of()).getOrDefault(file, List.of()).stream()
                        .anyMatch(Received::isShown);
    }

    private void plan(String uid, Locations locations) {
        List<Area> own = areas.getOrDefault(uid, List.of());
        List<Shown> wanted = new ArrayList<>(own.stream().filter(area -> area.outer().isEmpty())
                .map(area -> new Shown(Party.person(uid), normal(area.label()), area.locate(area.top()))).toList());
        wanted.addAll(planShares(uid, own));
        Set<String> places = wanted.stream().map(Shown::place).collect(Collectors.toSet());
        Set<String> taken = new HashSet<>(locations.taken(uid, places));
        List<Shown> mounts = new ArrayList<>();
        for (Shown mount : wanted) {
            if (above(mount.place()).anyMatch(places::contains)) {
                report.addOtherTree(uid,
                        mount.place() + " is inside another team folder or share, and moves to the top");
            } else if (mount.place().isEmpty() || !taken.add(mount.place())) {
                report.addOtherTree(uid, "two things have the path " + mount.place());
            } else {
                addItem(mount, false);
                mounts.add(mount);
            }
        }
        own.stream().filter(area -> area.outer().isPresent()).map(Trees::inOuter).forEach(mounts::add);
        shown.put(uid, mounts);
    }

    /** Returns the shares that get a mount. Nextcloud shows several shares of one file at the place of the oldest. */
    private List<Shown> planShares(String uid, List<Area> own) {
        Set<Party> spaces = own.stream().map(Area::party).collect(Collectors.toSet());
        List<Shown> accepted = new ArrayList<>();
        received.getOrDefault(uid, Map.of()).values().forEach(same -> {
            String place = normal(same.getFirst().place());
            Optional<Location> file = same.stream().flatMap(share -> share.file().stream()).findFirst();
            boolean isMember = file.filter(top -> top.path().isEmpty() && spaces.contains(top.space())).isPresent();
            if (same.stream().noneMatch(Received::isShown)) {
                file.filter(_ -> !isMember).ifPresent(target -> addItem(
                        new Shown(Party.person(uid), place.substring(place.lastIndexOf('/') + 1), target), true));
            } else if (file.isEmpty()) {
                report.addOtherTree(uid, "the share " + place + " does not arrive");
            } else if (isMember) {
                report.addOtherTree(uid, "the share " + place + " is shown only as a team folder");
            } else {
                accepted.add(new Shown(Party.person(uid), place, file.get()));
                if (same.stream().anyMatch(Received::losesPart)) {
                    report.addOtherTree(uid, "the share " + place + " lacks a part that has advanced permissions");
                }
            }
        });
        return accepted;
    }

    private void addItem(Shown mount, boolean isDeclined) {
        Location target = mount.target();
        items.add(Kind.MOUNT, mount.holder() + " " + (target.path().isEmpty() ? target.space() : target.id()),
                "the place of " + target.label() + " for " + mount.holder(), new Document().with("Path", target)
                        .with("Account", mount.holder()).with("Place", mount.place()).with("IsDeclined", isDeclined));
    }

    private static Shown inOuter(Area area) {
        Area outer = area.outer().orElseThrow();
        return new Shown(outer.party(), outer.locate(area.top()).path(), area.locate(area.top()));
    }

    private static Stream<String> above(String place) {
        return IntStream.range(0, place.length()).filter(end -> place.charAt(end) == '/')
                .mapToObj(end -> place.substring(0, end));
    }

    private static String normal(String place) {
        return place.replaceAll("/+", "/").replaceAll("^/|/$", "");
    }
}
