package apidrive.app.jetty;

import static apidrive.testing.HangGuard.MAX_WAIT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.lang3.reflect.FieldUtils.readField;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.catchIOException;
import static org.awaitility.Awaitility.await;

import java.io.DataInputStream;
import java.io.Flushable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

import apidrive.common.tls.ServerCertificate;
import apidrive.http.connection.GateFilter;
import apidrive.testing.Thorough;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsConnectionTest {
    private static final String HOST = "127.0.0.1";
    private static final int MAX_CONNECTIONS = 3;
    private static final int CONNECTION_BYTES = 100_000;
    private static final int USUAL_HANDSHAKE_BYTES = 90_000;
    private static final String CHUNKED = "PUT / HTTP/1.1\r\nHost: 127.0.0.1\r\nTransfer-Encoding: chunked\r\n\r\n";
    private static final byte[] START_OF_HELLO = {22, 3, 1, 2, 0, 1};

    private final ConnectionMemory memory =
            new ConnectionMemory(MAX_CONNECTIONS * CONNECTION_BYTES + USUAL_HANDSHAKE_BYTES, CONNECTION_BYTES);
    private final Server server = new Server();
    private volatile ServerCertificate certificate;
    private ServerConnector connector;

    @BeforeEach
    void start() throws Exception {
        certificate = ServerCertificate.derive(new byte[] {1}, HOST);
        connector = new ServerConnector(server, new TlsContext(() -> certificate).connections(), new Connections());
        connector.setHost(HOST);
        connector.setIdleTimeout(0);
        server.addConnector(connector);
        server.setHandler(new Handler.Abstract() {
            @Override
            public boolean handle(Request request, Response response, Callback callback) {
                request.setAttribute(GateFilter.REACHED, true);  // keeps the connection open
                response.setStatus(404);
                Content.Source.consumeAll(request, callback);
                return true;
            }
        });
        server.start();
    }

    @AfterEach
    void stop() throws Exception {
        server.stop();
    }

    @Test
    void a_new_certificate_leaves_open_connections_working() throws Exception {
        try (SSLSocket before = handshake("TLSv1.3")) {
            certificate = ServerCertificate.derive(new byte[] {2}, HOST);

            try (SSLSocket after = handshake("TLSv1.2")) {
                assertThat(after.getSession().getPeerCertificates()).containsExactlyElementsOf(certificate.chain());
                assertThat(List.of(answer(before), answer(after))).allMatch(text -> text.contains(" 404 "));
            }
        }
    }

    @Test
    void explains_the_port_to_a_plain_client() throws IOException {
        try (Socket plain = new Socket(HOST, connector.getLocalPort())) {
            assertThat(answer(plain)).startsWith("HTTP/1.1 400").contains("https://");
        }
        await().until(() -> connector.getConnectedEndPoints().isEmpty());
    }

    @Test
    void unfinished_handshakes_are_evicted() throws Exception {
        try (Socket first = unfinished(); Socket second = unfinished(); Socket third = unfinished();
                SSLSocket other = handshake("TLSv1.3")) {
            await().until(() -> connector.getConnectedEndPoints().size() == MAX_CONNECTIONS);
            assertThat(answer(other)).contains(" 404 ");
        }
    }

    @Test
    void refuses_renegotiation() throws Exception {
        try (SSLSocket socket = handshake("TLSv1.2")) {
            socket.startHandshake();

            await().until(() -> connector.getConnectedEndPoints().stream().allMatch(EndPoint::isOutputShutdown));
        }
    }

    @Test
    void closes_a_connection_that_only_updates_its_keys() throws Exception {
        try (SSLSocket socket = handshake("TLSv1.3")) {
            assertThatIOException().isThrownBy(() -> {
                for (int update = 0; update < 100; update++) {
                    socket.startHandshake();
                }
                sendSingleBytes(socket, "GET / HTTP/1.0\r\n\r\n");
                new DataInputStream(socket.getInputStream()).readByte();
            });
        }
    }

    @Test
    void closes_a_connection_whose_header_has_hundreds_of_records() throws Exception {
        try (SSLSocket socket = handshake("TLSv1.3")) {
            assertThatIOException().isThrownBy(() -> {
                sendSingleBytes(socket, "GET / HTTP/1.0\r\nX: " + "x".repeat(1_000) + "\r\n\r\n");
                new DataInputStream(socket.getInputStream()).readByte();
            });
        }
    }

    @Test
    void closes_a_connection_whose_chunk_extension_has_a_hundred_records() throws Exception {
        try (SSLSocket socket = handshake("TLSv1.3")) {
            sendSingleBytes(socket, CHUNKED + "1\r\nx\r\n".repeat(100) + "0\r\n\r\n");
            assertThat(answer(socket)).as("without an extension").contains(" 404 ");
        }
        try (SSLSocket socket = handshake("TLSv1.3")) {
            sendSingleBytes(socket, CHUNKED);
            catchIOException(() -> sendSingleBytes(socket, "1;" + "x".repeat(100)));

            await().until(() -> connector.getConnectedEndPoints().isEmpty());
        }
    }

    @Test
    void counts_neither_the_records_of_earlier_headers_nor_those_of_a_body() throws Exception {
        try (SSLSocket socket = handshake("TLSv1.3")) {
            String start = "PUT / HTTP/1.1\r\nHost: " + HOST + "\r\nContent-Length: ";
            sendSingleBytes(socket, (start + "0\r\n\r\n").repeat(30) + start + "999\r\n\r\n" + "x".repeat(999));

            assertThat(answer(socket).lines()).filteredOn(line -> line.contains(" 404 ")).hasSize(32);
        }
    }

    @Test
    void a_large_handshake_message_counts_with_its_parsed_size() throws Exception {
        byte[] start = {22, 3, 1, 48, 0, 1, 0, 120, 0};  // a record of 12 KiB, which begins a hello of 30 KiB

        try (Socket socket = new Socket(HOST, connector.getLocalPort())) {
            socket.setSoTimeout(Math.toIntExact(MAX_WAIT.toMillis()));
            socket.getOutputStream().write(Arrays.copyOf(start, 5 + 12 * 1024));

            assertThat(socket.getInputStream().readAllBytes()).as("at most an alert").hasSizeLessThan(20);
        }
    }

    @Test
    void a_large_hello_still_counts_after_the_handshake() throws Exception {
        String[] protocols = Collections.nCopies(30, "x".repeat(200)).toArray(String[]::new);

        try (SSLSocket large = handshake("TLSv1.2", protocols); Socket first = unfinished();
                Socket second = unfinished()) {
            large.setSoTimeout(Math.toIntExact(MAX_WAIT.toMillis()));

            assertThat(large.getInputStream().read()).as("evicted").isEqualTo(-1);
        }
    }

    @Thorough
    @ParameterizedTest
    @CsvSource({"TLSv1.2, 10, true", "TLSv1.2, 500, false", "TLSv1.3, 500, false"})
    void refuses_a_session_with_hundreds_of_signature_algorithms(String version, int count, boolean isAnswered)
            throws Exception {
        String output = run(ClientProcess.class, version,
                "-Djdk.tls.client.SignatureSchemes=" + "ecdsa_secp256r1_sha256,".repeat(count));

        assertThat(output.contains(" 404 ")).as(output).isEqualTo(isAnswered);
    }

    @Test
    void refuses_a_record_with_many_key_updates() throws Exception {
        assertThat(run(KeyUpdatesProcess.class, "TLSv1.3", "--add-opens=java.base/sun.security.ssl=ALL-UNNAMED"))
                .contains("internal_error");
    }

    private String run(Class<?> client, String version, String option) throws IOException {
        return new String(new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                option, "-cp", System.getProperty("java.class.path"), client.getName(), version,
                Integer.toString(connector.getLocalPort())).redirectErrorStream(true).start().getInputStream()
                .readAllBytes(), UTF_8);
    }

    /** Sends 100 key updates in one record, which no public method of Java can, and fails with the server's alert. */
    static final class KeyUpdatesProcess {
        public static void main(String[] arguments) throws Exception {
            SSLSocket socket = connect(arguments[0], Integer.parseInt(arguments[1]));
            socket.setSoTimeout(30_000);
            socket.startHandshake();
            Object records = readField(readField(socket, "conContext", true), "outputRecord", true);
            byte[] updates = HexFormat.of().parseHex("1800000100".repeat(100));
            Method encode =
                    records.getClass().getDeclaredMethod("encodeHandshake", byte[].class, int.class, int.class);
            encode.setAccessible(true);
            encode.invoke(records, updates, 0, updates.length);
            ((Flushable) records).flush();
            System.out.println(socket.getInputStream().read());
        }
    }

    /** Prints the answer for a TLS version and a port. A property sets the signature algorithms of the process. */
    static final class ClientProcess {
        public static void main(String[] arguments) throws Exception {
            System.out.println(answer(connect(arguments[0], Integer.parseInt(arguments[1]))));
        }
    }

    private static SSLSocket connect(String version, int port) throws Exception {
        SSLContext context = SSLContext.getInstance(version);
        context.init(null, SslContextFactory.TRUST_ALL_CERTS, null);
        return (SSLSocket) context.getSocketFactory().createSocket(HOST, port);
    }

    private Socket unfinished() throws IOException {
        Socket socket = new Socket(HOST, connector.getLocalPort(), InetAddress.getByName("127.0.0.2"), 0);
        socket.getOutputStream().write(START_OF_HELLO);
        return socket;
    }

    private SSLSocket handshake(String version, String... applicationProtocols) throws Exception {
        SSLSocket socket = connect(version, connector.getLocalPort());
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(applicationProtocols);
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }

    private static void sendSingleBytes(SSLSocket socket, String text) throws IOException {
        for (byte one : text.getBytes(UTF_8)) {
            socket.getOutputStream().write(one);
        }
    }

    private static String answer(Socket socket) throws IOException {
        socket.getOutputStream().write("GET / HTTP/1.0\r\n\r\n".getBytes(UTF_8));
        return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }

    private final class Connections extends HttpConnectionFactory {
        @Override
        public Connection newConnection(Connector accepting, EndPoint endPoint) {
            return new CountedConnection(getHttpConfiguration(), accepting, endPoint, memory);
        }
    }
}
