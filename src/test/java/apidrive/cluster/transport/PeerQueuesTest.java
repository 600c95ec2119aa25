package apidrive.cluster.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

class PeerQueuesTest {
    private static final int CONNECTIONS = 64;

    private final PeerQueues queues = new PeerQueues(CONNECTIONS, Runnable::run);
    private final List<CompletableFuture<?>> running = new ArrayList<>();

    @Test
    void one_client_leaves_connections_to_other_clients_and_routes() {
        for (int i = 0; i < 2 * CONNECTIONS; i++) {
            starts("/fetch", "127.0.0.1");
        }

        assertThat(starts("/fetch", "127.0.0.1")).isFalse();
        assertThat(starts("/fetch", "127.0.0.2")).isTrue();
        assertThat(starts("/ping", "")).isTrue();
    }

    private boolean starts(String route, String client) {
        CompletableFuture<?> answer = new CompletableFuture<>();
        queues.enqueue(URI.create("http://127.0.0.1"), route, client, answer, () -> {
            running.add(answer);
            return answer;
        });
        return running.contains(answer);
    }
}
