package apidrive.http.route;

import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import apidrive.app.TestNetwork;
import apidrive.common.tree.ObjectDigests;
import apidrive.common.tree.TreeBuilder;
import apidrive.common.tree.TreeShape;
import apidrive.common.wire.Chunk;
import apidrive.testing.Reply;
import apidrive.testing.Rounds;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A file stored through one protocol and node can be read through all others. */
class EveryProtocolIT {
    private static final int NODES = 5;
    private static final int FILES_PER_ROUTE = Rounds.of(2, NODES);  // both sizes; the nodes take turns
    private static final String TUS = "Tus-Resumable";

    private enum UploadRoute {
        OBJECT, RESUMABLE, FILE, SOS_UPLOAD, SOS_BLOB, DTFC, BELOW_SOS, BELOW_DTFC
    }

    /** A file that was stored, and the paths at which every node finds it. */
    private record Stored(String description, byte[] data, List<String> paths) {
        private static Stored of(String description, byte[] data) {
            String sha1 = hash("SHA-1", data);
            String sha256 = hash("SHA-256", data);
            String sha512 = hash("SHA-512", data);
            List<String> paths = new ArrayList<>();
            for (String id : List.of(root(data), sha1, sha256, sha512)) {
                paths.add("/api/drive/object/" + id);
            }
            paths.addAll(List.of("/fetch/" + sha1, "/sos/fetch/" + sha1 + ".ext", "/blob/" + sha1, "/sos/blob/" + sha1,
                    "/" + sha512, "/dtfc/" + sha512));
            return new Stored(description, data, paths);
        }
    }

    @Test
    void every_protocol_reads_every_file_even_with_two_nodes_down() {
        try (TestNetwork network = TestNetwork.start(NODES,
                Map.of("gossip-period", "PT0.2S", "allow-private-peers", "true"))) {
            List<Stored> files = new ArrayList<>();
            for (UploadRoute route : UploadRoute.values()) {
                for (int file = 0; file < FILES_PER_ROUTE; file++) {
                    files.add(store(route, TestClient.of(network.node(files.size() % NODES)), files.size()));
                }
            }
            assertFound(network, files, 0, 1, 2, 3, 4);

            awaitCopies(network);
            network.stop(0);
            network.stop(1);
            assertFound(network, files, 2, 3, 4);
            List<Stored> meanwhile = new ArrayList<>();
            for (UploadRoute route : UploadRoute.values()) {
                meanwhile.add(store(route, TestClient.of(network.node(2 + route.ordinal() % 3)),
                        files.size() + route.ordinal()));
            }
            assertFound(network, meanwhile, 2, 3, 4);

            network.restart(0);
            network.restart(1);
            network.awaitAllActive();
            assertFound(network, meanwhile, 0, 1);
            awaitCopies(network);
            network.stop(2);
            network.stop(4);
            files.addAll(meanwhile);
            assertFound(network, files, 0, 1, 3);
        }
    }

    /** Stores a file of one leaf if {@code number} is even, else of several. */
    private static Stored store(UploadRoute route, TestClient web, int number) {
        byte[] data = random(number % 2 == 0 ? 50_000 + number : 140_000 + number);
        String description = route + " " + number;
        return switch (route) {
            case OBJECT -> stored(description, data, web.put("/api/drive/object", data));
            case RESUMABLE -> {
                Reply upload = web.call("POST", "/api/drive/upload", null, TUS, "1.0.0", "Upload-Length",
                        Integer.toString(data.length));
                String url = upload.header("Location");
                int half = data.length / 2;
                append(web, url, data, 0, half);
                append(web, url, data, half, data.length);
                yield Stored.of(description, data);
            }
            case FILE -> stored(description, data, web.put("/api/drive/files/public/file" + number, data));
            case SOS_UPLOAD -> stored(description, data, web.post("/upload", data));
            case BELOW_SOS -> stored(description, data, web.post("/sos/upload", data));
            case SOS_BLOB -> stored(description, data, web.post("/blob/file" + number, data));
            case DTFC -> stored(description, data, web.put("/file" + number + ".bin", data));
            case BELOW_DTFC -> stored(description, data, web.put("/dtfc/file" + number + ".bin", data));
        };
    }

    private static Stored stored(String description, byte[] data, Reply answer) {
        assertThat(answer.status()).as(description + " " + answer.text()).isIn(200, 201);
        return Stored.of(description, data);
    }

    private static void append(TestClient web, String url, byte[] data, int from, int to) {
        assertThat(web.call("PATCH", url, Arrays.copyOfRange(data, from, to), TUS, "1.0.0", "Upload-Offset",
                Integer.toString(from), "Content-Type", "application/offset+octet-stream").status()).isEqualTo(204);
    }

    private static void assertFound(TestNetwork network, List<Stored> files, int... nodes) {
        IntStream.of(nodes).parallel().forEach(node -> {
            TestClient web = TestClient.of(network.node(node));
            for (Stored file : files) {
                for (String path : file.paths()) {
                    Reply got = web.get(path);
                    assertThat(got.status())
                            .as(() -> "%s at node %d by %s: %s".formatted(file.description(), node, path, got.text()))
                            .isEqualTo(200);
                    assertThat(Arrays.equals(got.bytes(), file.data()))
                            .as("%s at node %d by %s", file.description(), node, path).isTrue();
                }
            }
        });
    }

    /** Returns when three nodes have each chunk, so that the loss of two nodes loses none. */
    private static void awaitCopies(TestNetwork network) {
        Awaitility.await().pollInterval(Duration.ofMillis(500)).untilAsserted(() ->
                assertThat(underReplicated(network, "SELECT id::text FROM apidrive.chunk"))
                .as("chunks on fewer nodes").isEmpty());
    }

    private static List<String> underReplicated(TestNetwork network, String query) {
        List<String> all = IntStream.range(0, NODES).boxed()
                .flatMap(node -> network.node(node).database().texts(query).stream()).sorted().toList();
        return all.stream().distinct().filter(id -> all.lastIndexOf(id) - all.indexOf(id) < 2).toList();
    }

    /** Computes the root id, which is the same for every protocol. */
    private static String root(byte[] data) {
        if (data.length < Chunk.MAX_BYTES) {
            return Chunk.of(data).id().toString();
        }
        TreeBuilder tree = new TreeBuilder(TreeShape.STANDARD, _ -> { });
        for (int from = 0; from < data.length; from += Chunk.MAX_BYTES) {
            byte[] leaf = Arrays.copyOfRange(data, from, Math.min(data.length, from + Chunk.MAX_BYTES));
            tree.leaf(Chunk.of(leaf).digest(), leaf.length);
        }
        HexFormat hex = HexFormat.of();
        return Chunk.of(
                tree.root(ObjectDigests.of(hex.parseHex(hash("SHA-1", data)), hex.parseHex(hash("SHA-256", data)),
                hex.parseHex(hash("SHA-512", data))))).id().toString();
    }

    private static String hash(String algorithm, byte[] data) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(data));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }
}
