package apidrive.backup;

import java.io.IOException;
import java.nio.file.Path;

import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import apidrive.directory.dumps.catalog.CatalogItem;

/** The drive that a backup reads. It holds back releases meanwhile. Thread-safe. */
public interface BackupSource {
    /** Writes the archive of a {@link apidrive.backup.source.Snapshot} to a new file. */
    void saveSnapshot(Path file) throws IOException, InterruptedException;

    /** Returns an encoded segment, not yet verified. Throws a {@link ProblemException} if the drive cannot read it. */
    byte[] segment(CatalogItem item, int number) throws InterruptedException;

    /** Returns the path of a file that has the item's bytes, or else the item's id. */
    String describe(CatalogItem item) throws InterruptedException;

    /** Whether a segment counts as missing after this problem, at an attempt that is numbered from 1. */
    static boolean isMissing(Problem problem, int attempt) {
        return switch (problem) {
            case OBJECT_NOT_FOUND, OBJECT_DELETED, CHUNK_NOT_FOUND, CHUNK_DAMAGED, CHUNK_BLOCKED -> true;
            // A sleeping desktop member must not cost minutes for each of its files.
            case CHUNK_UNAVAILABLE, STORE_UNAVAILABLE -> attempt > 1;
            default -> false;
        };
    }
}
