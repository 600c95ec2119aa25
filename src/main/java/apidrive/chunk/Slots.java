package apidrive.chunk;

/** The number of slots of a node, and how many are in use. */
public record Slots(long total, long used) {
    /** Returns the number of free slots; 0 if the setting was lowered below the number in use. */
    public long free() {
        return Math.max(0, total - used);
    }
}
