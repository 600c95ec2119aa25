package apidrive.common.config;

/** A secret key that nodes or clients share, which {@link #toString()} hides. */
public record SharedKey(byte[] bytes) {
    @Override
    public String toString() {
        return "(secret)";
    }
}
