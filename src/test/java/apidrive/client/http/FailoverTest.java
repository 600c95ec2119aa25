package apidrive.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import apidrive.client.FakeServer;
import apidrive.common.problem.Problem;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which node gets a request, and with it the user's token. */
class FailoverTest {

    private final FakeServer home = FakeServer.start();
    private final FakeServer other = FakeServer.start().with((route, exchange) -> {
        FakeServer.answer(exchange, 200, exchange.getRequestHeaders().getFirst("Authorization").getBytes());
        return true;
    });
    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final List<ServerUrl> saved = new ArrayList<>();

    @AfterEach
    void stop() {
        home.close();
        other.close();
    }

    @Test
    void a_write_goes_to_another_node_if_the_first_is_not_ready() {
        home.with((route, exchange) -> refuse(exchange, Problem.NOT_READY));

        assertThat(new String(post(other.url()).body())).isEqualTo("Bearer secret");
    }

    @Test
    void a_write_with_an_unknown_outcome_is_not_repeated() {
        home.with((route, exchange) -> refuse(exchange, Problem.OUTCOME_UNKNOWN));

        assertThat(post(other.url()).isOutcomeUnknown()).isTrue();
        assertThat(other.requests).isEmpty();
    }

    @Test
    void sends_no_token_to_the_nodes_that_a_storage_node_names() {
        home.with((route, exchange) -> refuse(exchange, Problem.STORAGE_NODE));

        assertThat(post().status()).isEqualTo(421);
        assertThat(other.requests).isEmpty();
        assertThat(post(other.url()).isSuccess()).as("with a node that the directory has named").isTrue();
    }

    @Test
    void waits_until_the_directory_is_back_and_says_so_once() {
        AtomicInteger calls = new AtomicInteger();
        home.with((route, exchange) ->
                refuse(exchange, calls.incrementAndGet() < 3 ? Problem.DIRECTORY_UNAVAILABLE : Problem.FILE_EXISTS));

        assertThat(post().problem()).contains(Problem.FILE_EXISTS);
        assertThat(notes).singleElement().asString().contains("waiting up to 60 s");
    }

    @Test
    void learns_no_node_that_is_less_safe_than_the_server_or_is_not_a_live_full_node() {
        nodes("https://drive.example").learn(List.of(node("https://a.example", "full", "active"),
                node("http://b.example", "full", "active"), node("https://localhost", "full", "active"),
                node("https://c.example", "storage", "active"), node("https://d.example", "full", "dead")));

        assertThat(saved).containsExactly(ServerUrl.parse("https://a.example"));
    }

    private ServerResponse post(String... known) {
        DriveNodes nodes = nodes(home.url(), known);
        Tokens tokens = Tokens.forServers(List.of(nodes.server()), Optional.of("secret"));
        try (Http http = new Http(Duration.ofMinutes(1), tokens, Optional.of(nodes))) {
            return http.sendJson("POST", nodes.server().api("shares"), new byte[0], 1_000).join();
        }
    }

    private DriveNodes nodes(String server, String... known) {
        return new DriveNodes(ServerUrl.parse(server), Stream.of(known).map(ServerUrl::parse).toList(), saved::addAll,
                new DriveNodes.Patience(DriveNodes.MAX_WAIT, notes::add));
    }

    private boolean refuse(HttpExchange exchange, Problem problem) throws IOException {
        exchange.getResponseHeaders().set("Retry-After", "0");
        FakeServer.answer(exchange, problem.status(),
                Format.BSON.write(new Document().with("type", problem.type()).with("Servers", List.of(other.url()))));
        return true;
    }

    private static Document node(String url, String role, String state) {
        return new Document().with("Url", url).with("Role", role).with("State", state);
    }
}
