package apidrive.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PeerAddressTest {
    private final PeerAddress strict = new PeerAddress(false, InetAddress::getAllByName);
    private final PeerAddress lenient = new PeerAddress(true, InetAddress::getAllByName);

    @Test
    void normalises_a_url() {
        assertThat(strict.parse(" HTTPS://Drive.Example.ORG:8443/Some/Path// "))
                .isEqualTo(URI.create("https://drive.example.org:8443/Some/Path"));
        assertThat(strict.parse("http://93.184.216.34/")).isEqualTo(URI.create("http://93.184.216.34"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://example.org", "file:///etc/passwd", "example.org", "http://", "http:///path",
            "//example.org", "http://user:secret@example.org", "http://example.org?q", "http://example.org#f",
            "http://exa mple.org", "gopher://x",
        "jar:http://example.org!/", ""})
    void refuses_anything_but_a_plain_http_url(String text) {
        assertRefused(() -> lenient.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "127.8.8.8", "10.1.2.3", "172.31.255.255", "192.168.0.1", "169.254.0.1",
            "100.64.0.1", "198.19.0.1", "[::1]", "[fe80::1]", "[fd12::1]", "[::ffff:127.0.0.1]", "[::ffff:10.0.0.1]",
            "[64:ff9b::a00:1]", "[2002:a00:1::]", "[::127.0.0.1]", "[::ffff:0:a00:1]", "localhost", "node.localhost"})
    void a_private_host_is_refused_unless_allowed(String host) {
        assertRefused(() -> strict.parse("http://" + host + ":8080"));
        assertThat(lenient.parse("http://" + host + ":8080")).hasPort(8080);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "224.0.0.1", "255.255.255.255", "240.1.1.1", "169.254.169.254",
            "100.100.100.200", "[::]", "[ff02::1]", "[fd00:ec2::254]", "[::ffff:169.254.169.254]"})
    void always_refuses_reserved_and_metadata_addresses(String host) {
        assertRefused(() -> strict.parse("http://" + host));
        assertRefused(() -> lenient.parse("http://" + host));
    }

    @ParameterizedTest
    @ValueSource(strings = {"9.255.255.255", "11.0.0.0", "172.15.0.1", "172.32.0.1", "192.167.0.1", "126.255.255.255",
            "128.0.0.1", "223.255.255.255", "[2a00:1450::1]", "[2600::1]"})
    void allows_public_addresses_next_to_private_ranges(String host) {
        assertThat(strict.parse("http://" + host)).isNotNull();
    }

    @Test
    void refuses_a_name_with_any_forbidden_address() throws UnknownHostException {
        InetAddress publicAddress = InetAddress.getByName("93.184.216.34");
        InetAddress privateAddress = InetAddress.getByName("10.0.0.7");

        assertThat(new PeerAddress(false, _ -> new InetAddress[] {publicAddress}).resolve("both.example"))
                .containsExactly(publicAddress);
        assertRefused(() -> new PeerAddress(false, _ -> new InetAddress[] {publicAddress, privateAddress})
                .resolve("both.example"));
        assertThat(new PeerAddress(true, _ -> new InetAddress[] {publicAddress, privateAddress})
                .resolve("both.example")).hasSize(2);
    }

    @Test
    void refuses_other_spellings_of_loopback_when_resolving() {
        for (String spelling : new String[] {"127.1", "2130706433"}) {
            assertRefused(() -> strict.resolve(spelling));
        }
    }

    @Test
    void a_name_that_is_not_known_is_unreachable() {
        assertThatThrownBy(() -> new PeerAddress(true, host -> {
            throw new UnknownHostException(host);
        }).resolve("nowhere.example")).isInstanceOfSatisfying(PeerFailure.class,
                failure -> assertThat(failure.kind()).isEqualTo(PeerFailure.Kind.UNREACHABLE));
    }

    private static void assertRefused(org.assertj.core.api.ThrowableAssert.ThrowingCallable call) {
        assertThatThrownBy(call).isInstanceOfSatisfying(PeerFailure.class,
                failure -> assertThat(failure.kind()).isEqualTo(PeerFailure.Kind.REFUSED));
    }
}
