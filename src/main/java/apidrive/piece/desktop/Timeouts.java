package apidrive.piece.desktop;

import java.time.Duration;

/**
 * How long a node waits for a member before it closes the connection.
 *
 * @param hello   for the TLS handshake and the GUID
 * @param write   for sending one command
 * @param header  for the header of the reply, once the command is sent and all earlier ones are answered
 * @param payload for the rest of the reply
 * @param ping    the time without a command after which the node sends PING
 */
record Timeouts(Duration hello, Duration write, Duration header, Duration payload, Duration ping) {
    /** Cloudstrype's values. It has no limit for the hello. */
    static final Timeouts DEFAULT = new Timeouts(Duration.ofSeconds(10), Duration.ofSeconds(5), Duration.ofSeconds(5),
            Duration.ofSeconds(10), Duration.ofSeconds(30));
    private static final int EXTENDED_FACTOR = 4;

    /** Returns longer limits, because {@code apidrive member} waits for its disk, which may have to spin up. */
    Timeouts extended() {
        return new Timeouts(hello, write.multipliedBy(EXTENDED_FACTOR), header.multipliedBy(EXTENDED_FACTOR),
                payload.multipliedBy(EXTENDED_FACTOR), ping);
    }
}
