package apidrive.directory;

/** A version that was written, and whether the file is new. */
public record WrittenVersion(FileVersion version, boolean isNew) {
}
