package apidrive.drive;

import static apidrive.common.problem.Problem.FILE_EXISTS;

import java.io.IOException;
import java.util.Optional;

import apidrive.common.problem.ProblemException;
import apidrive.common.sql.SqlFailure;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Caller;
import apidrive.directory.files.change.Directory;
import apidrive.directory.files.change.FolderCopy;
import apidrive.directory.files.listing.Entry;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.files.version.Precondition;
import apidrive.directory.files.version.WrittenVersion;
import apidrive.directory.protocols.dav.DeadProperties;
import apidrive.drive.upload.ContentWriter;
import apidrive.drive.upload.Upload;
import apidrive.object.read.RangeReader;
import apidrive.object.write.UploadPreconditions;

/**
 * One copy to another space, or one move to or from a public space. The bytes are stored again, file by file, without
 * older versions and shares. After a failure, the original is unchanged and the finished copies stay.
 *
 * @param condition the condition on {@code from}
 * @param overwrite the condition on which an existing file gets a new version, and an existing folder is merged; if
 *                  empty, they cause FILE_EXISTS
 * @param replacesProperties whether an existing file loses its WebDAV properties to those of the source
 */
record SpaceTransfer(ContentWriter contents, Caller caller, FilePath from, FilePath to, Precondition condition,
        Optional<Precondition> overwrite, boolean replacesProperties) {
    /** Copies a version of the file, or the folder, with its WebDAV properties. */
    FilePath copy(Optional<Integer> version) throws IOException {
        return transfer(version, false);
    }

    /**
     * Copies, then leaves the original in the trash, where older versions and concurrent changes can be restored. The
     * caller has {@linkplain Directory#requireSource checked} that the original may be moved.
     */
    FilePath move() throws IOException {
        return transfer(Optional.empty(), true);
    }

    private FilePath transfer(Optional<Integer> version, boolean isMove) throws IOException {
        Directory directory = services().directory();
        directory.requireSource(from, to, caller, condition, false);
        try {
            boolean isNew = from.isFolder() ? copyFolder() : copyFile(from, open(version), to).isNew();
            if ((isNew || replacesProperties) && !from.isTop()) {
                new DeadProperties(directory).copy(from, to, caller);
            }
            if (isMove) {
                services().trash().addMoved(from, caller, condition);
            }
            return to;
        } catch (ProblemException | SqlFailure e) {
            throw FolderCopy.interrupted(e);
        }
    }

    /** Returns false if the folder existed. */
    private boolean copyFolder() throws IOException {
        boolean isNew = services().directory().createFolder(to, caller);
        if (!isNew && overwrite.isEmpty()) {
            throw exists(to);
        }
        Iterable<Entry> entries = services().listing().all(from, caller, "", true)::iterator;
        for (Entry entry : entries) {
            contents.admission().requireNotCancelled();
            if (entry.isFolder()) {
                services().directory().createFolder(to.resolve(entry.path()), caller);
            } else {
                FilePath file = from.resolve(entry.path());
                copyFile(file, services().listing().open(file, caller, Optional.empty()), to.resolve(entry.path()));
            }
        }
        return isNew;
    }

    /** Checks the condition again, because the file may have a newer version by now. */
    private FileVersion open(Optional<Integer> number) {
        FileVersion version = services().listing().open(from, caller, number);
        if (number.isEmpty()) {
            condition.require(Optional.of(version));
        }
        return version;
    }

    private WrittenVersion copyFile(FilePath file, FileVersion version, FilePath copy) throws IOException {
        Precondition onCopy = overwrite.orElse(existing -> {
            if (existing.isPresent()) {
                throw exists(copy);
            }
        });
        long size = version.object().size();
        try (RangeReader all = services().open(file, version, caller, contents.admission()).openRange(0, size)) {
            Upload upload = new Upload(all.stream(), size, version.object().label().withFileName(copy.name()),
                    version.metadata(), UploadPreconditions.NONE, version.statOfCopy());
            return contents.store(contents.check(copy, size, onCopy), upload)
                    .commit(draft -> services().directory().put(copy, caller, onCopy, draft));
        }
    }

    private Services services() {
        return contents.services();
    }

    private static ProblemException exists(FilePath path) {
        return FILE_EXISTS.because("'" + path + "' exists already");
    }
}
