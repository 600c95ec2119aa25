package apidrive.bench.race;

import java.io.IOException;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** Sends each request to a random folder of a {@link NodeWithFiles}. Every answer is checked. */
final class ManyFiles extends Load {
    enum Request {
        PUT, GET, LIST
    }

    private final NodeWithFiles node;
    private final Request request;

    ManyFiles(String workload, NodeWithFiles node, Shape shape, Request request) {
        super(workload, node, shape);
        this.node = node;
        this.request = request;
    }

    @Override
    public Worker worker(int number) throws Exception {
        int account = request == Request.GET ? NodeWithFiles.SIZES.indexOf(shape.bytes())
                : number % NodeWithFiles.SIZES.size();
        return new Client(account) {
            @Override
            public int exchange() throws IOException {
                int chosen = node.randomFolder();
                String prefix = chosen + "/";
                long seed = ThreadLocalRandom.current().nextLong();
                switch (request) {
                    // "upload" sorts after "report", so a listing returns the same keys however many files were added.
                    case PUT -> files.put(prefix + "upload-" + HexFormat.of().toHexDigits(seed), seed);
                    case GET -> files.get(node.randomFile(), NodeWithFiles.SEED);
                    case LIST -> Reads.requirePage(files.send("GET", "?list-type=2&prefix=" + chosen + "%2F", ""),
                            prefix);
                }
                return 1;
            }
        };
    }
}
