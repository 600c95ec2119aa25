package apidrive.common.name;

import java.util.regex.Pattern;

/** The rules for the names of S3 buckets. */
public final class BucketName {
    /** The rule of {@link #isHostName}, for an error. */
    public static final String RULE = "The name of a bucket has 3 to 255 letters, digits, dots and hyphens. Each part "
            + "between dots begins and ends with a letter or digit. It is not an IP address.";

    private static final Pattern USABLE =
            Pattern.compile("(?!(\\d{1,3}\\.){3}\\d{1,3}$)\\p{Alnum}[\\w.-]{1,253}[\\w-]");
    /** What a host name cannot have (RFC 1123 §2.1). */
    private static final Pattern NOT_IN_HOST = Pattern.compile("_|\\.\\.|\\.-|-\\.|-$");

    private BucketName() {
    }

    /** Whether S3 shows a folder with this name as a bucket. */
    public static boolean isUsable(String name) {
        return USABLE.matcher(name).matches();
    }

    /** Whether a new bucket may get this name: as at Amazon, it must work in a host name. */
    public static boolean isHostName(String name) {
        return isUsable(name) && !NOT_IN_HOST.matcher(name).find();
    }
}
