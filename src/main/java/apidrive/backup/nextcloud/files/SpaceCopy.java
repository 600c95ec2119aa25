package apidrive.backup.nextcloud.files;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import apidrive.backup.nextcloud.files.Item.Deleted;
import apidrive.backup.nextcloud.source.Report;
import apidrive.common.name.FileName;
import apidrive.directory.features.imported.ImportedFiles.Origin;

/**
 * Applies to one space what has changed in Nextcloud since the last run. What is replaced becomes a version, and
 * {@link Removals} takes out what is gone.
 *
 * <p>Whatever has moved first waits at the top of the space under a name with its id. So its old name is free, and any
 * number of moves and swaps need no order. An item of the trash is put together under that name too. The drive records
 * each step, so the next run resumes after any of them.
 */
final class SpaceCopy {
    private static final Report.Reason REPLACED = new Report.Reason(
            "These files were written both in Nextcloud and on the drive. Nextcloud's is now the current version.",
            "If you need the other, restore it from the file's versions.");

    private static final Report.Reason RENAMED = new Report.Reason(
            "These files and folders of the drive have got a number, because Nextcloud has another with their name.",
            "Tell their owners, who can merge them.");

    private final DriveSpace space;
    private final Transfers transfers;
    private final Report report;
    private final LongConsumer progress;
    private final DriveSpace.Tree drive;
    private final Map<Long, Item> wanted = new HashMap<>();

    /** {@code progress} gets the bytes of each version that has been sent, or need not be. */
    SpaceCopy(DriveSpace space, Transfers transfers, Report report, LongConsumer progress)
            throws InterruptedException {
        this.space = space;
        this.transfers = transfers;
        this.report = report;
        this.progress = progress;
        this.drive = space.read();
    }

    /** {@code elsewhere} selects, of the ids that have left the space, those of {@link Removals#elsewhere}. */
    void run(Item top, List<Deleted> trash, Function<Stream<Long>, Set<Long>> elsewhere) throws InterruptedException {
        top.all().forEach(item -> wanted.put(item.id(), item));
        trash.stream().flatMap(deleted -> deleted.item().all()).forEach(item -> wanted.put(item.id(), item));
        takeOutMoved(drive.top());
        new Removals(space, transfers, report, wanted.keySet(), elsewhere.apply(drive.imported().keySet().stream()
                .filter(id -> !wanted.containsKey(id)))).removeFrom(drive.top());
        for (Item item : top.children()) {
            bring(item, drive.top(), item.key(), false);
        }
        List<Deleted> newlyDeleted = new ArrayList<>();
        for (Deleted deleted : trash) {
            if (hasArrivedInTrash(deleted.item())) {
                progress.accept(deleted.item().all().mapToLong(Item::bytes).sum());
            } else {
                bring(deleted.item(), drive.top(), waitingKey(deleted.item()), false);
                newlyDeleted.add(deleted);
            }
        }
        transfers.finish();
        for (Deleted deleted : newlyDeleted) {
            transfers.start(space.label(deleted.item().key()), () -> space.trash(deleted, waitingKey(deleted.item())));
        }
        transfers.finish();
    }

    /** Lets all in a folder wait that Nextcloud has moved, the deepest first. */
    private void takeOutMoved(DriveEntry folder) throws InterruptedException {
        for (DriveEntry entry : folder.children()) {
            takeOutMoved(entry);
            Optional<Item> moved = entry.origin().map(origin -> wanted.get(origin.fileId()))
                    .filter(item -> drive.imported().get(item.id()) == entry && !isUnmoved(entry, item));
            if (moved.isPresent() && !isWaiting(entry, moved.get())) {
                move(entry, moved.get(), drive.top(), waitingKey(moved.get()));
            }
        }
    }

    /** Makes the drive have an item under {@code key} in {@code folder}, unless a person has moved or deleted it. */
    private void bring(Item item, DriveEntry folder, String key, boolean isFolderDeleted) throws InterruptedException {
        Optional<DriveEntry> live = drive.live(item.id());
        boolean isDeleted = live.isEmpty() && staysDeleted(item, isFolderDeleted);
        boolean isWaiting = live.filter(entry -> isWaiting(entry, item) && !entry.key().equals(key)).isPresent();
        boolean isNew = live.isEmpty() && !isDeleted && (item.isFolder() || !item.versions().isEmpty());
        // A folder without files can become the new one. The import itself creates such folders for mounts.
        Optional<DriveEntry> other = folder.child(key).filter(entry -> isWaiting || isNew
                && (entry.origin().isPresent() || entry.all().anyMatch(DriveEntry::isFile)));
        if (other.isPresent() && !renameOther(other.get(), folder)) {
            return;
        }
        if (isWaiting) {
            move(live.get(), item, folder, key);
        }
        String path = live.map(DriveEntry::path).orElse(folder.path() + key);
        if (!item.isFolder()) {
            if (isNew || live.filter(entry -> !isUnchanged(entry, item)).isPresent()) {
                write(item, path, live.flatMap(DriveEntry::origin));
            } else {
                progress.accept(item.bytes());
            }
        } else if (!isNew || transfers.run(space.label(path), () -> space.createFolder(item, path))) {
            DriveEntry next = live.or(() -> folder.child(key)).orElseGet(() -> new DriveEntry().moveTo(folder, key));
            for (Item child : item.children()) {
                bring(child, next, child.key(), isDeleted);
            }
        }
    }

    /** Frees a name; returns false if that fails. A merge would show the other's files through Nextcloud's shares. */
    private boolean renameOther(DriveEntry other, DriveEntry folder) throws InterruptedException {
        String name = other.key().replace("/", "");
        String key = Stream.iterate(2, number -> number + 1)
                .map(number -> FileName.numbered(name, number) + (other.isFile() ? "" : "/"))
                .filter(numbered -> folder.child(numbered).isEmpty()).findFirst().orElseThrow();
        transfers.finish();  // some may write into it
        boolean isDone =
                transfers.run(space.label(other.path()), () -> space.rename(other.path(), folder.path() + key));
        if (isDone) {
            report.add(RENAMED, space.label(other.moveTo(folder, key).path()));
        }
        return isDone;
    }

    /** Sends the current version of a file, after the earlier ones that are newer than the last imported. */
    private void write(Item file, String path, Optional<Origin> last) throws InterruptedException {
        if (last.filter(Origin::isChanged).isPresent()) {
            report.add(REPLACED, space.label(path));
        }
        transfers.start(space.label(path), () -> {
            for (Item.Version version : file.versions()) {
                if (last.isEmpty() || version.modified() > last.get().mtime() || !version.state().isEmpty()) {
                    space.write(file, version, path);
                }
                progress.accept(version.size());
            }
        });
    }

    private void move(DriveEntry entry, Item item, DriveEntry folder, String key) throws InterruptedException {
        if (transfers.run(space.label(entry.path()),
                () -> space.move(item.id(), entry.path(), folder.path() + key, item.place()))) {
            entry.moveTo(folder, key);
        }
    }

    /** Whether a person has deleted an item on the drive, and Nextcloud has not changed it since. */
    private boolean staysDeleted(Item item, boolean isFolderDeleted) {
        DriveEntry entry = drive.imported().get(item.id());
        return entry != null && (entry.isRoot() || isFolderDeleted) && isUnmoved(entry, item)
                && isUnchanged(entry, item);
    }

    /** True also if a person has restored it since. */
    private boolean hasArrivedInTrash(Item item) {
        return Optional.ofNullable(drive.imported().get(item.id()))
                .filter(entry -> isUnmoved(entry, item) && !isWaiting(entry, item)).isPresent();
    }

    private static boolean isUnmoved(DriveEntry entry, Item item) {
        return entry.origin().orElseThrow().place().equals(item.place());
    }

    /** A file whose bytes cannot be read stays as the last run has left it. */
    private static boolean isUnchanged(DriveEntry entry, Item item) {
        return item.versions().isEmpty()
                || item.versions().getLast().state().equals(entry.origin().orElseThrow().state());
    }

    private static boolean isWaiting(DriveEntry entry, Item item) {
        return entry.key().equals(waitingKey(item));
    }

    private static String waitingKey(Item item) {
        return ".import-" + item.id() + (item.isFolder() ? "/" : "");
    }
}
