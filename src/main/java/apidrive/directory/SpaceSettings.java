package apidrive.directory;

import java.util.Optional;

import apidrive.directory.store.StoragePolicy;

/**
 * How a private space stores new files.
 *
 * @param historyDays    how long replaced versions and the trash are kept, 1 to 365
 * @param copies         copies in the network, 1 to 8, unless a client overrides it; empty for the network's default
 * @param keepsS3History whether S3 leaves history also in the buckets that it has created
 */
public record SpaceSettings(int historyDays, Optional<Integer> copies, boolean isCompressed, boolean keepsS3History) {
    public static final int MAX_HISTORY_DAYS = 365;
    /** The default of the column {@code history_days}. */
    public static final int DEFAULT_HISTORY_DAYS = 30;

    public SpaceSettings withCopies(Optional<Integer> newCopies) {
        return new SpaceSettings(historyDays, newCopies, isCompressed, keepsS3History);
    }

    /** Whether a space keeps less history or fewer copies with these settings than by default. */
    boolean isBelowDefaults() {
        return historyDays < DEFAULT_HISTORY_DAYS
                || copies.filter(count -> count < StoragePolicy.DEFAULT.layout().pieces()).isPresent();
    }
}
