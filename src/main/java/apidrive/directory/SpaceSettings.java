package apidrive.directory;

import java.util.Optional;

import apidrive.directory.store.StoragePolicy;

/**
 * How a private space stores new files.
 *
 * @param maxVersions versions that are kept of each file, 1 to 1,000
 * @param copies      copies in the network, 1 to 8, unless a client overrides it; empty for the network's default
 */
public record SpaceSettings(int maxVersions, Optional<Integer> copies, boolean isCompressed) {
    public static final int MAX_VERSIONS = 1_000;
    /** The default of the column {@code max_versions}. */
    public static final int DEFAULT_VERSIONS = 10;

    /** Whether a space keeps fewer versions or copies with these settings than by default. */
    boolean isBelowDefaults() {
        return maxVersions < DEFAULT_VERSIONS
                || copies.filter(count -> count < StoragePolicy.DEFAULT.layout().pieces()).isPresent();
    }
}
