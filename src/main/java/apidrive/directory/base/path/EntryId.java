package apidrive.directory.base.path;

/** Identifies a file or folder, even after it is renamed or moved within its space. An id grants no rights. */
public record EntryId(int space, long entry) {
}
