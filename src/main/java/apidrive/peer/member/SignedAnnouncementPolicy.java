package apidrive.peer.member;

import java.net.URI;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.problem.ProblemException;

/**
 * Admits what its node signed for this network, if its URL may be called. The signature is looked at before the
 * address, so that only the key's owner makes this node resolve a name.
 */
public final class SignedAnnouncementPolicy implements AnnouncementPolicy {
    private final String network;
    private final Predicate<URI> mayBeCalled;
    private final RejectionCounts refusals;

    /** {@code mayBeCalled} may block on a name service for a bounded time; it is asked once per new announcement. */
    public SignedAnnouncementPolicy(String network, Predicate<URI> mayBeCalled, RejectionCounts refusals) {
        this.network = network;
        this.mayBeCalled = mayBeCalled;
        this.refusals = refusals;
    }

    @Override
    public Optional<Announcement> admit(Announcement announcement) {
        URI url;
        try {
            url = announcement.profile().url();
        } catch (ProblemException e) {
            return refused(RejectionReason.MALFORMED);
        }
        if (!announcement.verify(network)) {
            return refused(RejectionReason.WRONG_SIGNATURE);
        }
        if (!mayBeCalled.test(url)) {
            return refused(RejectionReason.FORBIDDEN_ADDRESS);
        }
        return Optional.of(announcement);
    }

    private Optional<Announcement> refused(RejectionReason reason) {
        refusals.count(reason);
        return Optional.empty();
    }
}
