package apidrive.backup.restore;

import java.util.List;

import apidrive.client.cli.CommandFailure;

/** Where a restore stores chunks. Methods throw a {@link CommandFailure}. Thread-safe. */
interface ChunkTarget extends AutoCloseable {
    /** Stores up to {@link apidrive.backup.restore.RestoreRoute#MAX_CHUNKS} chunks durably. May be repeated. */
    void store(List<RestoredChunk> chunks) throws InterruptedException;

    @Override
    void close();
}
