package apidrive.common.wire;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** What a node can recognise of the files that clients encrypt. The page "Encryption format" has the rest. */
public final class EncryptedForm {
    /** The media type of every file in an encrypted space. */
    public static final String MEDIA_TYPE = "application/vnd.apidrive.encrypted";
    public static final int KEY_ID_BYTES = 16;
    /** An uncompressed point of P-256 (SEC 1 §2.3.3). */
    public static final int PUBLIC_KEY_BYTES = 65;
    private static final int KEY_ID_BYTES_IN_NAME = 4;  // tells a key from the earlier keys of its space
    /** Matches an encrypted name, whichever key it has. The shortest has 59 characters before its suffix. */
    public static final Pattern NAME =
            Pattern.compile("[\\w-]{59,}\\.[0-9a-f]{" + 2 * KEY_ID_BYTES_IN_NAME + "}\\.e1");

    private EncryptedForm() {
    }

    /** Returns the end of every name under a key: the start of the key's id, and the version of the format. */
    public static String nameSuffix(byte[] keyId) {
        return "." + HexFormat.of().formatHex(keyId, 0, KEY_ID_BYTES_IN_NAME) + ".e1";
    }
}
