package apidrive.testing;

import java.io.IOException;
import java.io.RandomAccessFile;

import apidrive.common.sql.Database;

/** Damages the files of a running PostgreSQL on this machine. */
public final class PageFiles {
    private static final String FILE = "SELECT current_setting('data_directory') || '/' || pg_relation_filepath(?)";
    private static final int PAGE_BYTES = 8_192;
    private static final int FLAGS_BYTE = 11;  // PostgreSQL refuses a page with unknown flags even without checksums

    private PageFiles() {
    }

    /** Flips a bit in the last page of a table or index. The page in the shared buffers stays good. */
    public static void flipBit(Database superuser, String relation) throws IOException {
        String path = superuser.first(FILE, row -> row.getString(1), relation).orElseThrow();
        try (RandomAccessFile file = new RandomAccessFile(path, "rw")) {
            long position = file.length() - PAGE_BYTES + FLAGS_BYTE;
            file.seek(position);
            int old = file.read();
            file.seek(position);
            file.write(old ^ 1);
        }
    }
}
