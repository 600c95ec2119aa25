package apidrive.api.dav;

import apidrive.directory.FileVersion;

/** The entity tags of WebDAV: the first digits of a file's SHA-256. */
final class EntityTags {
    /** The test suite litmus limits its If header to 200 bytes, which is too short for all 64 digits. */
    private static final int DIGITS = 48;

    private EntityTags() {
    }

    /** Returns the strong tag, in its quotes. */
    static String of(FileVersion version) {
        return '"' + version.object().digests().sha256().substring(0, DIGITS) + '"';
    }
}
