package apidrive.api.dav;

import java.util.Optional;

import apidrive.common.wire.Digest;
import apidrive.directory.files.log.FolderTotal;
import apidrive.directory.files.version.FileVersion;
import apidrive.directory.protocols.dav.Resource;

/** The entity tags of WebDAV: the first digits of a file's SHA-256 or composite hash, or the tag of a folder. */
public final class EntityTags {
    /** The test suite litmus limits its If header to 200 bytes, which is too short for all 64 digits. */
    private static final int DIGITS = 48;

    private EntityTags() {
    }

    /** Returns the tag of a file, or of a folder that was read with its total. */
    public static Optional<String> find(Resource resource) {
        return resource.version().map(EntityTags::of).or(() -> resource.total().map(FolderTotal::entityTag));
    }

    /** Returns the strong tag, in its quotes. */
    public static String of(FileVersion version) {
        String tag = version.object().tag();
        return '"' + tag.substring(0, DIGITS) + tag.substring(2 * Digest.BYTES) + '"';
    }
}
