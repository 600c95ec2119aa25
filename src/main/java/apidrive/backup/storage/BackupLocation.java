package apidrive.backup.storage;

import static apidrive.common.problem.Problem.MALFORMED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.client.cli.CommandFailure;
import apidrive.client.cli.ExitCode;
import apidrive.piece.cloud.CloudSettings;

/**
 * Says where a backup is. {@link #toString} hides the keys.
 *
 * @param name the path of a folder, or {@code s3://BUCKET/FOLDER}; a folder has no region and no keys
 * @param url  the address of the S3 server; for a folder that of its node, or empty
 */
public record BackupLocation(String name, String url, String region, String accessKey, String secretKey) {
    /** For the help of commands. */
    public static final String HELP = "A folder, or s3://BUCKET/FOLDER with the variables AWS_ENDPOINT_URL, "
            + "AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and, if needed, AWS_REGION.";

    private static final Pattern BUCKET = Pattern.compile("s3://([^/]+)((?:/\\w[\\w.-]{0,99}){0,8})/?");

    public static BackupLocation of(Path folder) {
        return new BackupLocation(folder.toString(), "", "", "", "");
    }

    /** Reads an argument of a command as {@link #HELP} says. Throws a {@link CommandFailure}. */
    public static BackupLocation ofArgument(String name) {
        return !name.startsWith("s3:") ? of(Path.of(name)) : new BackupLocation(name, variable("AWS_ENDPOINT_URL"),
                System.getenv().getOrDefault("AWS_REGION", ""), variable("AWS_ACCESS_KEY_ID"),
                variable("AWS_SECRET_ACCESS_KEY"));
    }

    public boolean isBucket() {
        return name.startsWith("s3:");
    }

    /** Opens the target, and does not contact it yet. Throws MALFORMED. */
    public BackupTarget open() throws IOException {
        if (!isBucket()) {
            return new FolderTarget(Path.of(name));
        }
        Matcher parts = BUCKET.matcher(name);
        if (!parts.matches()) {
            throw MALFORMED.because("a bucket and its folder have only letters, digits, dots and hyphens");
        }
        Map<String, String> values = Map.of("Url", url, "Bucket", parts.group(1), "Region", region,
                "AccessKey", accessKey, "SecretKey", secretKey);
        CloudSettings settings = CloudSettings.ofBucket(values);
        return new BucketTarget(name, settings.newAddress().settings(), settings.secrets(),
                (parts.group(2) + "/").substring(1));
    }

    @Override
    public String toString() {
        return name;
    }

    private static String variable(String name) {
        return Optional.ofNullable(System.getenv(name))
                .orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "A bucket needs the variable " + name + "."));
    }
}
