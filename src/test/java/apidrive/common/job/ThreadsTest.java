package apidrive.common.job;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.FutureTask;

import org.junit.jupiter.api.Test;

class ThreadsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration INTERVAL = Duration.ofMillis(10);

    @Test
    void a_thread_in_a_loop_is_computing() {
        Thread thread = Threads.start("loop", () -> {
            while (!Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        });
        boolean isComputing = Threads.await(TIMEOUT, INTERVAL, () -> Threads.isComputing(thread));
        thread.interrupt();

        assertThat(isComputing).isTrue();
    }

    @Test
    void a_thread_that_waits_for_a_socket_is_not_computing() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            Thread thread = Threads.start("socket", new FutureTask<>(socket::accept));

            assertThat(Threads.await(TIMEOUT, INTERVAL, () -> !Threads.isComputing(thread))).isTrue();
        }
    }
}
