package apidrive.client.files.sync;

import java.io.IOException;
import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.Optional;

import apidrive.client.cli.Progress;
import apidrive.client.files.FileMetadata;

/**
 * The steps of a sync that depend on which side is the drive. Paths are relative, as in
 * {@link apidrive.client.files.copy.LocalListing}. Listings leave out the excluded paths.
 *
 * @param <S> a listed file or folder of the source
 * @param <T> a listed file or folder of the target
 */
interface SyncDirection<S, T> {
    /**
     * Lists the source; throws if it is not a folder. Reports a failure for each part that it cannot list. Adds the
     * entries that it skips to {@code excluded}, so that they do not count as deleted.
     */
    NavigableMap<String, S> listSource(Exclusions excluded) throws IOException, InterruptedException;

    /** Lists the target; empty if it does not exist. Reports a failure for each part that it cannot list. */
    NavigableMap<String, T> listTarget(Exclusions excluded) throws IOException, InterruptedException;

    long size(S file);

    /** Returns the {@link SyncState#path} of the two folders. */
    Path statePath() throws IOException;

    /** Returns the fingerprint of a file of the source. */
    Fingerprint sourceBytes(S file) throws IOException, InterruptedException;

    /** Returns the fingerprint of a file of the target; empty if it is gone or not a regular file. */
    Optional<Fingerprint> targetBytes(T existing) throws IOException, InterruptedException;

    FileMetadata sourceMetadata(S file) throws IOException;

    FileMetadata targetMetadata(T existing) throws IOException;

    /**
     * Copies a file, and returns what the target has made of {@code metadata}; empty if it has the bytes already. If
     * the target has a file other than {@code replaceable}, saves it as a {@link ConflictCopy} first. Thread-safe.
     */
    Optional<FileMetadata> copy(String path, S file, FileMetadata metadata, Optional<T> replaceable, Progress progress)
            throws IOException, InterruptedException;

    /**
     * Changes the date or executable bit of a file of the target, and returns the values that it then has; empty if
     * the change has to wait for a later run. Thread-safe.
     */
    Optional<FileMetadata> touch(String path, T existing, FileMetadata changes, Progress progress)
            throws IOException, InterruptedException;

    /** Creates a folder of the source in the target, with its parents. Thread-safe. */
    void createFolder(String path, S folder) throws IOException, InterruptedException;

    /** Whether an unfinished copy has left this file in the target. */
    boolean isPartial(T existing);

    /** Whether a file or folder of the target may be deleted, given that the source does not list its path. */
    boolean isDeletable(String path, T existing) throws IOException;

    /**
     * Deletes a file or an empty folder of the target. Returns false if it is gone, or a folder that is not empty.
     * Throws {@link apidrive.client.files.FileChanged} if the file is no longer as it was listed.
     */
    boolean delete(String path, T existing) throws IOException, InterruptedException;
}
