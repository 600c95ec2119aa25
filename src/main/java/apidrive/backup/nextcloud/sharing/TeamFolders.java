package apidrive.backup.nextcloud.sharing;

import static apidrive.backup.nextcloud.source.Nextcloud.hasColumn;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

import apidrive.backup.nextcloud.people.People;
import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Rule;
import apidrive.backup.nextcloud.source.Storages;
import apidrive.common.wire.Document;
import apidrive.directory.people.sharing.ImportedItem.Kind;

/** Reads the team folders, and adds the items for their groups, members and quotas. */
final class TeamFolders {
    private static final long DEFAULT_QUOTA = -4;  // other negative numbers mean that there is none
    /** Older versions of the app lack some columns. */
    private static final String FOLDERS = "SELECT * FROM oc_group_folders ORDER BY folder_id";
    private static final String GROUPS = "SELECT * FROM oc_group_folders_groups WHERE folder_id = ?";
    private static final String MANAGERS = "SELECT mapping_id FROM oc_group_folders_manage WHERE folder_id = ?";

    private static final Report.Reason UNUSED = new Report.Reason(
            "These team folders do not arrive, because Nextcloud has not yet created their folder.",
            "Open each once in Nextcloud, or create a group for it afterwards.");
    private static final Report.Reason DISABLED = new Report.Reason(
            "These team folders arrive without members, because their app is disabled in Nextcloud.",
            "Enable the app and run the import again, or add the members afterwards.");
    private static final Report.Reason UNKNOWN = new Report.Reason(
            "The members of these teams (circles) or groups are unknown. What they allow is left out, and what their "
                    + "advanced permissions deny is denied to everybody.",
            "Replace them with groups in Nextcloud, and run the import again.");
    private static final Report.Reason MANAGER = new Report.Reason(
            "These people and groups manage advanced permissions, but do not become managers, who could do far more.",
            "Make them managers of the group afterwards if you wish.");

    private final Nextcloud nextcloud;
    private final People people;
    private final Report report;
    private final List<TeamFolder> folders = new ArrayList<>();
    private final Set<Long> withheld = new HashSet<>();
    private final Trees trees;
    private final Items items;

    private record Row(long number, String name, long quota, Optional<CachedFile> top, boolean hasRules,
            boolean startsClosed) {
    }

    TeamFolders(Nextcloud nextcloud, People people, Trees trees, Items items, Report report) {
        this.nextcloud = nextcloud;
        this.people = people;
        this.trees = trees;
        this.items = items;
        this.report = report;
        if (nextcloud.hasTable("oc_group_folders")) {
            read();
        }
    }

    /** Returns the team folder that contains a file; empty also for its trash and versions. */
    Optional<TeamFolder> around(CachedFile file) {
        return folders.stream().filter(folder -> folder.whole().top().contains(file)).findFirst();
    }

    boolean usesStorage(long storage) {
        return folders.stream().anyMatch(folder -> folder.whole().top().storage() == storage);
    }

    List<Area> areas() {
        return folders.stream().flatMap(folder -> folder.areas().stream()).toList();
    }

    Set<Long> withheld() {
        return withheld;
    }

    private void read() {
        List<Row> rows = nextcloud.rows(FOLDERS, row -> new Row(row.getLong("folder_id"), row.getString("mount_point"),
                row.getLong("quota"), Storages.teamTop(nextcloud, row), row.getInt("acl") != 0,
                hasColumn(row, "acl_default_no_permission") && row.getBoolean("acl_default_no_permission")));
        List<Rule> rules = Rule.all(nextcloud);
        Map<Long, CachedFile> files = CachedFile.byId(nextcloud, rules.stream().map(Rule::file));
        List<Rule> inUse = rules.stream().filter(rule -> files.containsKey(rule.file())).toList();
        for (Row row : rows) {
            row.top().ifPresentOrElse(
                    top -> add(row, top, inUse.stream()
                            .filter(rule -> row.hasRules() && top.contains(files.get(rule.file()))).toList(), files),
                    () -> report.add(UNUSED, row.name()));
        }
        report.count("team folders", folders.size());
    }

    private void add(Row row, CachedFile top, List<Rule> ruleRows, Map<Long, CachedFile> files) {
        Map<String, Integer> granted = granted(row);
        SortedMap<String, List<AccessRules.Resolved>> rules = new TreeMap<>(Map.of(top.path(), new ArrayList<>()));
        for (Rule rule : ruleRows) {
            CachedFile file = files.get(rule.file());
            rules.computeIfAbsent(file.path(), _ -> new ArrayList<>()).add(rule(rule, file, row, granted.keySet()));
        }
        TeamFolder folder = new TeamFolder(row.name(), top, granted,
                new AccessRules(rules, row.hasRules() && row.startsClosed() ? 0 : Permissions.ALL,
                        nextcloud.appSetting("groupfolders", "acl-inherit-per-user").orElse("").equals("true")),
                report);
        folders.add(folder);
        for (CachedFile file : folder.withheld()) {
            withheld.add(file.id());
            granted.keySet().stream().filter(uid -> Permissions.has(folder.bits(uid, file), Permissions.READ))
                    .forEach(uid -> report.addOtherTree(uid,
                            folder.whole().locate(file).label() + " does not arrive"));
        }
        nextcloud.each(MANAGERS, found -> report.add(MANAGER, row.name() + ": " + found.getString(1)), row.number());
        long quota = row.quota() != DEFAULT_QUOTA ? row.quota() : nextcloud.config().get("groupfolders.quota.default")
                .map(Object::toString).filter(text -> text.matches("\\d{1,18}")).map(Long::parseLong).orElse(-1L);
        folder.areas().forEach(area -> addItems(folder, area, quota));
    }

    private void addItems(TeamFolder folder, Area area, long quota) {
        area.roles().forEach((uid, role) -> items.add(Kind.MEMBER, area.party() + " " + uid,
                uid + " in " + area.label(), new Document().with("Space", area.party())
                        .with("Account", Party.person(uid)).with("Role", role.text())));
        trees.add(area);
        if (quota >= 0) {
            // With the etag, any change in the folder lifts the quota until the files have arrived.
            items.add(Kind.QUOTA, area.party().toString(), "the quota of " + area.label(),
                    new Document().with("Space", area.party()).with("Bytes", folder.partOf(quota, area))
                            .with("Etag", folder.whole().top().etag()));
        }
    }

    private Map<String, Integer> granted(Row folder) {
        Map<String, Integer> granted = new HashMap<>();
        if (nextcloud.appSetting("groupfolders", "enabled").orElse("").equals("no")) {
            report.add(DISABLED, folder.name());
            return granted;
        }
        nextcloud.each(GROUPS, row -> {
            String circle = hasColumn(row, "circle_id") ? Objects.toString(row.getString("circle_id"), "") : "";
            String group = Objects.toString(row.getString("group_id"), "");
            int bits = row.getInt("permissions");
            if (circle.isEmpty() && people.groups().containsKey(group)) {
                people.groups().get(group).forEach(uid -> granted.merge(uid, bits, (some, other) -> some | other));
            } else {
                report.add(UNKNOWN, folder.name() + ": " + (circle.isEmpty() ? group : circle));
            }
        }, folder.number());
        return granted;
    }

    private AccessRules.Resolved rule(Rule rule, CachedFile file, Row folder, Set<String> everybody) {
        String subject = rule.type() + " " + rule.id();
        Set<String> uids = rule.type().equals("user") ? Set.of(rule.id())
                : rule.type().equals("group") ? people.groups().get(rule.id()) : null;
        if (uids != null) {
            return new AccessRules.Resolved(file, subject, uids, rule.mask(), rule.allowed());
        }
        report.add(UNKNOWN, folder.name() + ": " + rule.id());
        if (Permissions.has(rule.mask(), Permissions.READ)) {
            everybody.forEach(uid -> report.addOtherTree(uid, folder.name() + " has a rule for unknown people"));
        }
        return new AccessRules.Resolved(file, subject, everybody, rule.mask() & ~rule.allowed(), 0);
    }
}
