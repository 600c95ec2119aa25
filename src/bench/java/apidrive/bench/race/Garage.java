package apidrive.bench.race;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import apidrive.bench.client.Signer;
import apidrive.bench.measure.Markdown;
import apidrive.bench.server.Programs;
import apidrive.testing.Ports;

/** Garage with a copy on each of its nodes: with its defaults, or with fsync for data and metadata. */
final class Garage extends OtherServer {
    static final String NAME = "Garage";
    static final String WITH_FSYNC = "Garage with fsync";
    private static final String CONFIGURATION = """
            metadata_dir = "%1$s/meta"
            data_dir = "%1$s/data"
            replication_factor = %2$d
            metadata_fsync = %3$b
            data_fsync = %3$b
            rpc_bind_addr = "127.0.0.1:%4$d"
            rpc_public_addr = "127.0.0.1:%4$d"
            rpc_secret = "%5$s"
            [s3_api]
            s3_region = "%6$s"
            api_bind_addr = "127.0.0.1:%7$d"
            """;

    private final int nodes;
    private final boolean fsync;

    Garage(Path parent, int nodes, boolean fsync) {
        super(fsync ? WITH_FSYNC : NAME, "garage", parent);
        this.nodes = nodes;
        this.fsync = fsync;
    }

    @Override
    void startServers() throws Exception {
        String rpcSecret = randomHex(32);
        for (int node = 0; node < nodes; node++) {
            int s3Port = node == 0 ? port : Ports.next();
            Files.writeString(configuration(node), Markdown.format(CONFIGURATION, folder.resolve("node" + node),
                    nodes, fsync, Ports.next(), rpcSecret, Signer.REGION, s3Port));
            launch(s3Port, Map.of("RUST_LOG", "garage=warn"), command(node, "server"));
            addToLayout(node);
        }
        run(0, "layout", "apply", "--version", "1");
        retry(() -> run(0, "key", "import", "--yes", key.key(), key.secret()));
        run(0, "key", "allow", "--create-bucket", key.key());
    }

    @Override
    String flushes() {
        return fsync ? "data and metadata" : "nothing";
    }

    private void addToLayout(int node) throws Exception {
        retry(() -> {
            String address = run(node, "node", "id", "-q");
            if (node > 0) {
                run(0, "node", "connect", address);
            }
            run(0, "layout", "assign", "-z", "zone" + node, "-c", "100G", address.split("@")[0]);
        });
    }

    private String run(int node, String... words) throws Exception {
        return Programs.run(command(node, words));
    }

    private List<String> command(int node, String... words) {
        return Stream.concat(Stream.of(program(), "-c", configuration(node).toString()), Stream.of(words)).toList();
    }

    private Path configuration(int node) {
        return folder.resolve("node" + node + ".toml");
    }
}
