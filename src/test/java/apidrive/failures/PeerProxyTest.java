package apidrive.failures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

import apidrive.failures.PeerLinks.State;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerProxyTest {
    private static final byte[] BODY = new byte[100_000];
    private static final int CALLER = 1;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final PeerLinks links = new PeerLinks(3);
    private final AtomicInteger arrived = new AtomicInteger();
    private HttpServer node;
    private PeerProxy proxy;

    @BeforeEach
    void start() throws Exception {
        new Random(1).nextBytes(BODY);
        node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            arrived.incrementAndGet();
            exchange.sendResponseHeaders(200, BODY.length);
            exchange.getResponseBody().write(BODY);
            exchange.close();
        });
        node.start();
        proxy = new PeerProxy(0, node.getAddress().getPort(), links, id -> id.isEmpty() ? -1 : Integer.parseInt(id));
    }

    @AfterEach
    void stop() throws Exception {
        proxy.close();
        node.stop(0);
    }

    @Test
    void an_open_link_changes_nothing() throws Exception {
        assertThat(call(CALLER)).isEqualTo(BODY);
    }

    @Test
    void a_closed_link_breaks_only_that_callers_connections() throws Exception {
        call(CALLER);
        links.set(State.CLOSED, (from, to) -> from == CALLER && to == 0);

        assertThatThrownBy(() -> call(CALLER)).isInstanceOf(IOException.class);
        assertThat(call(2)).isEqualTo(BODY);
        assertThat(arrived).hasValue(2);
    }

    @Test
    void a_cut_link_silently_drops_calls_until_reopened() throws Exception {
        call(CALLER);
        links.set(State.CUT, (from, to) -> true);

        assertUnanswered();
        assertThat(arrived).hasValue(1);
        links.openAll();
        assertThat(call(CALLER)).isEqualTo(BODY);
    }

    @Test
    void an_unanswered_call_still_reaches_the_node() throws Exception {
        links.set(State.UNANSWERED, (from, to) -> true);

        assertUnanswered();
        await().until(() -> arrived.get() == 1);
    }

    @Test
    void a_garbled_answer_keeps_its_length() throws Exception {
        links.set(State.GARBLED, (from, to) -> true);

        assertThat(call(CALLER)).hasSameSizeAs(BODY).isNotEqualTo(BODY);
    }

    @Test
    void an_endless_answer_is_longer_than_the_original() throws Exception {
        links.set(State.ENDLESS, (from, to) -> true);
        HttpResponse<InputStream> answer = http.send(request(CALLER), HttpResponse.BodyHandlers.ofInputStream());

        try (InputStream body = answer.body()) {
            assertThat(body.readNBytes(20 * BODY.length)).hasSize(20 * BODY.length);
        }
    }

    @Test
    void a_slow_link_delays_the_call() throws Exception {
        links.set(State.SLOW, (from, to) -> true);
        long start = System.nanoTime();

        assertThat(call(CALLER)).isEqualTo(BODY);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(500));
    }

    private void assertUnanswered() {
        assertThat(http.sendAsync(request(CALLER), HttpResponse.BodyHandlers.discarding()))
                .failsWithin(Duration.ofSeconds(1)).withThrowableOfType(TimeoutException.class);
    }

    private byte[] call(int caller) throws Exception {
        return http.send(request(caller), HttpResponse.BodyHandlers.ofByteArray()).body();
    }

    private HttpRequest request(int caller) {
        return HttpRequest.newBuilder(URI.create(proxy.url() + "/call"))
                .header("Apidrive-Node", Integer.toString(caller))
                .POST(HttpRequest.BodyPublishers.ofString("question")).build();
    }
}
