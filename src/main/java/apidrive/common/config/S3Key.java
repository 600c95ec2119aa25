package apidrive.common.config;

import java.util.List;

/**
 * An S3 access key from the settings, which {@link #toString()} shows without its secret.
 *
 * @param buckets the names of the buckets to create for it
 */
public record S3Key(String id, String secret, List<String> buckets) {
    @Override
    public String toString() {
        return id;
    }
}
