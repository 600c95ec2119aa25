package apidrive.backup.nextcloud.files;

import java.util.Optional;
import java.util.Set;

import apidrive.backup.nextcloud.source.Report;
import apidrive.directory.features.imported.ImportedFiles.Origin;

/**
 * Takes out of a space what an earlier run has brought, and Nextcloud no longer has there. It goes to the trash, and
 * what people have written on the drive stays.
 *
 * @param wanted    the ids that Nextcloud has in this space
 * @param elsewhere the ids whose copies are deleted for good instead. Nextcloud still has them, but in a place that
 *                  the members of this space may not be allowed to see
 */
record Removals(DriveSpace space, Transfers transfers, Report report, Set<Long> wanted, Set<Long> elsewhere) {
    private static final Report.Reason KEPT = new Report.Reason(
            "These stay on the drive although Nextcloud no longer has them there, because people have worked on them.",
            "Move or delete them, above all if they are restricted in Nextcloud by now.");

    void removeFrom(DriveEntry folder) throws InterruptedException {
        for (DriveEntry entry : folder.children()) {
            Optional<Long> gone = id(entry).filter(id -> !wanted.contains(id));
            if (gone.isPresent() && entry.all().noneMatch(this::mustStay)) {
                remove(entry, gone.get());
            } else {
                gone.ifPresent(_ -> report.add(KEPT, space.label(entry.path())));
                removeFrom(entry);
            }
        }
    }

    private void remove(DriveEntry entry, long id) throws InterruptedException {
        if (!elsewhere.contains(id)) {
            deleteForGoodIn(entry);
        }
        if (transfers.run(space.label(entry.path()), () -> space.remove(id, entry.path(), elsewhere.contains(id)))) {
            entry.leaveFolder();
        }
    }

    private void deleteForGoodIn(DriveEntry folder) throws InterruptedException {
        for (DriveEntry entry : folder.children()) {
            Optional<Long> moved = id(entry).filter(elsewhere::contains);
            if (moved.isPresent()) {
                remove(entry, moved.get());
            } else {
                deleteForGoodIn(entry);
            }
        }
    }

    private boolean mustStay(DriveEntry entry) {
        return entry.origin().map(origin -> origin.isChanged() || wanted.contains(origin.fileId()))
                .orElse(entry.isFile());
    }

    private static Optional<Long> id(DriveEntry entry) {
        return entry.origin().map(Origin::fileId);
    }
}
