package apidrive.bench;

import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;

import apidrive.bench.client.HttpConnection;
import apidrive.bench.client.SpaceClient;
import apidrive.bench.client.SpaceClient.Protocol;
import apidrive.bench.contender.ObjectTransfer;
import apidrive.bench.contender.SpaceTransfer.Body;
import apidrive.bench.measure.Markdown;
import apidrive.bench.server.LiveHeap;
import apidrive.bench.server.NodeProcess;
import apidrive.bench.server.Server;
import apidrive.bench.server.Testbed;
import com.google.common.hash.Hashing;
import com.google.common.hash.HashingInputStream;

/** Stores and reads a file that is much larger than the node's heap, in one request of S3 and of WebDAV. */
record ProtocolMemory(Testbed testbed, Plan plan) implements Section {
    private static final String DATABASE = "bench_memory";
    private static final int HEAP_MIB = 96;
    private static final String PATH = "bucket/large";

    @Override
    public List<String> names() {
        return plan.objectMebibytes() == 0 ? List.of() : List.of("protocols: memory");
    }

    @Override
    public String measure() throws Exception {
        Server node = testbed.lazy("memory", folder -> new NodeProcess(folder, 0, testbed.databases().with(DATABASE),
                DATABASE, List.of("-Xmx" + HEAP_MIB + "m", "-XX:+ExitOnOutOfMemoryError"),
                testbed.options("--registration=true", "--cache-bytes=0"))).get();
        SpaceClient client = new SpaceClient(node);
        try (HttpConnection connection = new HttpConnection(node.port())) {
            connection.exchange(client.request(Protocol.S3, "PUT", "bucket"));
        }
        Markdown table = new Markdown("after PUT and GET of", "live heap, MB", "resident, MB");
        for (int mebibytes : List.of(1, plan.objectMebibytes())) {
            for (Protocol protocol : List.of(Protocol.S3, Protocol.DAV)) {
                putAndGet(client, protocol, Body.ofBlocks(mebibytes * ObjectTransfer.CHUNKS_PER_MIB));
                table.row(mebibytes + " MiB, " + protocol.label, Markdown.format("%.0f", LiveHeap.bytes(node) / 1e6),
                        Markdown.format("%.0f", node.residentBytes() / 1e6));
            }
        }
        return "### Large bodies with a heap of " + HEAP_MIB + " MiB\n\n" + table;
    }

    private static void putAndGet(SpaceClient client, Protocol protocol, Body body) throws IOException {
        try (HttpConnection connection = new HttpConnection(client.node().port())) {
            body.put(client, protocol, PATH, connection);
        }
        URLConnection get = URI.create("http://" + client.host() + protocol.root + PATH).toURL().openConnection();
        client.authorization(protocol, "GET", PATH, SpaceClient.NO_BODY).forEach(get::setRequestProperty);
        try (HashingInputStream in = new HashingInputStream(Hashing.sha256(), get.getInputStream())) {
            in.transferTo(OutputStream.nullOutputStream());
            if (!in.hash().toString().equals(body.sha256())) {
                throw new IOException(protocol.label + " returned other bytes");
            }
        }
    }
}
