package apidrive.directory.s3;

import java.util.Map;

/**
 * The parts of a version that only S3 shows.
 *
 * @param checksum the checksum that the client sent, by the name of its algorithm, such as CRC32; may be empty
 */
public record KeyAttributes(Map<String, String> tags, Map<String, String> checksum) {

    static final KeyAttributes NONE = new KeyAttributes(Map.of(), Map.of());
}
