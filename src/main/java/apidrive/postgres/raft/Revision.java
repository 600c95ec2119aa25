package apidrive.postgres.raft;

/** The bytes of one version. As an operation in the log, it replaces the version before it and no other. */
record Revision(long version, byte[] bytes) {
    static final int MAX_BYTES = 65_536;
    /** Follows no version, so as an operation it only reads. */
    static final Revision NONE = new Revision(0, new byte[0]);

    Revision {
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException("a value has at most " + MAX_BYTES + " bytes, not " + bytes.length);
        }
    }

    boolean isRead() {
        return version == NONE.version;
    }
}
