package apidrive.http.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Clients that pause, stall or keep sending. X-Forwarded-For gives them their addresses. */
class SlowClientsIT {
    private static final String OBJECT = "/api/drive/object";
    private static final String EXPECT = "Expect: 100-continue";
    private static final int LARGE_BYTES = 12 << 20;  // more than the buffers of a socket
    private static final String ALL_HEAP = "1TiB";  // a cache that leaves the gate its fewest places
    private static final int TRANSFERS = 20;
    private static final int UPLOAD_BYTES = 300_000;
    private static final String RUNNING = "apidrive_gate_running{class=\"transfer\"}";

    private static TestNode node;
    private static TestNode impatient;

    private final List<Socket> sockets = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("cache-bytes", ALL_HEAP, "trusted-proxies", "127.0.0.1"));
        impatient = TestNode.start(Map.of("transfer-pause", "PT2S"));
    }

    @AfterAll
    static void stop() {
        node.close();
        impatient.close();
    }

    @AfterEach
    void disconnect() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }

    @Test
    void a_pause_over_the_limit_gets_408_in_every_protocol() throws IOException {
        for (String route : List.of("PUT " + OBJECT, "PUT /api/drive/files/public/a", "POST /upload", "PUT /dtfc/a")) {
            send(impatient, route, "Content-Length: 10");
            send(impatient, route, "Content-Length: 1000000").getOutputStream().write(new byte[30_000]);
        }

        for (Socket socket : sockets) {
            assertThat(header(socket)).startsWith("HTTP/1.1 408");
        }
    }

    @Test
    void a_download_that_pauses_too_long_frees_its_place() throws IOException {
        TestClient web = TestClient.of(impatient);
        String path = OBJECT + "/" + web.put(OBJECT, new byte[LARGE_BYTES]).document().text("Root").get();
        Socket paused = send(impatient, "GET " + path);
        assertThat(header(paused)).startsWith("HTTP/1.1 200");

        Awaitility.await().until(() -> web.metric(RUNNING) == 0);
        assertThat(paused.getInputStream().readAllBytes().length).isLessThan(LARGE_BYTES);
    }

    @Test
    void only_the_slowest_upload_gives_way_to_a_waiting_one() throws IOException {
        List<Socket> uploads = takeAllTransfers(node);
        Socket slowest = uploads.get(0);
        List<Socket> paused = uploads.subList(1, TRANSFERS);
        for (Socket socket : paused) {
            socket.getOutputStream().write(new byte[UPLOAD_BYTES - 1]);
        }

        assertThat(TestClient.of(node).put(OBJECT, new byte[UPLOAD_BYTES]).status()).isEqualTo(201);

        assertThat(header(slowest)).startsWith("HTTP/1.1 408");
        for (Socket socket : paused) {
            socket.getOutputStream().write(0);
            assertThat(header(socket)).startsWith("HTTP/1.1 201");
        }
    }

    @Test
    void while_all_transfers_are_taken_small_files_pass_and_large_ones_get_their_protocols_503() throws IOException {
        try (TestNode full = TestNode.start(
                Map.of("cache-bytes", ALL_HEAP, "transfer-wait", "PT0S", "trusted-proxies", "127.0.0.1"))) {
            TestClient web = TestClient.of(full);
            String large = OBJECT + "/" + web.put(OBJECT, new byte[UPLOAD_BYTES]).document().text("Root").get();
            Awaitility.await().until(() -> web.metric(RUNNING) == 0);
            for (Socket socket : takeAllTransfers(full)) {
                socket.getOutputStream().write(new byte[UPLOAD_BYTES - 1]);
            }

            web.put(OBJECT, new byte[30_000]).is(201);
            web.get(large, "Range", "bytes=0-29999").is(206);
            assertThat(web.get(large).problem()).isEqualTo("busy");
            assertThat(web.put("/s3/bucket/a", new byte[UPLOAD_BYTES]).is(503).text()).contains("<Error>");
            assertThat(web.put("/dtfc/a", new byte[UPLOAD_BYTES]).is(503).header("Retry-After")).isEqualTo("120");
            disconnect();
        }
    }

    @Test
    void uploads_over_the_limit_wait_for_their_turn() throws IOException {
        for (int i = 0; i < 3 * TRANSFERS; i++) {
            send(node, "PUT " + OBJECT, "Content-Length: 1").getOutputStream().write(i);
        }

        for (Socket socket : sockets) {
            assertThat(header(socket)).startsWith("HTTP/1.1 201");
        }
    }

    @Test
    void health_admin_and_uploads_answer_beside_1000_slow_connections() throws IOException {
        List<String> routes = List.of("PUT /api/drive/chunk", "POST /api/admin/session", "POST /api/peer/ping",
                "POST /api/admin/nothing");
        for (int i = 0; i < 1_000; i++) {
            send(node, routes.get(i % routes.size()), "Content-Length: 600", "X-Forwarded-For: 192.0.2." + i % 250);
        }

        assertThat(header(send(node, "GET /health/live"))).startsWith("HTTP/1.1 200");
        assertThat(header(send(node, "GET /api/admin/session"))).startsWith("HTTP/1.1 401");
        assertThat(header(send(node, "PUT " + OBJECT, "Content-Length: 0"))).startsWith("HTTP/1.1 201");
    }

    @Test
    void health_and_peers_get_answers_while_250_chunk_stores_wait() throws IOException, SQLException {
        try (Connection blocker = node.database().superuser().getConnection()) {
            blocker.setAutoCommit(false);
            Sql.run(blocker, "LOCK TABLE apidrive.chunk");
            for (int i = 0; i < 250; i++) {
                send(node, "PUT /api/drive/chunk", "Content-Length: 1").getOutputStream().write(i);
            }
            List<Socket> stores = List.copyOf(sockets);

            for (int i = 0; i < 20; i++) {  // meanwhile the stores reach their route
                assertThat(header(send(node, "GET /health/live"))).startsWith("HTTP/1.1 200");
                assertThat(header(send(node, "GET /api/peer/ping"))).startsWith("HTTP/1.1 405");
            }

            blocker.rollback();
            for (Socket store : stores) {
                assertThat(header(store)).startsWith("HTTP/1.1 200");
            }
        }
    }

    @Test
    void a_client_that_sends_its_whole_body_sees_the_refusal() throws IOException {
        Socket socket = send(node, "PUT /api/admin/nothing", "Content-Length: " + LARGE_BYTES);

        socket.getOutputStream().write(new byte[LARGE_BYTES]);

        assertThat(header(socket)).startsWith("HTTP/1.1 404");
    }

    @Test
    void a_refusal_comes_instead_of_100_continue() throws IOException {
        assertThat(header(send(node, "PUT /api/drive/chunk", "Content-Length: " + LARGE_BYTES, EXPECT)))
                .startsWith("HTTP/1.1 413");
    }

    @Test
    void head_at_dtfc_closes_the_connection_and_announces_no_body() throws IOException {
        String stored = TestClient.of(node).put("/dtfc/a.txt", new byte[3]).document().text("sha512").get();

        for (String hash : List.of(stored, "0".repeat(128))) {
            Socket socket = send(node, "HEAD /" + hash);
            assertThat(header(socket)).doesNotContain("Content-Length", "Transfer-Encoding");
            assertThat(socket.getInputStream().read()).isNegative();
        }
    }

    /** Returns when uploads from as many addresses have all places for transfers. */
    private List<Socket> takeAllTransfers(TestNode of) throws IOException {
        List<Socket> uploads = new ArrayList<>();
        for (int number = 0; number < TRANSFERS; number++) {
            uploads.add(send(of, "PUT /api/drive/files/public/" + number, "Content-Length: " + UPLOAD_BYTES, EXPECT,
                    "X-Forwarded-For: 192.0.2." + number));
            assertThat(header(uploads.get(number))).startsWith("HTTP/1.1 100");
        }
        return uploads;
    }

    private Socket send(TestNode to, String route, String... fields) throws IOException {
        Socket socket = new Socket("127.0.0.1", to.uri("/").getPort());
        sockets.add(socket);
        String lines = Stream.of(fields).map(field -> field + "\r\n").collect(Collectors.joining());
        socket.getOutputStream().write((route + " HTTP/1.1\r\nHost: x\r\n" + lines + "\r\n").getBytes(UTF_8));
        return socket;
    }

    private static String header(Socket socket) throws IOException {
        StringBuilder header = new StringBuilder();
        while (header.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the byte after '%s'", header).isNotNegative();
            header.append((char) next);
        }
        return header.toString();
    }
}
