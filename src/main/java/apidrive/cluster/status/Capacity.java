package apidrive.cluster.status;

/** The total and free storage for files, in bytes. */
public record Capacity(long total, long free) {
}
