package apidrive.legacy.dtfc;

import java.util.Arrays;
import java.util.Optional;

/** The reason why dtfc clients cannot read a given SHA-512, whether or not the network has its bytes. */
public enum Tombstone {
    /** Set by an administrator. */
    FORBIDDEN(403),
    /** Set by an administrator. */
    HIDDEN(404),
    /** A client deleted the bytes. */
    DELETED(410);

    private final int status;

    Tombstone(int status) {
        this.status = status;
    }

    public int status() {
        return status;
    }

    public static Optional<Tombstone> of(long status) {
        return Arrays.stream(values()).filter(tombstone -> tombstone.status == status).findFirst();
    }
}
