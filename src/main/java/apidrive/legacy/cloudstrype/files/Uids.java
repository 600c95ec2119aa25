package apidrive.legacy.cloudstrype.files;

import static apidrive.common.problem.Problem.FILE_NOT_FOUND;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.directory.base.path.EntryId;
import apidrive.directory.files.version.FileVersion;

/** Formats and parses uids: 8 hexadecimal digits for the space, 16 for the entry, and optionally 8 for a version. */
final class Uids {
    private static final HexFormat HEX = HexFormat.of();
    private static final Pattern ENTRY = Pattern.compile("([0-9a-f]{8})([0-9a-f]{16})");

    private Uids() {
    }

    static String of(EntryId id) {
        return HEX.toHexDigits(id.space()) + HEX.toHexDigits(id.entry());
    }

    static String of(EntryId file, FileVersion version) {
        return of(file) + HEX.toHexDigits(version.number());
    }

    /** Throws FILE_NOT_FOUND if no file or folder can have this uid. */
    static EntryId parse(String uid) {
        Matcher parts = ENTRY.matcher(uid);
        if (!parts.matches()) {
            throw FILE_NOT_FOUND.because("the id of a file or folder has 24 hexadecimal digits");
        }
        return new EntryId(HexFormat.fromHexDigits(parts.group(1)), HexFormat.fromHexDigitsToLong(parts.group(2)));
    }
}
