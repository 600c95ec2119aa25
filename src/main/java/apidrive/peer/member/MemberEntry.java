package apidrive.peer.member;

import java.time.Duration;

/**
 * What one node tells another of a third in an {@link apidrive.peer.exchange.MemberExchange}.
 *
 * @param observed what the teller holds of it, for how long already: a duration, since clocks differ
 */
public record MemberEntry(Announcement announcement, ObservedState observed, Duration since) {
}
