package apidrive.common.config;

import java.util.List;
import java.util.regex.Pattern;

/**
 * An S3 access key from the settings, which {@link #toString()} shows without its secret.
 *
 * @param buckets the names of the buckets to create for it
 */
public record S3Key(String id, String secret, List<String> buckets) {
    /** The ids that people may choose; MinIO has the same minimum. */
    public static final Pattern ID = Pattern.compile("[\\w.@+=-]{3,128}");
    public static final String ID_RULE = "must be 3 to 128 letters, digits, or characters of _.@+=-";
    /** The secrets that people may choose; MinIO has the same minimum. */
    public static final Pattern SECRET = Pattern.compile("[!-~]{8,128}");
    public static final String SECRET_RULE = "must be 8 to 128 printable ASCII characters, without spaces";

    @Override
    public String toString() {
        return id;
    }
}
