package apidrive.backup.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * The files of a backup, with names such as {@code points/3/index}. Each read sees all earlier writes. A missing file
 * causes {@link java.nio.file.NoSuchFileException}; a target that cannot be reached causes a
 * {@link apidrive.client.cli.CommandFailure}. {@code toString} names the target for people. Thread-safe.
 */
public interface BackupTarget extends Closeable {
    /** The folder of the restore points. */
    String POINTS = "points/";

    /** Prepares a new target for its first backup. */
    void create() throws IOException;

    /** Excludes other writers until {@link #close}; returns false if this kind of target cannot do that. */
    boolean lock() throws IOException;

    /** Returns the names and sizes of all files below a folder, whose name ends in a slash. */
    Map<String, Long> list(String folder) throws IOException;

    /** Returns a local file with the stored bytes, which can be read until {@link #close}. */
    Path fetch(String name) throws IOException;

    /** Returns at most {@code maxBytes} of one entry of a ZIP file, without fetching the rest. */
    byte[] readEntry(String name, String entry, int maxBytes) throws IOException;

    /** Returns a local path at which to write a file for {@link #store}. The target may show it under this name. */
    Path draft(String name) throws IOException;

    /** Stores a {@link #draft} durably and atomically. A draft of another name may be gone afterwards. */
    void store(Path draft, String name) throws IOException;

    /** Deletes a file, if it exists; returns false if the target forbids that. */
    boolean delete(String name) throws IOException;
}
