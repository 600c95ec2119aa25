package apidrive.backup.nextcloud.files;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.files.Item.Deleted;
import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Report.Reason;
import apidrive.backup.nextcloud.source.Rule;

/** Reads the files and the trash of one {@link Storage}, and reports those that cannot arrive. */
final class StorageReader {
    private static final Reason UNREADABLE = new Reason(
            "These files have failed: Nextcloud lists them, but they cannot be read in its data folder.",
            "Run the import as the user of the web server. If they are gone, run occ files:scan --all first.");
    private static final Reason ENCRYPTED = new Reason(
            "These files do not arrive, because Nextcloud has encrypted them (server-side encryption).",
            "Make a backup, run occ encryption:decrypt-all, and import again.");
    private static final Reason END_TO_END = new Reason(
            "These folders do not arrive, because they have end-to-end encryption.",
            "Their owners upload the files from a computer that can open them.");
    private static final Reason RULES_UNKNOWN = new Reason(
            "These deleted items do not arrive: their team folder has advanced permissions, and who may see them is "
                    + "not certain.", "If you need one, restore it in Nextcloud, and import again.");
    private static final Reason NAMED_VERSION = new Reason(
            "These named versions arrive without their names, and expire like all others.",
            "To keep one for good, download it in Nextcloud, and store it as a file.");
    private static final String HOME_TRASH =
            "SELECT id, \"timestamp\", concat(location, '/', id), deleted_by FROM oc_files_trash WHERE \"user\" = ?";
    private static final String TEAM_TRASH =
            "SELECT name, deleted_time, original_location, deleted_by FROM oc_group_folders_trash WHERE folder_id = ?";
    private static final Pattern DELETED_NAME = Pattern.compile("(?s)(.+)\\.d(\\d{1,11})");

    /** Where an item of the trash was, as the names from the top down to its own, and the uid that deleted it. */
    private record Origin(List<String> names, Optional<String> by) {
    }

    private final Nextcloud nextcloud;
    private final Storage storage;
    private final Set<Long> withheld;
    private final Report report;
    private final FileCache cache;
    private final Set<Long> incomplete = new HashSet<>();

    /** {@code withheld} has the ids of files and folders that must not arrive. */
    StorageReader(Nextcloud nextcloud, Storage storage, Set<Long> withheld, Report report) {
        this.nextcloud = nextcloud;
        this.storage = storage;
        this.withheld = withheld;
        this.report = report;
        this.cache = new FileCache(nextcloud, storage);
    }

    /** Returns the top folder; empty if Nextcloud has not created it yet. */
    Optional<Item> files() {
        return cache.find(storage.layout().files()).map(top -> item(top, "", ""));
    }

    /** Returns the items of the trash. {@code top} is that of {@link #files}. */
    List<Deleted> trash(Item top) {
        Map<String, Origin> origins = origins();
        Set<Long> ruled = own(Rule.all(nextcloud)).stream().map(Rule::file).collect(Collectors.toSet());
        List<Deleted> items = new ArrayList<>();
        String folder = storage.layout().trash() + (storage.team().isPresent() ? "" : "/files");
        for (CachedFile row : cache.children(folder)) {
            Matcher name = DELETED_NAME.matcher(row.name());
            if (!name.matches()) {
                continue;  // Nextcloud does not show it either
            }
            Origin origin = origins.getOrDefault(row.name(), new Origin(List.of(name.group(1)), Optional.empty()));
            Deleted deleted = new Deleted(item(row, origin.names().getLast(), "trash/" + row.name()),
                    origin.names().subList(0, origin.names().size() - 1),
                    Instant.ofEpochSecond(Long.parseLong(name.group(2))), origin.by());
            if (!ruled.isEmpty() && !(origins.containsKey(row.name()) && hasRightsOfItsFolder(deleted, top, ruled))) {
                report.add(RULES_UNKNOWN, storage.name() + "/" + String.join("/", origin.names()));
            } else if (row.isFolder() || !deleted.item().versions().isEmpty()) {
                items.add(deleted);
            }
        }
        return items;
    }

    /** Returns those of these rules that are on a file or folder of this storage. */
    Set<Rule> own(List<Rule> rules) {
        return rules.stream().filter(rule -> cache.contains(rule.file())).collect(Collectors.toSet());
    }

    /** Notes that the drive lacks a file or folder. */
    void markMissing(long id) {
        cache.withAncestors(id).forEach(incomplete::add);
    }

    /** Returns the ids of what the drive lacks outside the trash, and those of all folders above it. */
    Set<Long> incomplete() {
        return incomplete;
    }

    private Item item(CachedFile row, String name, String place) {
        if (!row.isFolder()) {
            return new Item(row.id(), name, place, List.of(), versions(row), row.created());
        }
        if (row.isEncrypted() && !place.isEmpty()) {
            leaveOut(END_TO_END, row);
            return new Item(row.id(), name + "/", place, List.of(), List.of(), 0);
        }
        List<Item> children = cache.children(row.id()).stream().filter(child -> !withheld.contains(child.id()))
                .map(child -> item(child, child.name(), row.id() + "/" + child.name())).toList();
        return new Item(row.id(), name + "/", place, children, List.of(), 0);
    }

    private List<Item.Version> versions(CachedFile file) {
        if (!canArrive(file)) {
            return List.of();
        }
        List<Item.Version> versions = new ArrayList<>();
        cache.versions(file.id()).forEach((modified, earlier) -> {
            if (canArrive(earlier)) {
                versions.add(version(file, earlier, modified, ""));
            }
        });
        versions.add(version(file, file, file.modified(), file.etag() + " " + file.modified() + " " + file.size()));
        return List.copyOf(versions);
    }

    private Item.Version version(CachedFile file, CachedFile bytes, long modified, String state) {
        FileCache.Note note = cache.note(file.id(), modified);
        note.label().ifPresent(label -> report.add(NAMED_VERSION, onDisk(file) + ": " + label));
        return new Item.Version(onDisk(bytes), Math.max(0, bytes.size()), modified, state, note.author());
    }

    private boolean canArrive(CachedFile file) {
        if (file.isEncrypted() || !Files.isReadable(onDisk(file))) {
            leaveOut(file.isEncrypted() ? ENCRYPTED : UNREADABLE, file);
            return false;
        }
        return true;
    }

    private void leaveOut(Reason reason, CachedFile row) {
        report.add(reason, onDisk(row).toString());
        if (row.path().startsWith(storage.layout().files() + "/")) {
            markMissing(row.id());
            if (reason.equals(UNREADABLE)) {
                report.fail(reason, onDisk(row).toString());
            }
        }
    }

    private Path onDisk(CachedFile row) {
        return storage.folder().resolve(row.path());
    }

    /** Returns the origins by the names that the items have in the trash. */
    private Map<String, Origin> origins() {
        Map<String, Origin> origins = new HashMap<>();
        boolean isTeam = storage.team().isPresent();
        if (nextcloud.hasTable(isTeam ? "oc_group_folders_trash" : "oc_files_trash")) {
            nextcloud.each(isTeam ? TEAM_TRASH : HOME_TRASH, row -> {
                List<String> names = Stream.of(row.getString(3).split("/"))
                        .filter(name -> !name.isEmpty() && !name.equals(".")).toList();
                if (!names.isEmpty()) {
                    origins.put(row.getString(1) + ".d" + row.getString(2),
                            new Origin(names, Optional.ofNullable(row.getString(4))));
                }
            }, isTeam ? storage.team().get() : storage.name());
        }
        return origins;
    }

    /** Whether the folder of a deleted item still exists, and no rule on the item or inside it says otherwise. */
    private static boolean hasRightsOfItsFolder(Deleted deleted, Item top, Set<Long> ruled) {
        return top.walk(deleted.folder()).size() > deleted.folder().size()
                && deleted.item().all().map(Item::id).noneMatch(ruled::contains);
    }
}
