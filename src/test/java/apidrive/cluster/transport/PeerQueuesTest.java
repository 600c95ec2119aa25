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
    void one_route_leaves_connections_to_other_routes() {
        for (int i = 0; i < 2 * CONNECTIONS; i++) {
            starts("/fetch");
        }

        assertThat(starts("/fetch")).isFalse();
        assertThat(starts("/ping")).isTrue();
    }

    private boolean starts(String route) {
        CompletableFuture<?> answer = new CompletableFuture<>();
        queues.enqueue(URI.create("http://127.0.0.1"), route, answer, () -> {
            running.add(answer);
            return answer;
        });
        return running.contains(answer);
    }
}
