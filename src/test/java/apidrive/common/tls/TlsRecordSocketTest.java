package apidrive.common.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import apidrive.cluster.transport.OutgoingHttp;
import apidrive.common.job.Background;
import apidrive.testing.TestTls;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TlsRecordSocketTest {
    private static final int PARTS = 5_000;

    @ParameterizedTest
    @ValueSource(ints = {1, 5_000, 20_000})
    void an_answer_in_many_records_arrives_although_some_key_updates_interrupt_it(int partBytes) throws Exception {
        assertThat(download(partBytes, 100)).isEqualTo((long) PARTS * partBytes);
    }

    @Test
    void too_many_records_without_data_end_the_call_also_if_data_comes_between_them() {
        assertThatThrownBy(() -> download(1, 1)).hasMessageContaining("too many TLS records without data");
    }

    private static long download(int partBytes, int partsPerKey) throws Exception {
        SSLContext tls = OutgoingTls.limited(TestTls.selfSigned("127.0.0.1"));
        try (ServerSocket server = tls.getServerSocketFactory()
                        .createServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                CloseableHttpClient client = OutgoingHttp.client(OutgoingHttp.connections(1)
                        .setTlsSocketStrategy(new DefaultClientTlsStrategy(tls))).build()) {
            Background.run(() -> answer(server, new byte[partBytes], partsPerKey));
            return client.execute(new HttpGet("https://127.0.0.1:" + server.getLocalPort()),
                    answer -> answer.getEntity().getContent().transferTo(OutputStream.nullOutputStream()));
        }
    }

    private static void answer(ServerSocket server, byte[] part, int partsPerKey) {
        try (SSLSocket socket = (SSLSocket) server.accept()) {
            OutputStream out = socket.getOutputStream();
            out.write(("HTTP/1.1 200 OK\r\nContent-Length: " + PARTS * part.length + "\r\n\r\n").getBytes(US_ASCII));
            for (int number = 0; number < PARTS; number++) {
                if (number % partsPerKey == 0) {
                    socket.startHandshake();  // in TLS 1.3, a key update
                }
                out.write(part);
            }
            socket.getInputStream().readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
