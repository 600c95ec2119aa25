package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private final FairQueue queue = new FairQueue(100, 1_000);

    @Test
    void a_client_may_use_all_idle_places_except_a_quarter() {
        assertThat(admitted(enter(queue, "backup", 450))).isEqualTo(75);
        assertThat(admitted(enter(queue, "ada", 450))).isEqualTo(18);
        assertThat(admitted(enter(queue, "bob", 3))).isEqualTo(3);
    }

    @Test
    void the_last_place_is_for_a_client_that_has_none() {
        FairQueue two = new FairQueue(2, 10);

        assertThat(admitted(enter(two, "eve", 2))).isOne();
        assertThat(admitted(enter(two, "ada", 1))).isOne();
        assertThat(admitted(enter(two, "bob", 1))).isZero();
    }

    @Test
    void free_places_go_to_the_client_that_has_the_fewest() {
        List<FairQueue.Ticket> first = enter(queue, "backup", 450);
        List<FairQueue.Ticket> second = enter(queue, "ada", 450);

        first.subList(0, 75).forEach(FairQueue.Ticket::release);

        assertThat(second.get(0).placesOfClient()).isBetween(42, 44);
        assertThat(first.get(449).placesOfClient()).isBetween(42, 44);
    }

    @Test
    void clients_take_turns_at_one_place() {
        FairQueue one = new FairQueue(1, 10);
        FairQueue.Ticket holder = one.enter("a");
        List<String> order = new ArrayList<>();
        for (String name : List.of("a1", "a2", "a3", "b1", "b2", "c1")) {
            FairQueue.Ticket ticket = one.enter(name.substring(0, 1));
            ticket.admitted().thenRun(() -> order.add(name)).thenRun(ticket::release);
        }

        holder.release();

        assertThat(order).containsExactly("b1", "c1", "a1", "b2", "a2", "a3");
    }

    @Test
    void a_full_queue_refuses_the_newest_ticket_of_the_longest_line() {
        FairQueue small = new FairQueue(1, 3);
        List<FairQueue.Ticket> flood = enter(small, "eve", 5);

        assertThat(small.enter("ada").admitted()).isNotDone();

        assertThat(flood).extracting(ticket -> ticket.admitted().getNow(null))
                .containsExactly(true, null, null, false, false);
    }

    @Test
    void places_that_pass_to_accounts_no_longer_hold_up_their_address() {
        List<FairQueue.Ticket> office = enter(queue, "192.0.2.1", 90);

        IntStream.range(0, 75).forEach(number -> office.get(number).passTo("account " + number));

        assertThat(admitted(office)).isEqualTo(90);
    }

    @Test
    void a_ticket_is_not_stalled_while_its_client_gets_places() {
        List<FairQueue.Ticket> line = enter(new FairQueue(1, 10), "backup", 3);
        Awaitility.await().until(() -> line.get(2).stalledFor().toMillis() > 50);
        long start = System.nanoTime();

        line.get(0).release();

        assertThat(line.get(2).stalledFor().toNanos()).isLessThanOrEqualTo(System.nanoTime() - start);
    }

    @Test
    void all_places_are_free_after_releases_in_any_order() {
        Random random = new Random(1);
        List<FairQueue.Ticket> all = new ArrayList<>();
        for (int i = 0; i < 10_000; i++) {
            all.add(queue.enter("client " + random.nextInt(30)));
            all.get(random.nextInt(all.size())).passTo("client " + random.nextInt(30));
            all.get(random.nextInt(all.size())).release();
            assertThat(queue.running()).isBetween(0, 100);
        }

        all.forEach(FairQueue.Ticket::release);

        assertThat(queue.waiting()).isZero();
        assertThat(admitted(enter(queue, "client 1", 100))).isEqualTo(75);
    }

    private static List<FairQueue.Ticket> enter(FairQueue into, String client, int count) {
        return Stream.generate(() -> into.enter(client)).limit(count).toList();
    }

    private static long admitted(List<FairQueue.Ticket> tickets) {
        return tickets.stream().filter(ticket -> ticket.admitted().getNow(false)).count();
    }
}
