package apidrive.cluster.replication.write;

/**
 * How many copies a write needs, and how many of them it waits for.
 *
 * @param copies      copies that the network should eventually have, 1 to 8
 * @param ack         copies that must be durable before the write is confirmed, 1 to {@code copies}
 * @param isRequested whether the client asked for this number of copies
 */
public record WriteConcern(int copies, int ack, boolean isRequested) {
    /** An {@code ack} above {@code copies} means all copies. */
    public WriteConcern {
        ack = Math.min(ack, copies);
    }

    /** A write concern that comes from the settings. */
    public WriteConcern(int copies, int ack) {
        this(copies, ack, false);
    }

    /** Returns a write concern with this number of copies, unless the client asked for a number. */
    public WriteConcern withDefault(int defaultCopies) {
        return isRequested ? this : new WriteConcern(defaultCopies, ack);
    }
}
