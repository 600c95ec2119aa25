package apidrive.cluster.membership.member;

import java.net.URI;
import java.util.Optional;
import java.util.function.Predicate;

import apidrive.common.problem.ProblemException;

/**
 * Admits an announcement if its node signed it for this network and its URL may be called. The signature is checked
 * first, so that only the key's owner can make this node resolve a name.
 */
public final class SignedAnnouncementPolicy implements AnnouncementPolicy {
    private final String network;
    private final Predicate<URI> mayBeCalled;
    private final RejectionCounts rejections;

    /** Creates the policy; {@code mayBeCalled} runs once per new announcement and may block briefly on DNS. */
    public SignedAnnouncementPolicy(String network, Predicate<URI> mayBeCalled, RejectionCounts rejections) {
        this.network = network;
        this.mayBeCalled = mayBeCalled;
        this.rejections = rejections;
    }

    @Override
    public Optional<Announcement> admit(Announcement announcement) {
        URI url;
        try {
            url = announcement.profile().url();
        } catch (ProblemException _) {
            return reject(RejectionReason.MALFORMED);
        }
        if (!announcement.verify(network)) {
            return reject(RejectionReason.WRONG_SIGNATURE);
        }
        if (!mayBeCalled.test(url)) {
            return reject(RejectionReason.FORBIDDEN_ADDRESS);
        }
        return Optional.of(announcement);
    }

    private Optional<Announcement> reject(RejectionReason reason) {
        rejections.count(reason);
        return Optional.empty();
    }
}
