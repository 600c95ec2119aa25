package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

class RoundRobinQueueTest {
    private final RoundRobinQueue<String> queue = new RoundRobinQueue<>(16);

    @Test
    void another_address_enters_a_full_queue_and_goes_second() {
        assertThat(IntStream.range(0, 20).filter(number -> queue.offer("a", "a" + number)).count()).isEqualTo(16);

        assertThat(queue.offer("b", "b0")).isTrue();

        assertThat(Stream.generate(queue::poll).limit(4)).containsExactly("a0", "b0", "a1", "a2");
    }

    @Test
    void many_addresses_add_at_most_a_quarter_to_the_capacity() {
        IntStream.range(0, 100).forEach(number -> queue.offer("address " + number, "element"));

        assertThat(queue.size()).isEqualTo(20);
    }
}
