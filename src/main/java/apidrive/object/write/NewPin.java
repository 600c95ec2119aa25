package apidrive.object.write;

import java.time.InstantSource;
import java.util.UUID;

import apidrive.cluster.release.PendingReleases;
import apidrive.common.owner.Owner;
import apidrive.common.sql.Database;

/**
 * The pin that the chunks of a new object get while they are stored. Until a transaction of the directory records it,
 * the writer is responsible for releasing it.
 *
 * @param directory the database in which a release is recorded
 * @param owner     whose deleted bytes the chunks become if the pin is released
 */
public record NewPin(UUID id, Owner owner, Database directory, InstantSource clock) {
    /**
     * Releases the pin, under which about {@code bytes} were stored, unless the directory has recorded it. Never
     * throws: an error is added to {@code failure}, and {@link apidrive.cluster.release.PinCollectorJob} then finds
     * the pin.
     */
    void releaseAfter(Throwable failure, long bytes) {
        try {
            PendingReleases.add(directory, new PendingReleases.Deleted(id, owner.id(), bytes), clock.instant());
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
