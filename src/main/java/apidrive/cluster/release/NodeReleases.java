package apidrive.cluster.release;

import static apidrive.common.problem.Problem.DIRECTORY_UNAVAILABLE;

import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;

import apidrive.chunk.Releases;

/** A node's part in releases: it accepts those of any directory, and answers for the one it serves. Thread-safe. */
public final class NodeReleases {
    /**
     * The directory that this node serves.
     *
     * @param signer returns at once; empty while the directory is away, and on a storage node
     */
    public record Served(DirectoryPins pins, Supplier<Optional<DirectorySigner>> signer) {
    }

    private final Releases releases;
    private final DirectoryEpochs epochs;
    private final Served served;
    private final InstantSource clock;

    public NodeReleases(Releases releases, DirectoryEpochs epochs, Served served, InstantSource clock) {
        this.releases = releases;
        this.epochs = epochs;
        this.served = served;
        this.clock = clock;
    }

    /**
     * Records a release; {@link PinDeletionJob} then deletes the chunks. Throws FORBIDDEN if it is forged, names a pin
     * of another directory, or is from an old epoch.
     */
    public void accept(Release release) {
        release.verify();
        epochs.requireCurrent(release.signature());
        releases.add(release.pins(), clock.instant());
    }

    /** Returns which of these pins this node's directory has released. Throws DIRECTORY_UNAVAILABLE. */
    public Release released(Collection<UUID> pins) {
        // the epoch is read first: what was true before a restore must not be signed with the epoch after it
        DirectorySigner signer = served.signer().get()
                .orElseThrow(() -> DIRECTORY_UNAVAILABLE.because("this server cannot ask the directory about pins"));
        List<UUID> own = pins.stream().filter(pin -> PinId.isOwnedBy(pin, signer.key().id())).toList();
        return Release.sign(signer, served.pins().released(own));
    }

    /** Whether this node can ask the directory of the pin over a connection of its own now. */
    boolean serves(UUID pin) {
        return served.signer().get().filter(signer -> PinId.isOwnedBy(pin, signer.key().id())).isPresent();
    }

    /** Whether the pin belongs to the directory of this node's drive, which may be away. */
    boolean isOfOwnDrive(UUID pin) {
        return epochs.ownDirectory().filter(directory -> PinId.isOwnedBy(pin, directory)).isPresent();
    }

    /** Records as released the pins of a directory that has left an open network. */
    void abandon(Collection<UUID> pins) {
        releases.add(pins, clock.instant());
    }
}
