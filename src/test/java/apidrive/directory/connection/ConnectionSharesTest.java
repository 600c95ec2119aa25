package apidrive.directory.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import apidrive.common.batch.FixedClient;
import org.junit.jupiter.api.Test;

class ConnectionSharesTest {
    private final ConnectionShares shares = new ConnectionShares(1);
    private final FixedClient client = new FixedClient("a", "");

    @Test
    void work_that_needs_a_second_connection_does_not_wait() {
        assertThat(run(() -> true, () -> shares.run(() -> true, () -> "inner"))).isEqualTo("inner");
    }

    @Test
    void requests_do_not_queue_while_the_directory_is_away() {
        assertThat(run(() -> true, () -> CompletableFuture.supplyAsync(() -> run(() -> false, () -> "second")).join()))
                .isEqualTo("second");
    }

    private String run(BooleanSupplier isUp, Supplier<String> work) {
        return client.serve(() -> shares.run(isUp, work));
    }
}
