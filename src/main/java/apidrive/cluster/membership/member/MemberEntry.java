package apidrive.cluster.membership.member;

import java.time.Duration;

/**
 * One member as it is sent in a {@link apidrive.cluster.membership.exchange.MemberExchange}.
 *
 * @param observed its state as the sender sees it
 * @param since how long it has been in that state; a duration, because clocks differ
 */
public record MemberEntry(Announcement announcement, ObservedState observed, Duration since) {
}
