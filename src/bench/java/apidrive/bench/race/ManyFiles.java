package apidrive.bench.race;

import java.io.IOException;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** Sends each request to a random folder of a {@link NodeWithFiles}. Every answer is checked. */
final class ManyFiles extends Load {
    enum Request {
        PUT, GET, LIST
    }

    private final int folders;
    private final Request request;

    ManyFiles(String workload, NodeWithFiles node, Shape shape, Request request) {
        super(workload, node, shape);
        this.folders = node.folders;
        this.request = request;
    }

    @Override
    public Worker worker(int number) throws Exception {
        return new Client(number) {
            @Override
            public int exchange() throws IOException {
                ThreadLocalRandom random = ThreadLocalRandom.current();
                int chosen = random.nextInt(folders);
                String prefix = chosen + "/";
                long seed = random.nextLong();
                switch (request) {
                    // "new" sorts after the digits, so a listing returns the same keys however many files were added.
                    case PUT -> files.put(prefix + "new-" + HexFormat.of().toHexDigits(seed), seed);
                    case GET -> files.get(prefix + NodeWithFiles.randomFile(shape.bytes()), NodeWithFiles.SEED);
                    case LIST -> Reads.requirePage(files.send("GET", "?list-type=2&prefix=" + chosen + "%2F", ""),
                            prefix);
                }
                return 1;
            }
        };
    }
}
