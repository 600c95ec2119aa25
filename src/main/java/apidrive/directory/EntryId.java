package apidrive.directory;

/** Identifies a file or folder, also after it is renamed or moved within its space. An id gives no rights. */
public record EntryId(int space, long entry) {
}
