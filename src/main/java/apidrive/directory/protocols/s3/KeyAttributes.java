package apidrive.directory.protocols.s3;

import java.util.Map;

import apidrive.directory.features.access.CannedAcl;

/**
 * The parts of a version that only S3 shows.
 *
 * @param checksum the checksum that the client sent, by the name of its algorithm, such as CRC32; may be empty
 * @param acl      the ACL that a write gives; only {@link Keys#acl} reads it back
 */
public record KeyAttributes(Map<String, String> tags, Map<String, String> checksum, CannedAcl acl) {
    static final KeyAttributes NONE = new KeyAttributes(Map.of(), Map.of());

    /** The attributes of a private object. */
    public KeyAttributes(Map<String, String> tags, Map<String, String> checksum) {
        this(tags, checksum, CannedAcl.PRIVATE);
    }
}
