package apidrive.directory.files.change;

import java.util.Optional;

import apidrive.directory.base.path.FilePath;
import apidrive.directory.base.right.Right;
import apidrive.directory.base.right.Rights;
import apidrive.directory.files.log.EntryPath;
import apidrive.directory.files.version.FileVersion;

/** A file or folder that the caller may see, and that is about to be moved or deleted. */
public record ChangeTarget(LockedPath locked) {
    public int space() {
        return locked.found().space();
    }

    public FilePath path() {
        return locked.path();
    }

    public long entry() {
        return locked.found().last();
    }

    /** The number of the folder that contains it. */
    public long folder() {
        return entryPath().entries().get(path().keys().size() - 1);
    }

    /** The current version of a file; empty for a folder. */
    public Optional<FileVersion> current() {
        return locked.version();
    }

    public Rights rights() {
        return locked.found().rights();
    }

    public EntryPath entryPath() {
        return EntryPath.of(locked.found());
    }

    /** Throws FORBIDDEN unless the caller has these rights. */
    public void require(Right... needed) {
        rights().require(path(), needed);
    }
}
