package apidrive.peer;

import java.time.Duration;

/**
 * What one node tells another of a third in an {@link MemberExchange}.
 *
 * @param observed what the teller holds of it, for how long already: a duration, since clocks differ
 */
record MemberEntry(Announcement announcement, ObservedState observed, Duration since) {
}
