package apidrive.backup.nextcloud.sharing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.common.wire.Digest;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.people.sharing.ImportedItem.Kind;

/** The items that the drive is to have. Compares them with those that it has recorded, and sends the differences. */
final class Items {
    static final String PATH = "/api/admin/import/sharing";

    private static final int BATCH_BYTES = 15_000;  // a node reads bodies of up to 16 KiB
    /** A mount has its place before the access begins, and the quota comes last. */
    private static final Comparator<String> BY_KIND = Comparator.comparing(Kind::of);
    private static final Report.Reason REFUSED = new Report.Reason(
            "These shares, members, places and marks are not in the drive as they are in Nextcloud.",
            "Check each in the drive, and correct it there.");
    private static final Report.Reason ENDED = new Report.Reason(
            "These groups were team folders or restricted folders that Nextcloud no longer has. Their members from "
                    + "Nextcloud are removed.", "Delete each group when you no longer need its history.");

    /**
     * A member, quota, share, mount, favourite or tag that the drive is to have.
     *
     * @param label  names it in the report
     * @param fields those of the request that adds it; a value can be a {@link Party} or a {@link Location}
     */
    private record Wanted(String key, String label, Document fields) {
        private static final int VERSION_DIGITS = 24;

        /** A hash of the fields, which is known before the accounts and files have arrived. */
        String version() {
            return Digest.ofText(fields.members().toString()).toString().substring(0, VERSION_DIGITS);
        }

        /** Returns the request that adds the item; empty if one of its people or files has not arrived. */
        Optional<Document> request(Arrivals arrivals) {
            Document request = new Document().with("Key", key).with("Version", version());
            for (Map.Entry<String, Object> field : fields.members().entrySet()) {
                Optional<Document> filled = switch (field.getValue()) {
                    case Party party -> arrivals.name(party).map(name -> request.with(field.getKey(), name));
                    case Location file -> arrivals.path(file)
                            .map(path -> request.with("Space", path.space()).with("Path", path.toString()));
                    case null, default -> Optional.of(request.with(field.getKey(), field.getValue()));
                };
                if (filled.isEmpty()) {
                    return filled;
                }
            }
            return Optional.of(request);
        }
    }

    private final String instance;
    private final Target target;
    private final Report report;
    private final Map<String, Wanted> wanted = new LinkedHashMap<>();
    private boolean isComplete = true;

    Items(String instance, Target target, Report report) {
        this.instance = instance;
        this.target = target;
        this.report = report;
    }

    void add(Kind kind, String id, String label, Document fields) {
        String key = kind.text() + " " + id;
        wanted.put(key, new Wanted(key, label, fields));
    }

    /** Whether the drive has accepted all that was sent. */
    boolean isComplete() {
        return isComplete;
    }

    /** Ends the items that have ended or changed in Nextcloud. */
    void endOutdated() throws InterruptedException {
        Map<String, Document> recorded = recorded("");
        List<Document> ends = recorded.keySet().stream().filter(key -> Kind.of(key) != Kind.TEAM)
                .filter(key -> !wanted.containsKey(key)
                        || !wanted.get(key).version().equals(recorded.get(key).text("Version").orElseThrow()))
                .sorted(BY_KIND)
                .map(key -> new Document().with("Key", key).with("IsReplaced", wanted.containsKey(key))).toList();
        send(ends).forEach((key, why) -> {
            if (wanted.containsKey(key)) {
                refused(key, why);
            } else {
                report.fail(REFUSED, key + " has not ended: " + why);
            }
        });
    }

    /**
     * Creates the groups of the areas, outer ones first, and returns their names by the file id of their top. Throws a
     * {@link CommandFailure} if one is refused, because its files would arrive in the group around it.
     */
    Map<Long, String> addGroups(List<Area> areas) throws InterruptedException {
        Map<Long, String> names = new HashMap<>();
        Map<String, Document> recorded = recorded(Kind.TEAM.text());
        for (List<Area> level : areas.stream()
                .collect(Collectors.groupingBy(Area::depth, TreeMap::new, Collectors.toList())).values()) {
            List<Document> missing = level.stream().filter(area -> !recorded.containsKey(key(area)))
                    .map(area -> request(area, names)).toList();
            Map<String, String> refused = send(missing);
            recorded.putAll(recorded(Kind.TEAM.text()));
            for (Area area : level) {
                if (refused.containsKey(key(area))) {
                    throw new CommandFailure(ExitCode.FAILED,
                            "cannot create the group for " + area.label() + ": " + refused.get(key(area)));
                }
                names.put(area.top().id(), recorded.get(key(area)).text("Space").orElseThrow());
            }
        }
        areas.forEach(area -> recorded.remove(key(area)));
        recorded.values().forEach(group -> report.add(ENDED, group.text("Space").orElseThrow()));
        return names;
    }

    /** Adds the items that the drive has not recorded. */
    void addMissing(Arrivals arrivals) throws InterruptedException {
        Set<String> recorded = recorded("").keySet();
        List<Document> missing = new ArrayList<>();
        wanted.keySet().stream().filter(key -> !recorded.contains(key)).sorted(BY_KIND)
                .forEach(key -> wanted.get(key).request(arrivals).ifPresentOrElse(missing::add,
                        () -> refused(key, "its file, person or group has not arrived")));
        send(missing).forEach((key, why) -> refused(key, why));
    }

    private void refused(String key, String why) {
        isComplete = false;
        report.add(REFUSED, wanted.get(key).label() + ": " + why);
    }

    /** Returns the recorded items with keys after this one, by key. */
    private Map<String, Document> recorded(String after) throws InterruptedException {
        Map<String, Document> items = new HashMap<>();
        for (Optional<String> next = Optional.of(after); next.isPresent();) {
            Document page = target.get(PATH + "?instance=" + URLEncoder.encode(instance, UTF_8) + "&after="
                    + URLEncoder.encode(next.get(), UTF_8));
            page.documents("Items").forEach(item -> items.put(item.text("Key").orElseThrow(), item));
            next = page.text("Next");
        }
        return items;
    }

    /** Returns the reasons for those that the drive has refused, by key. */
    private Map<String, String> send(List<Document> requests) throws InterruptedException {
        Map<String, String> refused = new LinkedHashMap<>();
        for (int start = 0, end = 0; start < requests.size(); start = end) {
            for (int bytes = 0; end < requests.size(); end++) {
                bytes += Format.JSON.write(requests.get(end)).length + 1;
                if (bytes > BATCH_BYTES && end > start) {
                    break;
                }
            }
            Document body = new Document().with("Instance", instance).with("Items", requests.subList(start, end));
            target.send("POST", PATH, body).documents("Refused")
                    .forEach(item -> refused.put(item.text("Key").orElseThrow(), item.text("Reason").orElse("")));
        }
        return refused;
    }

    private static Document request(Area area, Map<Long, String> names) {
        Document request = new Document().with("Key", key(area)).with("Version", "")
                .with("Name", area.label().replaceFirst("^.*/(?=.)", ""));
        return area.outer().map(outer -> request.with("Space", names.get(outer.top().id()))
                .with("Path", outer.locate(area.top()).path() + "/")).orElse(request);
    }

    private static String key(Area area) {
        return Kind.TEAM.text() + " " + area.top().id();
    }
}
