package apidrive.parser;

import java.util.Arrays;

/** Files in memory, for the tests of parsers. */
public final class FileSources {
    private FileSources() {
    }

    public static FileSource of(byte[] bytes) {
        return new FileSource(bytes.length, (from, to) -> Arrays.copyOfRange(bytes, (int) from, (int) to));
    }
}
