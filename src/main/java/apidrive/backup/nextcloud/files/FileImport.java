package apidrive.backup.nextcloud.files;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import apidrive.backup.Console;
import apidrive.backup.nextcloud.files.Item.Deleted;
import apidrive.backup.nextcloud.people.Names;
import apidrive.backup.nextcloud.source.CachedFile;
import apidrive.backup.nextcloud.source.Nextcloud;
import apidrive.backup.nextcloud.source.Report;
import apidrive.backup.nextcloud.source.Rule;
import apidrive.backup.nextcloud.source.Target;
import apidrive.client.cli.Progress;
import apidrive.directory.base.path.FilePath;

/**
 * The files, versions and trash of a whole Nextcloud. One home or team folder at a time is in memory, and afterwards
 * the path of each of its files.
 */
public final class FileImport {
    private static final Report.Reason IN_OBJECT_STORE = new Report.Reason(
            "No file arrives, because this Nextcloud keeps its files in an object store (S3 as primary storage).",
            "Copy them with rclone through WebDAV, as the guide for a file server shows.");

    /** The top folder of a space, without the restricted folders in it, and its trash. */
    private record Part(String space, Item top, List<Deleted> trash) {
    }

    private final Nextcloud nextcloud;
    private final Set<Long> withheld;
    private final Report report;
    private final List<Storage> storages;
    /** The rules by which the restricted folders were chosen. */
    private final List<Rule> rules;
    private final Map<Long, FilePath> paths = new HashMap<>();
    /** The ids of what the drive lacks, and of the folders above it. */
    private final Set<Long> incomplete = new HashSet<>();
    private final Set<String> incompleteHomes = new HashSet<>();
    /** The ids of the top folders of the homes, by uid. */
    private final Map<String, Long> homeTops = new HashMap<>();
    private long versions;
    private long bytes;
    private long currentBytes;

    /** Counts what will arrive, and reports what will not. {@code withheld} has the ids of what must not. */
    public FileImport(Nextcloud nextcloud, Set<String> uids, Set<Long> withheld, Report report) {
        this.nextcloud = nextcloud;
        this.withheld = withheld;
        this.report = report;
        rules = Rule.all(nextcloud);
        boolean hasObjectStore = nextcloud.config().get("objectstore").isPresent()
                || nextcloud.config().get("objectstore_multibucket").isPresent()
                || !nextcloud.rows("SELECT 1 FROM oc_storages WHERE id LIKE 'object::%'", _ -> true).isEmpty();
        if (hasObjectStore) {
            report.add(IN_OBJECT_STORE, "all homes and team folders");
            incompleteHomes.addAll(uids);
        }
        storages = hasObjectStore ? List.of() : Storage.all(nextcloud, uids, report, incompleteHomes::add);
        for (Storage storage : storages) {
            StorageReader reader = new StorageReader(nextcloud, storage, withheld, report);
            reader.files().ifPresent(top -> {
                count(top, reader.trash(top));
                if (storage.team().isEmpty()) {
                    homeTops.put(storage.name(), top.id());
                }
            });
            noteIncomplete(storage, reader);
        }
        reportPeopleWhoLackFiles();
    }

    /** The number of versions that will arrive, the current ones and those in the trash included. */
    public long versions() {
        return versions;
    }

    /** The bytes of the {@link #versions}. */
    public long bytes() {
        return bytes;
    }

    /**
     * Whether an account has imported files, and all are from an earlier home than the one that the uid has now.
     * Nextcloud deletes a home with its owner, and the ids of its files only grow. False if the home exists, but
     * cannot be read.
     */
    public boolean hasFilesOfFormerOwner(Target target, String account, String uid) throws InterruptedException {
        Long top = homeTops.get(uid);
        if (top == null && incompleteHomes.contains(uid)) {
            return false;
        }
        Collection<DriveEntry> imported = new DriveSpace(target, nextcloud.instance(), account,
                new Names(Map.of(), Map.of())).read().imported().values();
        return !imported.isEmpty() && (top == null || imported.stream().flatMap(entry -> entry.origin().stream())
                .noneMatch(origin -> origin.fileId() > top || origin.place().startsWith(top + "/")));
    }

    /**
     * Copies what has changed, and then compares each space with the data folder.
     *
     * @param teamSpaces the spaces of team folders and restricted folders, by the id of their top folder
     */
    public void send(Target target, Names names, Map<Long, String> teamSpaces, Console console)
            throws InterruptedException {
        try (Transfers transfers = new Transfers(report);
             Progress progress = console.progress("Copying and comparing", bytes + currentBytes)) {
            for (Storage storage : storages) {
                StorageReader reader = new StorageReader(nextcloud, storage, withheld, report);
                for (Part part : reader.files().map(root -> parts(storage, reader, root, names, teamSpaces))
                        .orElse(List.of())) {
                    DriveSpace space = new DriveSpace(target, nextcloud.instance(), part.space(), names);
                    Item top = part.top();
                    new SpaceCopy(space, transfers, report, progress::advance).run(top, part.trash(), gone ->
                            storage.team().isPresent() ? CachedFile.byId(nextcloud, gone).keySet() : Set.of());
                    notePaths(space.name(), top,
                            new SpaceCheck(space, transfers, report, reader::markMissing).run(top, progress::advance));
                }
                noteIncomplete(storage, reader);
            }
        }
        reportPeopleWhoLackFiles();
    }

    /** Returns where the drive has a file or folder of Nextcloud, after {@link #send}; empty if it is in the trash. */
    public Optional<FilePath> path(long fileId) {
        return Optional.ofNullable(paths.get(fileId));
    }

    /** Nextcloud's table of mounts has each share and team folder of a person who syncs. */
    private void reportPeopleWhoLackFiles() {
        Set<String> uids = new TreeSet<>(incompleteHomes);
        nextcloud.each("SELECT user_id, root_id FROM oc_mounts", row -> {
            if (incomplete.contains(row.getLong(2))) {
                uids.add(row.getString(1));
            }
        });
        uids.forEach(uid -> report.addOtherTree(uid, "the drive lacks some of their files at their paths"));
    }

    private void count(Item top, List<Deleted> trash) {
        List<Item> files = top.all().filter(item -> !item.versions().isEmpty()).toList();
        report.count("folders", top.all().filter(Item::isFolder).count() - 1);
        report.count("files", files.size());
        report.count("earlier versions", files.stream().mapToLong(file -> file.versions().size() - 1).sum());
        report.count("items in the trash", trash.size());
        currentBytes += files.stream().mapToLong(file -> file.versions().getLast().size()).sum();
        List<Item> all = new ArrayList<>(files);
        trash.forEach(deleted -> deleted.item().all().forEach(all::add));
        versions += all.stream().mapToLong(item -> item.versions().size()).sum();
        bytes += all.stream().mapToLong(Item::bytes).sum();
    }

    /** Divides a storage among the spaces of the drive. Returns none if a new rule could restrict another folder. */
    private List<Part> parts(Storage storage, StorageReader reader, Item root, Names names,
            Map<Long, String> teamSpaces) {
        Map<Long, String> spaces = storage.team().isPresent() ? teamSpaces
                : names.account(storage.name()).map(name -> Map.of(root.id(), name)).orElse(Map.of());
        if (spaces.containsKey(root.id()) && reader.own(rules).equals(reader.own(Rule.all(nextcloud)))) {
            return divide(root, reader.trash(root), spaces);
        }
        report.fail(Transfers.FAILED, storage.name() + ": its permissions have changed since this run began");
        root.all().forEach(item -> reader.markMissing(item.id()));
        return List.of();
    }

    /** A deleted item belongs to the space that has its folder. */
    private static List<Part> divide(Item root, List<Deleted> trash, Map<Long, String> spaces) {
        Map<Long, Part> parts = new LinkedHashMap<>();
        root.all().filter(item -> spaces.containsKey(item.id())).forEach(top -> parts.put(top.id(),
                new Part(spaces.get(top.id()), top.without(spaces::containsKey), new ArrayList<>())));
        for (Deleted deleted : trash) {
            List<Item> folders = root.walk(deleted.folder());
            int depth = folders.size() - 1;
            while (!spaces.containsKey(folders.get(depth).id())) {
                depth--;
            }
            parts.get(folders.get(depth).id()).trash().add(new Deleted(deleted.item(),
                    deleted.folder().subList(depth, deleted.folder().size()), deleted.at(), deleted.by()));
        }
        return List.copyOf(parts.values());
    }

    private void notePaths(String space, Item top, DriveSpace.Tree drive) {
        paths.put(top.id(), FilePath.parse(space, ""));
        notePaths(drive, drive.top(), FilePath.parse(space, ""));
    }

    /** The paths share the names of their folders, which saves memory. */
    private void notePaths(DriveSpace.Tree drive, DriveEntry folder, FilePath path) {
        for (DriveEntry entry : folder.children()) {
            FilePath below = path.child(entry.key());
            entry.origin().filter(origin -> drive.imported().get(origin.fileId()) == entry)
                    .ifPresent(origin -> paths.put(origin.fileId(), below));
            notePaths(drive, entry, below);
        }
    }

    private void noteIncomplete(Storage storage, StorageReader reader) {
        incomplete.addAll(reader.incomplete());
        if (storage.team().isEmpty() && !reader.incomplete().isEmpty()) {
            incompleteHomes.add(storage.name());
        }
    }
}
