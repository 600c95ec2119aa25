package apidrive.piece.large;

import java.util.Optional;

import apidrive.common.tree.StoredObject;
import apidrive.directory.features.store.StoragePolicies;
import apidrive.directory.features.store.StoragePolicy;
import apidrive.directory.features.store.Store;
import apidrive.directory.features.store.UploadedPieces;
import apidrive.directory.files.version.UncommittedPieces;

/** Decides which uploads go to the object store while they arrive. Thread-safe. */
public record DirectUploads(StoragePolicies policies, LargePieces large) {
    /** Smaller files and parts stay on the servers, where they are faster to read. */
    public static final int MIN_BYTES = (int) StoragePolicy.DEFAULT_MIN_BYTES;

    /**
     * Returns the object store if the policy of a private space sends an upload of this length there. For the length
     * -1, the caller must find out whether there are {@link #MIN_BYTES} bytes.
     */
    public Optional<Store> storeFor(String space, long length) {
        return length >= 0 && length < MIN_BYTES ? Optional.empty() : policies.objectStoreOf(space);
    }

    /** Begins an upload, which the caller must close. Throws STORE_UNAVAILABLE during an outage of the store. */
    public DirectUpload begin(Store store) {
        return new DirectUpload(large, store, () -> { });
    }

    /** Finishes an upload, and returns the rows that the commit of its content or part adds. */
    public UncommittedPieces finish(DirectUpload upload, StoredObject object) {
        return new UploadedPieces(object, upload.finish(), large.clock().instant());
    }
}
