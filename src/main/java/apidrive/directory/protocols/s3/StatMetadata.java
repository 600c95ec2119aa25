package apidrive.directory.protocols.s3;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import apidrive.directory.files.version.FileStat;
import apidrive.directory.files.version.FileVersion;

/**
 * Converts between a {@link FileStat} and the S3 metadata in which rclone keeps it: {@code mtime} in decimal seconds
 * since 1970, and {@code mode} in octal. Other programs may use these names for anything, so a value in another form
 * is neither refused nor replaced.
 */
public final class StatMetadata {
    private static final String MTIME = "mtime";
    private static final String MODE = "mode";
    private static final Pattern FILE_MODE = Pattern.compile("0?(10[0-7])?[0-7]{3}");
    private static final int OWNER_EXECUTES = 0100;

    private StatMetadata() {
    }

    /** Returns the metadata of a version, with the date and the executable bit that other protocols have set. */
    public static Map<String, String> of(FileVersion version) {
        Map<String, String> metadata = new HashMap<>(version.metadata());
        FileStat sent = stat(metadata);
        if (sent.modifiedAt().map(time -> !time.equals(version.modifiedAt())).orElse(!metadata.containsKey(MTIME))) {
            version.stat().seconds().ifPresent(seconds -> metadata.put(MTIME, seconds));
        }
        if (sent.isExecutable().isPresent() && sent.isExecutable().get() != version.isExecutable()) {
            metadata.put(MODE, Integer.toOctalString(Integer.parseInt(metadata.get(MODE), 8) ^ OWNER_EXECUTES));
        } else if (version.isExecutable()) {
            metadata.putIfAbsent(MODE, "100755");
        }
        return metadata;
    }

    static FileStat stat(Map<String, String> metadata) {
        return new FileStat(Optional.ofNullable(metadata.get(MTIME)).flatMap(FileStat::parseSeconds),
                Optional.ofNullable(metadata.get(MODE)).filter(FILE_MODE.asMatchPredicate())
                        .map(mode -> (Integer.parseInt(mode, 8) & OWNER_EXECUTES) != 0));
    }
}
