package apidrive.drive.upload;

import java.util.Optional;
import java.util.function.Function;

import apidrive.directory.files.version.PrivateContent;
import apidrive.directory.files.version.VersionDraft;
import apidrive.object.write.UncommittedObject;

/** The bytes of an upload, which are safe but belong to no file yet. The caller must {@link #commit} them next. */
public final class StoredUpload {
    private final VersionDraft draft;
    private final Optional<UncommittedObject> chunks;

    /** {@code chunks} is empty if the draft has the bytes, or their pieces in the object store. */
    StoredUpload(VersionDraft draft, Optional<UncommittedObject> chunks) {
        this.draft = draft;
        this.chunks = chunks;
    }

    static StoredUpload of(UncommittedObject chunks, Optional<PrivateContent> encrypted, Upload upload) {
        return new StoredUpload(
                new VersionDraft(chunks.pin().id(), chunks.object(), encrypted, upload.metadata(), upload.stat()),
                Optional.of(chunks));
    }

    /**
     * Runs the transaction that checks everything again and records the bytes, at once and on this thread. If it is
     * refused, the bytes are deleted.
     */
    public <T> T commit(Function<VersionDraft, T> transaction) {
        return chunks.isEmpty() ? transaction.apply(draft) : chunks.get().commit(() -> transaction.apply(draft));
    }
}
