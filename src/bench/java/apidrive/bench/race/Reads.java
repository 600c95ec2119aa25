package apidrive.bench.race;

import java.io.IOException;
import java.util.concurrent.ThreadLocalRandom;

import apidrive.bench.client.Bucket;
import apidrive.bench.client.BucketClient;
import apidrive.bench.client.Parallel;
import apidrive.bench.client.Payload;
import apidrive.bench.race.Workload.Access;

/** Reads from files that were stored before: up to 1,000 of them, and up to 64 MiB. Every answer is checked. */
final class Reads extends Load {
    enum Request {
        GET, HEAD, LIST
    }

    static final int PAGE = 1_000;  // keys in a listing
    private static final int MAX_BYTES = 64 * Payload.MIB;
    private static final int WRITERS = 8;
    private static final long SEED_DISTANCE = 1L << 32;  // so that no two files have a block in common

    private final Request request;
    private final int buckets;
    private final int filesPerBucket;

    Reads(String workload, Entrant entrant, Shape shape, Request request) {
        super(workload, entrant, shape);
        this.request = request;
        buckets = shape.access() == Access.ACCOUNTS ? shape.clients() : 1;
        filesPerBucket = Math.max(1, Math.min(PAGE, MAX_BYTES / shape.bytes()) / buckets);
    }

    /** Stores the files, unless a workload with the same ones has done so. */
    @Override
    public void prepare() throws Exception {
        if (!entrant.filledFolders.add(stock())) {
            return;
        }
        for (int number = 0; number < buckets; number++) {
            Bucket bucket = bucket(number);
            bucket.createFolder(stock());
            Parallel.run(WRITERS, writer -> {
                try (BucketClient files = new BucketClient(bucket, shape.bytes())) {
                    for (int file = writer; file < filesPerBucket; file += WRITERS) {
                        files.put(stock() + "/" + file, file * SEED_DISTANCE);
                    }
                }
            });
        }
    }

    @Override
    public Worker worker(int number) throws Exception {
        String prefix = stock() + "/";
        return new Client(number) {
            @Override
            public int exchange() throws IOException {
                int file = ThreadLocalRandom.current().nextInt(filesPerBucket);
                switch (request) {
                    case GET -> files.get(prefix + file, file * SEED_DISTANCE);
                    case HEAD -> files.head(prefix + file);
                    case LIST -> requirePage(files.send("GET", "?list-type=2&prefix=" + stock() + "%2F", ""), prefix);
                }
                return 1;
            }
        };
    }

    /** Throws unless the listing has 1,000 keys with this prefix. */
    static void requirePage(String listing, String prefix) throws IOException {
        String start = "<Key>" + prefix;
        int keys = 0;
        for (int at = listing.indexOf(start); at >= 0; at = listing.indexOf(start, at + 1)) {
            keys++;
        }
        if (keys != PAGE) {
            throw new IOException("a listing of " + prefix + " has " + keys + " keys");
        }
    }

    private String stock() {
        return "read-" + shape.access() + "-" + shape.bytes();
    }
}
