package apidrive.parser;

import java.util.Arrays;

/** The bytes of a file, from which the node answers the reads of a parser process. */
public record FileSource(long size, Ranges ranges) {
    /** A file that is in memory. */
    public static FileSource of(byte[] bytes) {
        return new FileSource(bytes.length, (from, to) -> Arrays.copyOfRange(bytes, (int) from, (int) to));
    }

    /** Reads parts of the file. */
    @FunctionalInterface
    public interface Ranges {
        /** Returns the bytes from {@code from}, inclusive, to {@code to}, exclusive. */
        byte[] read(long from, long to);
    }
}
