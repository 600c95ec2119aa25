package apidrive.directory.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.Client;
import apidrive.common.batch.FixedClient;
import apidrive.common.sql.Database.Workload;
import com.google.common.util.concurrent.Uninterruptibles;
import org.junit.jupiter.api.Test;

class ConnectionSharesTest {
    private final ConnectionShares shares = new ConnectionShares(1);
    private final FixedClient client = new FixedClient("a", "");

    @Test
    void work_that_needs_a_second_connection_does_not_wait() {
        assertThat(run(() -> true, () -> limit(() -> true).run(() -> "inner"))).isEqualTo("inner");
    }

    @Test
    void requests_do_not_queue_while_the_directory_is_away() {
        assertThat(run(() -> true, () -> CompletableFuture.supplyAsync(() -> run(() -> false, () -> "second")).join()))
                .isEqualTo("second");
    }

    @Test
    void a_step_without_a_timeout_still_waits_for_its_share() {
        List<String> order = new CopyOnWriteArrayList<>();
        CountDownLatch isWaiting = new CountDownLatch(1);
        BooleanSupplier isUp = () -> {
            isWaiting.countDown();
            return true;
        };
        Runnable cleanUp = () -> client.serve(() -> {
            Client.runWithoutTimeout(() -> limit(isUp).run(() -> order.add("step")));
            isWaiting.countDown();
            return null;
        });

        client.serve(() -> limit(() -> true).run(() -> {
            CompletableFuture<Void> step = CompletableFuture.runAsync(cleanUp);
            Uninterruptibles.awaitUninterruptibly(isWaiting);
            order.add("holder");
            return step;
        })).join();

        assertThat(order).containsExactly("holder", "step");
    }

    private String run(BooleanSupplier isUp, Supplier<String> work) {
        return client.serve(() -> limit(isUp).run(work));
    }

    private ConnectionShares.Limit limit(BooleanSupplier isUp) {
        return new ConnectionShares.Limit(() -> shares, isUp, Workload.USUAL);
    }
}
