package apidrive.directory.files.space;

import java.util.Optional;

/**
 * How a private space stores new files.
 *
 * @param historyDays    how long replaced versions and the trash are kept, 1 to 365
 * @param copies         copies in the network, 1 to 8, unless a client overrides it; empty for the network's default
 * @param keepsS3History whether S3 leaves history also in the buckets that it has created
 * @param searchesContents whether the words in its files are indexed, if the policy of the drive turns that on
 */
public record SpaceSettings(int historyDays, Optional<Integer> copies, boolean isCompressed, boolean keepsS3History,
        boolean searchesContents) {
    public static final int MAX_HISTORY_DAYS = 365;

    public SpaceSettings withCopies(Optional<Integer> newCopies) {
        return new SpaceSettings(historyDays, newCopies, isCompressed, keepsS3History, searchesContents);
    }
}
