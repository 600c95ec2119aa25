package apidrive.object;

/** How the bytes of a private content are stored: encrypted with this key, and possibly compressed before that. */
public record ContentEncoding(ContentKey key, boolean isCompressed) {
}
