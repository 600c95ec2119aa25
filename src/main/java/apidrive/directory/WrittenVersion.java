package apidrive.directory;

import apidrive.directory.log.EntryPath;

/** A version that was written, whether the file is new, and the file. */
public record WrittenVersion(FileVersion version, boolean isNew, EntryPath file) {
}
