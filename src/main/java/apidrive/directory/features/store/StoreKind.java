package apidrive.directory.features.store;

import java.util.Arrays;
import java.util.Optional;

import apidrive.common.text.LowerCase;

/** The implementations of {@link apidrive.piece.ByteStore}. */
public enum StoreKind {
    /** The database of a node. */
    SERVER,
    /** A desktop member: a computer that lends disk space. */
    MEMBER,
    /** The S3 bucket that keeps the large private files of the whole drive. */
    OBJECT_STORE,
    S3,
    WEBDAV,
    DROPBOX,
    ONEDRIVE,
    GOOGLE,
    BOX;

    /** The name in the API and in the database. */
    public String text() {
        return LowerCase.of(name());
    }

    /** Reads {@link #text()}; empty for any other text. */
    public static Optional<StoreKind> parse(String text) {
        return Arrays.stream(values()).filter(kind -> kind.text().equals(text)).findFirst();
    }

    /** Whether it is a bucket, a WebDAV server or an account with a provider that spaces may choose. */
    public boolean isCloud() {
        return this != SERVER && this != MEMBER && this != OBJECT_STORE;
    }
}
