package apidrive.app.backup;

import java.util.List;

import apidrive.client.cli.CommandFailure;
import apidrive.drive.backup.RestoredChunk;

/** Where a restore stores chunks. Methods throw a {@link CommandFailure}. Thread-safe. */
interface ChunkTarget extends AutoCloseable {
    /** Stores up to {@link apidrive.drive.backup.RestoreRoute#MAX_CHUNKS} chunks durably. May be repeated. */
    void store(List<RestoredChunk> chunks) throws InterruptedException;

    @Override
    void close();
}
