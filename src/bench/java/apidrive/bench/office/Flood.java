package apidrive.bench.office;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

import apidrive.bench.client.Endpoint;
import apidrive.bench.client.HttpConnection;
import apidrive.common.job.Threads;

/** Many connections from one address, each of which sends its next request as soon as it has an answer. */
final class Flood {
    static final int CONNECTIONS = 256;
    private static final AtomicLong ROUNDS = new AtomicLong();

    /** Makes the requests of one round, in order. Each round has another number. */
    @FunctionalInterface
    interface Requests {
        List<byte[]> of(long number);
    }

    private final Map<String, Integer> answers = new ConcurrentSkipListMap<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean isStopped;

    /** Starts the flood. {@code from} is a loopback address. */
    Flood(Endpoint endpoint, String from, Requests requests) {
        for (int i = 0; i < CONNECTIONS; i++) {
            threads.add(Threads.start("flood-" + i, () -> {
                while (!isStopped) {
                    sendOnOneConnection(endpoint, from, requests);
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

    private void sendOnOneConnection(Endpoint endpoint, String from, Requests requests) {
        try (HttpConnection connection = endpoint.connect(from)) {
            while (!isStopped) {
                for (byte[] request : requests.of(ROUNDS.incrementAndGet())) {
                    answers.merge(Integer.toString(connection.status(request)), 1, Integer::sum);
                }
            }
        } catch (IOException _) {
            answers.merge("closed", 1, Integer::sum);
        }
    }
}
