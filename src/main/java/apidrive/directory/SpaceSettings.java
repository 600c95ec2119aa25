package apidrive.directory;

import java.util.Optional;

/**
 * How a private space stores new files.
 *
 * @param maxVersions versions that are kept of each file, 1 to 1,000
 * @param copies      copies in the network, 1 to 8, unless a client overrides it; empty for the network's default
 */
public record SpaceSettings(int maxVersions, Optional<Integer> copies, boolean isCompressed) {
    public static final int MAX_VERSIONS = 1_000;
}
