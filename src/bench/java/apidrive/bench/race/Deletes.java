package apidrive.bench.race;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Parallel;

/** Deletes files that were stored just before the turn. After it, each client checks that its last file is gone. */
final class Deletes extends Load {
    private final List<Deque<String>> stored;

    Deletes(String workload, Entrant entrant, Shape shape) {
        super(workload, entrant, shape);
        stored = Stream.<Deque<String>>generate(ArrayDeque::new).limit(shape.clients()).toList();
    }

    /** Stores files for as long as the turn lasts. A server that deletes faster than it stores ends the turn early. */
    @Override
    void prepareTurn(Duration length) throws Exception {
        Bucket bucket = bucket(0);
        long until = System.nanoTime() + length.toNanos();
        Parallel.run(clients(), client -> {
            try (BucketClient files = new BucketClient(bucket, shape.bytes())) {
                do {
                    long seed = ThreadLocalRandom.current().nextLong();
                    files.put(key(seed), seed);
                    stored.get(client).add(key(seed));
                } while (System.nanoTime() < until);
            }
        });
    }

    @Override
    public Worker worker(int number) throws Exception {
        return new Client(number) {
            private String last;

            @Override
            public int exchange() throws IOException {
                String key = stored.get(number).remove();
                last = null;
                files.send("DELETE", "/" + key, "");
                last = key;
                return 1;
            }

            @Override
            public boolean hasWork() {
                return !stored.get(number).isEmpty();
            }

            @Override
            void verify() throws IOException {
                if (last != null) {
                    files.requireMissing(last);
                }
            }
        };
    }
}
