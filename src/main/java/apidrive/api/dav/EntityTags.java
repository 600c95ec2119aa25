package apidrive.api.dav;

import apidrive.directory.FileVersion;

/** The entity tags of WebDAV: the first digits of a file's SHA-256. */
final class EntityTags {
    /** With all 64 digits, litmus cuts off its header If, for which it has 200 bytes. */
    private static final int DIGITS = 48;

    private EntityTags() {
    }

    /** Returns the strong tag, in its quotes. */
    static String of(FileVersion version) {
        return '"' + version.object().digests().sha256().substring(0, DIGITS) + '"';
    }
}
