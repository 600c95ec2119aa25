package apidrive.bench.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import apidrive.bench.client.HttpConnection;

/** Reads a node's heap usage from its metrics after a full garbage collection. */
public final class LiveHeap {
    private static final byte[] METRICS = HttpConnection.get("/metrics");
    private static final Pattern USED = Pattern.compile("(?m)^jvm_memory_used_bytes\\{area=\"heap\",[^}]*} (\\S+)$");

    private LiveHeap() {
    }

    public static double bytes(Server node) throws Exception {
        Process collection = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(node.pid()), "GC.run").redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
        if (collection.waitFor() != 0) {
            throw new IOException("jcmd could not ask process " + node.pid() + " for a collection");
        }
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.exchange(METRICS);
            Matcher pools = USED.matcher(new String(connection.body(), StandardCharsets.UTF_8));
            double sum = 0;
            while (pools.find()) {
                sum += Double.parseDouble(pools.group(1));
            }
            if (sum == 0) {
                throw new IOException("the node's metrics contain no heap usage");
            }
            return sum;
        }
    }
}
