package apidrive.legacy.cloudstrype.files;

/** The slots of all servers together, and how many are in use. */
public record NetworkSlots(long total, long used) {
}
