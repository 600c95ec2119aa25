package apidrive.object.write;

import java.util.UUID;

import apidrive.manifest.StoredObject;
import apidrive.problem.ProblemException;

/** Records a new object, so that its pin keeps the chunks. */
public interface ObjectCommitter<T> {
    /** Returns a new pin, which the chunks get while they are stored. */
    UUID newPin();

    /**
     * Records the object, durably. If it throws a refusal ({@link apidrive.problem.Problem#isRefusal}), it has
     * recorded nothing; after other failures that is not known.
     */
    T commit(StoredObject object, UUID pin);

    /** Releases a pin that no object needs. */
    void release(UUID pin);

    /**
     * Releases the pin after a failure, unless {@link #commit} may have recorded the object: then nodes ask for the
     * pin later ({@link apidrive.replication.release.PinCollectorJob}).
     */
    default void releaseAfter(Throwable failure, UUID pin, boolean isRecording) {
        boolean isRefusal = failure instanceof ProblemException refused && refused.problem().isRefusal();
        if (!isRecording || isRefusal) {
            try {
                release(pin);
            } catch (RuntimeException e) {
                failure.addSuppressed(e);
            }
        }
    }
}
