package apidrive.app.jetty;

import static apidrive.common.net.HeaderMemory.CONNECTION_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;

class ConnectionMemoryTest {
    private record Open(String address, long silentMillis, ConnectionMemoryTest test)
            implements ConnectionMemory.Connection {
        @Override
        public void evict() {
            test.evicted.add(address + " " + silentMillis);
        }
    }

    private final List<String> evicted = new ArrayList<>();
    private final ConnectionMemory memory = new ConnectionMemory(4 * CONNECTION_BYTES, CONNECTION_BYTES);

    @Test
    void the_largest_address_loses_its_most_silent_connection() {
        open("ada", 900);
        open("mallory", 1);
        open("mallory", 3);
        open("mallory", 2);
        assertThat(evicted).isEmpty();

        open("bob", 0);

        assertThat(evicted).containsExactly("mallory 3");
    }

    @Test
    void one_large_header_counts_more_than_two_connections() {
        open("ada", 8);
        open("ada", 9);

        memory.grow(open("mallory", 0), 2 * CONNECTION_BYTES);

        assertThat(evicted).containsExactly("mallory 0");
    }

    @Test
    void a_large_header_at_the_limit_closes_its_own_connection() {
        open("mallory", 9);
        memory.grow(open("mallory", 0), 3 * CONNECTION_BYTES);

        assertThat(evicted).containsExactly("mallory 0");
    }

    @Test
    void a_closed_connection_counts_nothing_even_if_it_grows() {
        Open closed = open("ada", 0);
        memory.grow(closed, CONNECTION_BYTES);
        memory.remove(closed);
        memory.remove(closed);
        memory.grow(closed, CONNECTION_BYTES);

        List.of(1, 2, 3, 4, 5).forEach(silence -> open("ada", silence));

        assertThat(evicted).containsExactly("ada 5");
    }

    private Open open(String address, long silentMillis) {
        Open connection = new Open(address, silentMillis, this);
        memory.add(connection);
        return connection;
    }
}
