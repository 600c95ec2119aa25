package apidrive.directory.files.version;

import apidrive.directory.files.log.EntryPath;

/** A version that was written, whether the file is new, and the file. */
public record WrittenVersion(FileVersion version, boolean isNew, EntryPath file) {
}
