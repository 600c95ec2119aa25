package apidrive.wire;

/** What a node can recognise of the files that clients encrypt. The page "Encryption format" has the rest. */
public final class EncryptedForm {
    /** The media type of every file in an encrypted space. */
    public static final String MEDIA_TYPE = "application/vnd.apidrive.encrypted";
    /** The end of every name in an encrypted space; the digit is the version of the format. */
    public static final String NAME_SUFFIX = ".e1";
    public static final int KEY_ID_BYTES = 16;
    /** An uncompressed point of P-256 (SEC 1 §2.3.3). */
    public static final int PUBLIC_KEY_BYTES = 65;

    private EncryptedForm() {
    }
}
