package apidrive.repair;

/**
 * The write concern of a store.
 *
 * @param copies copies that the network should have in the end, 1 to 8
 * @param ack    copies that must be durable before the store is confirmed, 1 to {@code copies}
 */
public record Wish(int copies, int ack) {
    /** An {@code ack} above {@code copies} means all copies. */
    public Wish {
        ack = Math.min(ack, copies);
    }
}
