package apidrive.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.common.job.Threads;

/** Many connections from one address, each of which sends its next request as soon as it has an answer. */
final class Flood {
    static final int CONNECTIONS = 256;

    /** Makes the requests of one round, in order. Each round has another number. */
    @FunctionalInterface
    interface Requests {
        List<byte[]> of(long number);
    }

    private final AtomicLong rounds = new AtomicLong();
    private final Map<String, Integer> answers = new ConcurrentSkipListMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopped;

    /** Starts the flood. {@code from} is a loopback address. */
    Flood(int port, InetAddress from, Requests requests) {
        for (int i = 0; i < CONNECTIONS; i++) {
            threads.add(Threads.start("flood-" + i, () -> {
                while (!isStopped) {
                    sendOnOneConnection(port, from, requests);
                }
            }));
        }
    }

    /** Waits for the requests that were sent; returns how many got each status. */
    Map<String, Integer> stop() throws InterruptedException {
        isStopped = true;
        for (Thread thread : threads) {
            thread.join();
        }
        return answers;
    }

    private void sendOnOneConnection(int port, InetAddress from, Requests requests) {
        try (HttpConnection connection = new HttpConnection(port, from, HttpConnection.SMALL)) {
            while (!isStopped) {
                for (byte[] request : requests.of(rounds.incrementAndGet())) {
                    answers.merge(Integer.toString(connection.status(request)), 1, Integer::sum);
                }
            }
        } catch (IOException e) {
            answers.merge("closed", 1, Integer::sum);
        }
    }
}
