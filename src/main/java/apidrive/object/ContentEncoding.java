package apidrive.object;

/** How the bytes of a private content are stored: in this layout, and then encrypted with this key. */
public record ContentEncoding(ContentKey key, Layout layout) {
    /** What the stored object contains after decryption. */
    public enum Layout {
        /** The bytes of the content. */
        PLAIN,
        /** The bytes in the format of {@link BlockCompression}. */
        COMPRESSED,
        /** A {@link PartList}: the bytes are in other objects. */
        PART_LIST
    }

    /** The encoding of an object that contains the bytes itself. */
    public ContentEncoding(ContentKey key, boolean isCompressed) {
        this(key, isCompressed ? Layout.COMPRESSED : Layout.PLAIN);
    }

    public boolean isCompressed() {
        return layout == Layout.COMPRESSED;
    }
}
