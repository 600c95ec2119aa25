package apidrive.legacy.dtfc;

import static apidrive.testing.TestFiles.random;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** CouchDB sessions distinguish clients that share an address. */
class CouchSessionsTest {
    private static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";
    private static final String ANNA = "YW5uYTo2NTNCMkYwMDpfbqV-QnVzZQ";
    private static final String BERT = "YmVydDo2NTNCMkYwMDpfbqV-QnVzZQ==";

    private final Queue<String> lookups = new ConcurrentLinkedQueue<>();
    private volatile String broken;
    private HttpServer couch;
    private TestNode node;
    private TestClient web;
    private String hash;

    @BeforeEach
    void start() throws IOException {
        couch = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        couch.createContext("/couch/_session", this::answer);
        couch.start();
        node = TestNode.start(Map.of("dtfc-transfers", "1", "dtfc-couchdb",
                "http://127.0.0.1:" + couch.getAddress().getPort()
                + "/couch/"));
        web = TestClient.of(node);
        hash = web.put("/a.txt", random(10)).document().text("sha512").orElseThrow();
    }

    @AfterEach
    void stop() {
        node.close();
        couch.stop(0);
    }

    @Test
    void clients_with_a_session_are_limited_per_user() throws IOException {
        try (Socket anna = startUpload("AuthSession=" + ANNA)) {
            assertThat(anna.isConnected()).isTrue();
            Awaitility.await().untilAsserted(() -> assertThat(get("AuthSession=" + ANNA)).isEqualTo(429));
            assertThat(get("theme=dark; AuthSession=" + BERT)).isEqualTo(200);
            assertThat(get(null)).as("the address has its own limit").isEqualTo(200);
        }
        Awaitility.await().untilAsserted(() -> assertThat(get("AuthSession=" + ANNA)).isEqualTo(200));
        assertThat(lookups).as("one lookup a minute for each cookie")
                .containsExactlyInAnyOrder("AuthSession=" + ANNA, "AuthSession=" + BERT);
    }

    @Test
    void ignores_unknown_and_malformed_cookies() throws IOException {
        try (Socket anonymous = startUpload(null)) {
            assertThat(anonymous.isConnected()).isTrue();
            Awaitility.await().untilAsserted(() -> assertThat(get(null)).isEqualTo(429));
            for (String cookie : new String[] {"AuthSession=expired", "AuthSession=unknown", "AuthSession=",
                "AuthSession=" + "a".repeat(1_025), "AuthSession=a%0d%0ab", "Session=" + ANNA}) {
                assertThat(get(cookie)).as(cookie).isEqualTo(429);
            }
            assertThat(lookups).containsOnly("AuthSession=expired", "AuthSession=unknown");
            assertThat(get("AuthSession=" + ANNA)).isEqualTo(200);
        }
    }

    @Test
    void limits_by_address_if_couchdb_fails() throws IOException {
        for (String badBody : new String[] {"", "[]", "{\"userCtx\":7}",
                "{\"userCtx\":{\"name\":" + "\"x\"".repeat(40_000)}) {
            broken = badBody;
            assertThat(get("AuthSession=" + ANNA + badBody.length()))
                    .as(badBody.substring(0, Math.min(20, badBody.length())))
                    .isEqualTo(200);
        }
        couch.stop(0);
        assertThat(get("AuthSession=" + BERT)).isEqualTo(200);
        try (Socket bert = startUpload("AuthSession=" + BERT)) {
            assertThat(bert.isConnected()).isTrue();
            Awaitility.await().untilAsserted(() -> assertThat(get(null)).isEqualTo(429));
        }
    }

    private int get(String cookie) {
        return (cookie == null ? web.get("/" + hash) : web.get("/" + hash, "Cookie", cookie)).status();
    }

    /** Sends half of a PUT, and returns once the node has started reading it. */
    private Socket startUpload(String cookie) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.uri("/").getPort());
        socket.getOutputStream().write(("PUT /slow.txt HTTP/1.1\r\nHost: x\r\n"
                + (cookie == null ? "" : "Cookie: " + cookie + "\r\n")
                + "Expect: 100-continue\r\nContent-Length: 10\r\n\r\n").getBytes(UTF_8));
        String answer = new String(socket.getInputStream().readNBytes(CONTINUE.length()), UTF_8);
        assertThat(answer).isEqualTo(CONTINUE);
        socket.getOutputStream().write("12345".getBytes(UTF_8));
        return socket;
    }

    /** Answers like CouchDB 3: the session's user, null without a session, and 401 for an expired cookie. */
    private void answer(HttpExchange exchange) throws IOException {
        String cookie = exchange.getRequestHeaders().getFirst("Cookie");
        lookups.add(cookie);
        String name = cookie.endsWith(ANNA) ? "\"anna\"" : cookie.endsWith(BERT) ? "\"bert\"" : "null";
        byte[] body = (broken != null ? broken
                : "{\"ok\":true,\"userCtx\":{\"name\":" + name + ",\"roles\":[\"editors\"]},\"info\":{"
                + "\"authentication_handlers\":[\"cookie\",\"default\"]}}").getBytes(UTF_8);
        exchange.getResponseHeaders().set("Content-Type", "application/json");
        exchange.sendResponseHeaders(cookie.endsWith("expired") ? 401 : 200, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
