package apidrive.cluster.membership.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

import apidrive.cluster.membership.SimKeys;
import apidrive.cluster.membership.SimNode;
import org.junit.jupiter.api.Test;

class SignedAnnouncementPolicyTest {
    private final RejectionCounts rejections = new RejectionCounts();
    private final List<URI> checkedUrls = new ArrayList<>();
    private final AnnouncementPolicy policy = new SignedAnnouncementPolicy("net", url -> {
        checkedUrls.add(url);
        return !url.getHost().equals("127.0.0.1");
    }, rejections);

    @Test
    void admits_an_announcement_signed_for_this_network() {
        Announcement announcement = Announcement.sign(SimKeys.get(0), "net", SimNode.profile(0), 1);

        assertThat(policy.admit(announcement)).contains(announcement);
        assertThat(checkedUrls).containsExactly(SimNode.profile(0).url());
    }

    @Test
    void rejects_another_network_without_a_dns_lookup() {
        assertThat(policy.admit(Announcement.sign(SimKeys.get(0), "other", SimNode.profile(0), 1))).isEmpty();

        assertThat(rejections.of(RejectionReason.WRONG_SIGNATURE)).isEqualTo(1);
        assertThat(checkedUrls).isEmpty();
    }

    @Test
    void rejects_a_forbidden_address() {
        Profile here = new Profile(URI.create("http://127.0.0.1/"), "", "", 1, 1, false, AnnouncedState.ACTIVE, "");

        assertThat(policy.admit(Announcement.sign(SimKeys.get(0), "net", here, 1))).isEmpty();
        assertThat(rejections.of(RejectionReason.FORBIDDEN_ADDRESS)).isEqualTo(1);
        assertThat(rejections.of(RejectionReason.WRONG_SIGNATURE)).isZero();
    }

    @Test
    void refuses_a_profile_that_cannot_be_read() {
        byte[] packed = Announcement.sign(SimKeys.get(0), "net", SimNode.profile(0), 1).toBytes();
        packed[Announcement.PROFILE_FROM] = 9;

        assertThat(policy.admit(Announcement.of(packed))).isEmpty();
        assertThat(rejections.of(RejectionReason.MALFORMED)).isEqualTo(1);
    }
}
