package apidrive.cluster.membership.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import java.util.Arrays;
import java.util.Optional;

import apidrive.cluster.membership.SimKeys;
import apidrive.common.problem.Problem;
import apidrive.common.problem.ProblemException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AnnouncementTest {
    private static final NodeKey KEY = SimKeys.get(0);
    private static final Profile PROFILE = new Profile(URI.create("https://a.example:8443/drive"), "zürich", "friends",
            123_456, 99, true, AnnouncedState.READ_ONLY, "1.2.3");
    private static final Announcement ANNOUNCEMENT = Announcement.sign(KEY, "net", PROFILE, 7);

    @Test
    void survives_packing_and_unpacking() {
        Announcement read = Announcement.of(ANNOUNCEMENT.toBytes());

        assertThat(read.verify("net")).isTrue();
        assertThat(read.id()).isEqualTo(KEY.id());
        assertThat(read.sequence()).isEqualTo(7);
        assertThat(read.profile()).isEqualTo(PROFILE);
    }

    @Test
    void names_the_directory_of_a_full_node() {
        Profile full = PROFILE.withDirectory(Optional.of(SimKeys.get(1).id()));

        Profile read = Announcement.of(Announcement.sign(KEY, "net", full, 7).toBytes()).profile();

        assertThat(read).isEqualTo(full);
        assertThat(read.role()).isEqualTo("full");
        assertThat(PROFILE.role()).isEqualTo("storage");
    }

    @Test
    void verifies_only_in_its_own_network() {
        assertThat(Announcement.of(ANNOUNCEMENT.toBytes()).verify("net2")).isFalse();
        assertThat(Announcement.of(ANNOUNCEMENT.toBytes()).verify("")).isFalse();
    }

    @Test
    void any_changed_bit_fails_verification() {
        for (int at = 0; at < ANNOUNCEMENT.toBytes().length; at++) {
            for (int bit = 0; bit < Byte.SIZE; bit++) {
                byte[] changed = ANNOUNCEMENT.toBytes();
                changed[at] ^= (byte) (1 << bit);
                assertThat(verifies(changed)).as("byte %d, bit %d", at, bit).isFalse();
            }
        }
    }

    @Test
    void truncated_or_extended_bytes_fail_verification() {
        for (int length = 0; length < ANNOUNCEMENT.toBytes().length; length++) {
            assertThat(verifies(Arrays.copyOf(ANNOUNCEMENT.toBytes(), length))).isFalse();
        }
        assertThat(verifies(Arrays.copyOf(ANNOUNCEMENT.toBytes(), ANNOUNCEMENT.toBytes().length + 1))).isFalse();
        assertThat(verifies(new byte[Announcement.MAX_BYTES + 1])).isFalse();
    }

    @Test
    void preserves_and_verifies_fields_of_a_later_version() {
        Announcement later = withTail(new byte[] {1, 2, 3});

        assertThat(later.verify("net")).isTrue();
        assertThat(later.profile()).isEqualTo(PROFILE);
        assertThat(later.toBytes()).endsWith(1, 2, 3);
    }

    @Test
    void rejects_a_negative_sequence() {
        byte[] packed = ANNOUNCEMENT.toBytes();
        packed[Announcement.BODY_FROM] = -1;

        assertThatThrownBy(() -> Announcement.of(packed)).isInstanceOf(ProblemException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://a.example/", "file:///etc/passwd", "http:///drive", "http://user@a.example/",
        "http://a.example/?q", "http://a.example/#f", "a.example", "//a.example/"})
    void rejects_an_invalid_peer_url(String url) {
        assertThatThrownBy(() -> new Profile(URI.create(url), "", "", 1, 1, false, AnnouncedState.ACTIVE, ""))
                .isInstanceOfSatisfying(ProblemException.class, e -> assertThat(e.problem())
                        .isEqualTo(Problem.MALFORMED));
    }

    @Test
    void rejects_profile_values_outside_their_limits() {
        URI url = URI.create("http://a.example/");
        assertThatThrownBy(() -> new Profile(url, "z".repeat(65), "", 1, 1, false, AnnouncedState.ACTIVE, ""))
                .isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> new Profile(url, "a\nb", "", 1, 1, false, AnnouncedState.ACTIVE, ""))
                .isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> new Profile(url, "", "", -1, 1, false, AnnouncedState.ACTIVE, ""))
                .isInstanceOf(ProblemException.class);
        assertThatThrownBy(() -> new Profile(URI.create("http://a.example/" + "x".repeat(250)), "", "", 1, 1, false,
                AnnouncedState.ACTIVE, "")).isInstanceOf(ProblemException.class);
    }

    @Test
    void the_largest_profile_fits() {
        Profile largest = new Profile(URI.create("http://a.example/" + "x".repeat(239)), "ü".repeat(32),
                "ü".repeat(32), Long.MAX_VALUE, Long.MAX_VALUE, true, AnnouncedState.LEFT, "v".repeat(32),
                Optional.of(KEY.id()));

        assertThat(Announcement.of(Announcement.sign(KEY, "net", largest, Long.MAX_VALUE).toBytes()).profile())
                .isEqualTo(largest);
    }

    private static boolean verifies(byte[] packed) {
        try {
            Announcement read = Announcement.of(packed);
            read.profile();
            return read.verify("net");
        } catch (ProblemException refused) {
            return false;
        }
    }

    /** Signed by hand, as a later version would. */
    private static Announcement withTail(byte[] tail) {
        byte[] packed = ANNOUNCEMENT.toBytes();
        byte[] body = new Packer().putRaw(packed, Announcement.BODY_FROM, packed.length - Announcement.BODY_FROM)
                .putRaw(tail).toBytes();
        byte[] signed = new Packer().putRaw("apidrive announcement".getBytes()).put8(0).putText("net").put8(1)
                .putRaw(KEY.publicKey()).putRaw(body).toBytes();
        return Announcement.of(new Packer().put8(1).putRaw(KEY.publicKey()).putRaw(KEY.sign(signed)).putRaw(body)
                .toBytes());
    }
}
