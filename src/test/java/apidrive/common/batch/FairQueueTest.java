package apidrive.common.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.job.Threads;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private final FairQueue queue = new FairQueue(4, 2);
    private final Set<String> cancelled = new HashSet<>();

    @Test
    void all_jobs_together_have_the_share_of_one_client() {
        FairQueue places = new FairQueue(9, FairQueue.UNLIMITED);

        IntStream.range(0, 9).forEach(job -> places.enterInGroup("jobs"));

        assertThat(places.running()).isEqualTo(6);
    }

    @Test
    void an_address_gets_three_quarters_whatever_credentials_it_invents() {
        FairQueue large = new FairQueue(32, 100);

        IntStream.range(0, 50).forEach(number -> enter(large, "a", "credential " + number));

        assertThat(large.running()).isEqualTo(24);
    }

    @Test
    void a_credential_leaves_places_to_others_at_its_address() {
        FairQueue large = new FairQueue(32, 100);
        IntStream.range(0, 50).forEach(number -> enter(large, "office", "ada"));

        assertThat(large.running()).isEqualTo(21);
        assertThat(enter(large, "office", "ben").admitted()).isCompletedWithValue(true);
    }

    @Test
    void two_greedy_addresses_leave_a_place_to_a_third() {
        FairQueue large = new FairQueue(32, 100);
        IntStream.range(0, 100).forEach(number -> enter(large, number < 50 ? "a" : "b", "credential " + number));

        assertThat(enter(large, "c", "").admitted()).isCompletedWithValue(true);
    }

    @Test
    void an_address_has_half_of_its_places_while_another_has_one() {
        FairQueue turns = FairQueue.perAddress(6);
        List<FairQueue.Ticket> flood =
                IntStream.range(0, 20).mapToObj(number -> enter(turns, "a", "credential " + number)).toList();
        FairQueue.Ticket other = enter(turns, "b", "");

        flood.subList(0, 6).forEach(FairQueue.Ticket::release);
        assertThat(turns.running()).isEqualTo(3 + 1);

        other.release();
        assertThat(turns.running()).isEqualTo(6);
    }

    @Test
    void addresses_and_their_credentials_take_turns_at_one_place() {
        FairQueue single = new FairQueue(1, 100);
        FairQueue.Ticket first = enter(single, "office", "ada");
        List<String> order = new ArrayList<>();
        for (String name : List.of("ada", "ada", "ben", "ben", "cy", "cy")) {
            FairQueue.Ticket ticket = enter(single, name.equals("cy") ? "home" : "office", name);
            ticket.admitted().thenRun(() -> {
                order.add(name);
                ticket.release();
            });
        }

        first.release();

        assertThat(order).containsExactly("cy", "ben", "cy", "ada", "ben", "ada");
        assertThat(single.running()).isZero();
    }

    @Test
    void a_new_address_goes_before_one_that_fills_the_queue() {
        FairQueue.Ticket first = enter("a", 0);
        Stream.of("a", "b", "c", "a").forEach(address -> enter(address, 0));
        FairQueue.Ticket last = enter("a", 0);

        FairQueue.Ticket other = enter("d", 0);
        first.release();

        assertThat(last.admitted()).isCompletedWithValue(false);
        assertThat(other.admitted()).isCompletedWithValue(true);
    }

    @Thorough
    @Test
    void serves_a_long_queue_completely_and_in_order() {
        FairQueue single = new FairQueue(1, FairQueue.UNLIMITED);
        // A search through all waiting tickets for each place would take many minutes.
        List<FairQueue.Ticket> tickets =
                IntStream.range(0, 100_000).mapToObj(number -> enter(single, "a", "credential " + number)).toList();

        for (FairQueue.Ticket ticket : tickets) {
            assertThat(ticket.admitted()).isCompletedWithValue(true);
            ticket.release();
        }

        assertThat(single.running() + single.waiting()).isZero();
    }

    @Test
    void an_address_with_more_places_evicts_no_other_address() {
        enter("paused", 300);
        Stream.of("a", "a", "a", "b").forEach(address -> enter(address, 0));

        queue.evictSlowClients();
        assertThat(cancelled).isEmpty();

        enter("c", 0);
        queue.evictSlowClients();
        assertThat(cancelled).containsExactly("paused");
    }

    @Thorough
    @Test
    void an_address_without_a_place_gets_one_from_the_address_with_the_most() {
        FairQueue full = new FairQueue(5, FairQueue.UNLIMITED);
        Stream.of("a", "b", "b", "a", "c", "c", "d").forEach(address ->
                full.enter(Optional.of(new FixedClient(address, "", Duration.ZERO, cancelled))));
        assertThat(full.running()).isEqualTo(5);

        assertThat(Threads.await(Duration.ofSeconds(20), FairQueue.CHECK_INTERVAL, () -> {
            full.evictSlowClients();
            return !cancelled.isEmpty();
        })).isTrue();
        full.evictSlowClients();

        assertThat(cancelled).containsExactly("a");
        assertThat(Threads.await(Duration.ofSeconds(20), FairQueue.CHECK_INTERVAL, () -> {
            full.evictSlowClients();
            return cancelled.contains("b");
        })).as("the next one is cancelled, because the first does not end").isTrue();
    }

    @Thorough
    @Test
    void two_addresses_cannot_hold_an_office_to_one_place() {
        FairQueue full = new FairQueue(32, FairQueue.UNLIMITED);
        IntStream.range(0, 30).forEach(number -> full.enter(
                Optional.of(new FixedClient(number < 24 ? "a" : "b", "" + number, Duration.ZERO, cancelled))));
        enter(full, "office", "ada");
        assertThat(enter(full, "office", "ben").admitted()).isNotDone();

        Threads.await(Duration.ofSeconds(20), FairQueue.CHECK_INTERVAL, () -> {
            full.evictSlowClients();
            return !cancelled.isEmpty();
        });

        assertThat(cancelled).containsExactly("a");
    }

    @Test
    void a_principal_with_many_addresses_leaves_an_eighth_of_the_places_to_others() {
        FairQueue transfers = FairQueue.withReserve(32);
        IntStream.range(0, 100).forEach(address -> enterAs(transfers, "eve", "address " + address));

        assertThat(transfers.running()).isEqualTo(28);
        assertThat(enterAs(transfers, "ada", "home").admitted()).isCompletedWithValue(true);
        assertThat(enterAs(transfers, "ada", "office").admitted()).isNotDone();
        assertThat(enterAs(transfers, "ben", "office").admitted()).isCompletedWithValue(true);
    }

    @Thorough
    @Test
    void requests_that_only_wait_give_their_places_to_starving_addresses() {
        for (String address : List.of("slow transfer", "computing", "queued", "slow document", "x", "y", "z")) {
            Duration lag = Duration.ofSeconds(address.startsWith("slow") ? 1 : 0);
            FixedClient client = new FixedClient(address, "", lag, cancelled);
            Bulkhead.Permit permit = client.serve(new Bulkhead("uploads", 1)::acquire);
            if (!address.equals("slow transfer")) {
                permit.close();
            }
            client.queueState().setAwaitsTransfer(address.equals("queued"));
            queue.enter(Optional.of(client));
        }

        Threads.await(Duration.ofSeconds(20), FairQueue.CHECK_INTERVAL, () -> {
            queue.evictIdleClients();
            return cancelled.size() >= 2;
        });

        assertThat(cancelled).containsExactlyInAnyOrder("queued", "slow document");
    }

    private static FairQueue.Ticket enterAs(FairQueue into, String principal, String address) {
        return new FixedClient(address, principal).serve(() -> {
            Client.setPrincipal(principal);
            return into.enter(Client.current());
        });
    }

    private FairQueue.Ticket enter(String address, int lagSeconds) {
        return queue.enter(Optional.of(new FixedClient(address, "", Duration.ofSeconds(lagSeconds), cancelled)));
    }

    private static FairQueue.Ticket enter(FairQueue into, String address, String credential) {
        return into.enter(Optional.of(new FixedClient(address, credential)));
    }
}
