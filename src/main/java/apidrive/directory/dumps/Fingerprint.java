package apidrive.directory.dumps;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

import apidrive.common.wire.Digest;
import com.google.common.hash.Hashing;

/**
 * Hashes the rows of a dump while it is written, and counts its files. Equal hashes show that a dump is not needed,
 * without triggers that would slow down every write. The order of the rows does not matter. For one thread.
 */
final class Fingerprint {
    /** Columns that reading, checking and folding update. They are dumped, but are no reason for a dump. */
    private static final Set<String> IGNORED =
            Set.of("used_at", "verified_at", "checked_at", "healthy_at", "position", "files");

    private final StringBuilder earlierTables = new StringBuilder();
    private long sum;
    private long files;

    /** Begins the next table; returns the consumer of its rows. Each is a line of COPY's text, and is overwritten. */
    Consumer<byte[]> beginTable(String table, List<String> columns) {
        earlierTables.append(sum).append(' ');
        sum = 0;
        boolean[] isHashed = new boolean[columns.size()];
        for (int column = 0; column < isHashed.length; column++) {
            isHashed[column] = !IGNORED.contains(columns.get(column));
        }
        int setInFiles = table.equals("entry") ? columns.indexOf("version") : -1;
        return row -> add(row, isHashed, setInFiles);
    }

    /** The hash of all rows so far. */
    String text() {
        return Digest.ofText(earlierTables.toString() + sum).toString();
    }

    /** The number of files so far, including those in the trash. */
    long files() {
        return files;
    }

    private void add(byte[] row, boolean[] isHashed, int setInFiles) {
        int length = 0;
        int column = 0;
        for (int at = 0; at < row.length; at++) {
            byte next = row[at];
            if (isHashed[column]) {
                row[length++] = next;
            }
            if (next == '\t') {
                column++;
                if (column == setInFiles && row[at + 1] != '\\') {  // null is \N
                    files++;
                }
            }
        }
        sum += Hashing.farmHashFingerprint64().hashBytes(row, 0, length).asLong();
    }
}
