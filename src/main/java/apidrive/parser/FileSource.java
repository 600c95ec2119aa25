package apidrive.parser;

/** The bytes of a file, from which the node answers the reads of a parser process. */
public record FileSource(long size, Ranges ranges) {
    /** Reads parts of the file. */
    @FunctionalInterface
    public interface Ranges {
        /** Returns the bytes from {@code from}, inclusive, to {@code to}, exclusive. */
        byte[] read(long from, long to);
    }
}
