package apidrive.backup.nextcloud.files;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

import apidrive.backup.nextcloud.source.Report;
import apidrive.common.wire.Digest;

/**
 * Compares a space with Nextcloud: each file and folder must be at its path, and each file must have the SHA-256 of
 * the bytes in the data folder. A file that has changed there without Nextcloud's knowledge is copied again.
 */
final class SpaceCheck {
    private static final Report.Reason NOT_AT_PATH = new Report.Reason(
            "These files and folders are not at their paths on the drive. They have failed, or a person has moved or "
                    + "deleted them there.", "If that was a mistake, move them back, or restore them from the trash.");
    private static final Report.Reason CHANGED = new Report.Reason(
            "These files have been changed on the drive since they arrived, and keep those changes.",
            "If that was only a test, restore the earlier version.");

    private final DriveSpace space;
    private final Transfers transfers;
    private final Report report;
    private final LongConsumer missing;
    /** The files whose bytes differ, by their paths. */
    private final Map<String, Item> differing = new ConcurrentHashMap<>();

    /** {@code missing} gets the id of each file or folder that is not at its path. */
    SpaceCheck(DriveSpace space, Transfers transfers, Report report, LongConsumer missing) {
        this.space = space;
        this.transfers = transfers;
        this.report = report;
        this.missing = missing;
    }

    /** Returns the space as it is then. {@code progress} gets the bytes of each file that has been read. */
    DriveSpace.Tree run(Item top, LongConsumer progress) throws InterruptedException {
        DriveSpace.Tree drive = space.read();
        compare(top.children(), drive.top(), progress);
        transfers.finish();
        if (differing.isEmpty()) {
            return drive;
        }
        Map<String, Item> copiedAgain = Map.copyOf(differing);
        differing.clear();
        for (Map.Entry<String, Item> file : copiedAgain.entrySet()) {
            transfers.start(space.label(file.getKey()),
                    () -> space.write(file.getValue(), file.getValue().versions().getLast(), file.getKey()));
        }
        transfers.finish();
        drive = space.read();
        for (Item file : copiedAgain.values()) {
            compareBytes(file, drive.live(file.id()).orElseGet(DriveEntry::new), _ -> { });
        }
        transfers.finish();
        differing.keySet().forEach(path -> report.fail(Transfers.FAILED, space.label(path) + ": its hash differs"));
        return drive;
    }

    private void compare(List<Item> items, DriveEntry folder, LongConsumer progress) throws InterruptedException {
        for (Item item : items) {
            Optional<DriveEntry> entry = folder.child(item.key());
            if (!item.isFolder() && item.versions().isEmpty()) {
                continue;  // the report has its reason
            }
            if (entry.isEmpty()) {
                report.add(NOT_AT_PATH, space.label(folder.path() + item.key()));
                item.all().forEach(lacking -> missing.accept(lacking.id()));
            } else if (item.isFolder()) {
                compare(item.children(), entry.get(), progress);
            } else {
                compareBytes(item, entry.get(), progress);
            }
        }
    }

    private void compareBytes(Item file, DriveEntry entry, LongConsumer progress) throws InterruptedException {
        String path = entry.path();
        Item.Version current = file.versions().getLast();
        transfers.start(space.label(path), () -> {
            if (!entry.sha256().equals(Optional.of(Digest.ofFile(current.file()).toString()))) {
                if (entry.origin().filter(origin -> origin.fileId() == file.id() && !origin.isChanged()).isPresent()) {
                    differing.put(path, file);
                } else {
                    report.add(CHANGED, space.label(path));
                }
            }
            progress.accept(current.size());
        });
    }
}
