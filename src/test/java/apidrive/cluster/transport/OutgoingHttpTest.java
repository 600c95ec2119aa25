package apidrive.cluster.transport;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.core5.http.MessageConstraintException;
import org.junit.jupiter.api.Test;

class OutgoingHttpTest {
    private static final String INTERIM = "HTTP/1.1 102 Processing\r\n\r\n";
    private static final String CHUNKED = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n";
    private static final String LONG_FIELD = "X: " + "a".repeat(16_000) + "\r\n";
    private static final String LAST_CHUNK = "\r\n0\r\n";

    @Test
    void forgets_hosts_to_which_it_has_no_connection() throws IOException {
        PoolingHttpClientConnectionManager pool =
                OutgoingHttp.connections(2).setDnsResolver(OutgoingHttp.checked(_ -> {
                    throw new IllegalStateException("not allowed");
                })).build();

        try (CloseableHttpClient client = OutgoingHttp.client(pool).build()) {
            for (int i = 0; i < 10; i++) {
                HttpGet request = new HttpGet("http://host" + i + ".invalid/");
                assertThatIllegalStateException().isThrownBy(() -> client.execute(request, answer -> answer));
            }

            assertThat(pool.getRoutes()).hasSize(1);
        }
    }

    @Test
    void checks_the_host_itself_when_the_jvm_has_a_proxy() throws IOException {
        PoolingHttpClientConnectionManager pool =
                OutgoingHttp.connections(1).setDnsResolver(OutgoingHttp.checked(host -> {
                    throw new IllegalStateException(host);
                })).build();
        ProxySelector before = ProxySelector.getDefault();
        ProxySelector.setDefault(ProxySelector.of(InetSocketAddress.createUnresolved("proxy.invalid", 3128)));

        try (CloseableHttpClient client = OutgoingHttp.client(pool).build()) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> client.execute(new HttpGet("http://host.invalid/"), answer -> answer))
                    .withMessage("host.invalid");
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    @Test
    void accepts_usual_headers_and_trailers_in_each_answer_of_a_connection() throws IOException {
        String answer = INTERIM + CHUNKED + LONG_FIELD + "X: a\r\n".repeat(90) + LAST_CHUNK + "X: a\r\n\r\n";

        assertThat(get(answer, 10)).containsOnly(200);
    }

    @Test
    void refuses_an_answer_with_too_many_bytes_of_headers() {
        assertTooLong(CHUNKED + LONG_FIELD.repeat(10) + LAST_CHUNK + "\r\n");
    }

    @Test
    void refuses_an_answer_with_too_many_trailers() {
        assertTooLong(CHUNKED + LAST_CHUNK + LONG_FIELD.repeat(10) + "\r\n");
    }

    @Test
    void refuses_an_answer_after_too_many_interim_answers() {
        assertTooLong(INTERIM.repeat(5_000) + CHUNKED + LAST_CHUNK + "\r\n");
    }

    @Test
    void accepts_tiny_chunks_unless_they_have_long_extensions() throws IOException {
        assertThat(get(CHUNKED + "\r\n1\r\na".repeat(100_000) + LAST_CHUNK + "\r\n", 2)).containsOnly(200);
        assertTooLong(CHUNKED + ("\r\n1;" + "x".repeat(16_000) + "\r\na").repeat(100) + LAST_CHUNK + "\r\n");
    }

    private static void assertTooLong(String answer) {
        assertThatThrownBy(() -> get(answer, 1)).isInstanceOf(MessageConstraintException.class);
    }

    /** Returns the statuses of some requests to a server that accepts one connection. */
    private static List<Integer> get(String answer, int requests) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                CloseableHttpClient client = OutgoingHttp.client(OutgoingHttp.connections(1)).build()) {
            new Thread(() -> serve(server, answer)).start();
            List<Integer> statuses = new ArrayList<>();
            while (statuses.size() < requests) {
                statuses.add(client.execute(new HttpGet("http://127.0.0.1:" + server.getLocalPort()), reply -> {
                    reply.getEntity().getContent().readAllBytes();
                    return reply.getCode();
                }));
            }
            return statuses;
        }
    }

    private static void serve(ServerSocket server, String answer) {
        try (Socket socket = server.accept()) {
            server.close();
            BufferedReader in = new BufferedReader(new InputStreamReader(socket.getInputStream(), US_ASCII));
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                if (line.isEmpty()) {
                    socket.getOutputStream().write(answer.getBytes(US_ASCII));
                }
            }
        } catch (IOException _) {
            // A client that refuses the answer resets the connection.
        }
    }
}
