package apidrive.http.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

import apidrive.common.job.Background;
import apidrive.testing.TestThreads;
import org.junit.jupiter.api.Test;

class BufferGrowthTest {
    private final Queue<Runnable> due = new ArrayDeque<>();
    private Runnable duringCheck = () -> { };
    private final BufferGrowth growth = new BufferGrowth(100, due::add, () -> duringCheck.run());

    @Test
    void one_check_is_due_beyond_the_limit() {
        growth.add(100);
        assertThat(due).isEmpty();

        growth.add(1);
        growth.add(500);

        assertThat(due).hasSize(1);
    }

    @Test
    void growth_during_a_check_needs_another() {
        duringCheck = () -> growth.add(101);
        growth.add(101);

        due.remove().run();

        assertThat(due).hasSize(1);
    }

    @Test
    void a_route_waits_for_the_check() {
        growth.add(101);

        CompletableFuture<Void> route = Background.run(growth::awaitCheck);

        await().until(() -> route.isDone() || !TestThreads.in("BufferGrowth.awaitCheck").isEmpty());
        assertThat(route).isNotDone();
        due.remove().run();
        route.join();
        assertThat(due).isEmpty();
    }
}
