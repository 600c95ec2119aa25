package apidrive.directory.people.ldap;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import apidrive.common.problem.Problem;
import org.junit.jupiter.api.Test;

/** The connection against servers that misbehave as no real one can be told to. */
class LdapConnectionTest {
    private static final String PASSWORD = "the password";
    private static final Duration SHORT = Duration.ofMillis(400);

    @Test
    void only_a_loopback_address_gets_plain_text() {
        assertThat(List.of("ldap://localhost", "ldap://127.0.0.1:1389", "LDAP://[::1]/"))
                .allMatch(url -> LdapAddress.parse(url, Optional.empty()).isPlain());
        assertThat(List.of("ldaps://localhost", "ldap://10.0.0.1", "ldap://localhost.example.org",
                "ldap://127.0.0.1.example.org")).noneMatch(url -> LdapAddress.parse(url, Optional.empty()).isPlain());
    }

    @Test
    void an_address_is_one_host_and_nothing_else() {
        assertThat(List.of("example.org", "https://example.org", "ldap://", "ldap://a ldap://b", "ldap://a/dc=b",
                "ldap://user@a", "ldap://a:0", "ldap://a:65536", "ldap://0177.0.0.1")).allSatisfy(url ->
                assertThatThrownBy(() -> LdapAddress.parse(url, Optional.empty()))
                        .matches(Problem.MALFORMED::matches));
    }

    @Test
    void a_filter_of_the_settings_cannot_close_the_one_around_it() {
        assertThat(List.of("(a=b)", "(&(a=b)(!(c=\\29)))")).allMatch(Filters::isEnclosed);
        assertThat(List.of("a=b", "(a=b", "(a=b))(|(c=d)", "(a=b)(c=d)", ")(", "x")).noneMatch(Filters::isEnclosed);
    }

    @Test
    void sends_no_password_when_start_tls_is_refused() throws IOException {
        String received = exchange("ldap://127.1", hex("300c02010178070a010204000400"), MAX_WAIT, "refuses StartTLS");

        assertThat(received).contains("1.3.6.1.4.1.1466.20037").doesNotContain(PASSWORD);
    }

    @Test
    void sends_no_password_when_plain_text_follows_start_tls() throws IOException {
        byte[] asActiveDirectoryEncodesIt = hex("3084000000100201017884000000070a010004000400" + "300c020101610700");

        assertThat(exchange("ldap://127.1", asActiveDirectoryEncodesIt, MAX_WAIT, "TLS failed"))
                .doesNotContain(PASSWORD);
    }

    @Test
    void a_silent_server_times_out_in_the_handshake_and_in_the_bind() throws IOException {
        exchange("ldaps://127.0.0.1", new byte[0], SHORT, "did not answer");
        exchange("ldap://127.0.0.1", new byte[0], SHORT, "did not answer");
    }

    @Test
    void an_endless_answer_is_cut_off() throws IOException {
        exchange("ldap://127.0.0.1", Arrays.copyOf(hex("30847fffff00"), 9 << 20), MAX_WAIT, "more than 8 MiB");
    }

    /** Returns what the client has sent. The host 127.1 is on loopback, but is not trusted with plain text. */
    private static String exchange(String url, byte[] answer, Duration timeout, String failure) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            CompletableFuture<String> received = CompletableFuture.supplyAsync(() -> serve(server, answer),
                    task -> new Thread(task).start());
            LdapAddress address =
                    new LdapAddress(url.startsWith("ldaps"), url.split("//")[1], server.getLocalPort(), List.of());

            assertThatThrownBy(() -> LdapConnection.open(address, timeout, "cn=a", PASSWORD))
                    .isInstanceOf(LdapFailure.class).hasMessageContaining(failure);
            return received.join();
        }
    }

    private static String serve(ServerSocket server, byte[] answer) {
        ByteArrayOutputStream received = new ByteArrayOutputStream();
        try (Socket client = server.accept()) {
            received.write(client.getInputStream().read());
            client.getOutputStream().write(answer);
            client.getInputStream().transferTo(received);
            return received.toString(ISO_8859_1);
        } catch (IOException reset) {
            return received.toString(ISO_8859_1);
        }
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
