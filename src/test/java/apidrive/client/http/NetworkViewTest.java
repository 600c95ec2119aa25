package apidrive.client.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

import apidrive.client.Cli;
import apidrive.client.FakeNetwork;
import apidrive.client.FakeServer;
import apidrive.client.chunks.ManifestFile;
import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestBuilder;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How the client behaves if the servers form a network. */
class NetworkViewTest {
    private static final int CHUNKS = 40;
    private static final byte[] DATA = Cli.bytes((CHUNKS - 1) * Chunk.MAX_BYTES + 1_000, 8);

    @TempDir
    private Path folder;
    private Path file;
    private Path manifestPath;
    private final FakeNetwork network = new FakeNetwork("ours", 5);

    @BeforeEach
    void write() throws Exception {
        file = Files.write(folder.resolve("film.bin"), DATA);
        manifestPath = folder.resolve("film.bin.apidrive");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    @Test
    void sends_each_chunk_once_to_its_first_replica() throws Exception {
        Cli.Run run = put(network.servers.get(2));

        assertThat(run.code()).as(run.err()).isZero();
        for (ChunkId id : ids()) {
            for (FakeServer server : network.servers) {
                assertThat(server.stored.contains(id)).isEqualTo(server == network.ranking(id).get(0));
            }
        }
        assertThat(network.writeConcerns).hasSize(CHUNKS).containsOnly("null/null");
    }

    @Test
    void the_manifest_names_the_servers_that_keep_a_chunk() throws Exception {
        put(network.servers.get(2));

        Manifest manifest = manifest();
        for (int order = 0; order < CHUNKS; order++) {
            assertThat(manifest.urls(order)).containsExactlyInAnyOrderElementsOf(
                    network.ranking(manifest.id(order)).stream().limit(3).map(FakeServer::retrieveUrl).toList());
        }
    }

    @Test
    void reports_the_network_and_the_lowest_replica_count() throws Exception {
        Cli.Run run = put(network.servers.get(0), "--json");

        assertThat(run.file().text("Network")).contains("ours");
        assertThat(run.file().number("Copies")).hasValue(3);
        assertThat(run.file().number("MinReplicas")).hasValue(3);
    }

    @Test
    void uses_the_next_replica_if_the_first_is_down() throws Exception {
        FakeServer lost = network.servers.get(1);
        network.kill(lost, false);

        Cli.Run run = put(network.servers.get(0));

        assertThat(run.code()).as(run.err()).isZero();
        for (ChunkId id : ids()) {
            List<FakeServer> ranking = network.ranking(id);
            FakeServer first = ranking.get(0) == lost ? ranking.get(1) : ranking.get(0);
            assertThat(first.stored).contains(id);
        }
    }

    @Test
    void hedges_a_write_to_a_slow_server() throws Exception {
        FakeServer stuck = network.servers.get(1).with((route, exchange) -> {
            if (route.endsWith("store")) {
                new CountDownLatch(1).await();  // until the server closes
            }
            return false;
        });

        Cli.Run run = put(network.servers.get(0));

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(stuck.stored).isEmpty();
        assertThat(network.writeConcerns).as("its chunks went to their second replica").hasSize(CHUNKS);
    }

    @Test
    void skips_a_server_that_is_listed_as_dead() throws Exception {
        FakeServer lost = network.servers.get(1);
        network.kill(lost, true);

        assertThat(put(network.servers.get(0)).err()).doesNotContain(lost.url());
        assertThat(manifest().endpoints()).doesNotContain(lost.retrieveUrl());
    }

    @Test
    void sends_copies_and_ack_as_the_write_concern() throws Exception {
        put(network.servers.get(0), "--copies", 4, "--ack", "all");

        assertThat(network.writeConcerns).hasSize(CHUNKS).containsOnly("4/8");
        assertThat(manifest().urls(7)).hasSize(4);
    }

    @Test
    void rejects_an_invalid_write_concern() throws Exception {
        assertThat(put(network.servers.get(0), "--copies", 9).code()).isEqualTo(2);
        assertThat(put(network.servers.get(0), "--ack", "most").code()).isEqualTo(2);
        assertThat(manifestPath).doesNotExist();
    }

    @Test
    void direct_sends_only_to_the_given_servers() throws Exception {
        FakeServer only = network.servers.get(3);

        assertThat(put(only, "--direct").code()).isZero();
        assertThat(only.stored).hasSize(CHUNKS);
        assertThat(manifest().endpoints()).containsExactly(only.retrieveUrl());
    }

    @Test
    void recognises_that_several_servers_share_a_network() throws Exception {
        assertThat(put(network.servers.get(0), "--server", network.servers.get(4).url()).code()).isZero();

        assertThat(network.writeConcerns).hasSize(CHUNKS);
    }

    @Test
    void several_servers_of_different_networks_each_get_their_copy() throws Exception {
        try (FakeNetwork other = new FakeNetwork("theirs", 3)) {
            FakeServer one = network.servers.get(0);
            FakeServer two = other.servers.get(0);

            assertThat(put(one, "--server", two.url()).code()).isZero();
            assertThat(one.stored).hasSize(CHUNKS);
            assertThat(two.stored).hasSize(CHUNKS);
            assertThat(manifest().urls(0)).containsExactlyInAnyOrder(one.retrieveUrl(), two.retrieveUrl());
        }
    }

    @Test
    void a_lone_server_causes_a_warning_only_if_copies_were_requested() throws Exception {
        try (FakeNetwork alone = new FakeNetwork("alone", 1)) {
            Cli.Run run = put(alone.servers.get(0));

            assertThat(run.code()).isZero();
            assertThat(run.err()).doesNotContain("warning");
            assertThat(put(alone.servers.get(0), "--copies", 3).err())
                    .contains("warning: 3 copies requested, but only one server is given");
        }
    }

    @Test
    void a_resumed_put_skips_stored_chunks() throws Exception {
        for (FakeServer server : network.servers) {
            server.with((route, exchange) -> {
                if (!route.endsWith("store") || server.stored.size() < 3) {
                    return false;
                }
                FakeServer.refuse(exchange, 507, "No free slot");
                return true;
            });
        }
        assertThat(put(network.servers.get(0), "--connections", 1).code()).isEqualTo(3);
        int before = network.writeConcerns.size();
        network.servers.forEach(server -> server.with((route, exchange) -> false));

        Cli.Run run = put(network.servers.get(0), "--json");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(before).isPositive();
        assertThat(network.writeConcerns).hasSize(CHUNKS);
        assertThat(manifest().urls(0)).hasSize(3);
    }

    @Test
    void finds_healed_chunks_after_their_servers_are_gone() throws Exception {
        put(network.servers.get(0));
        loseAllReplicasOfTheFirstChunk();

        Cli.Run run = Cli.run("get", manifestPath, "--out", folder.resolve("back"));

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(DATA);
    }

    @Test
    void uses_an_extra_server_if_all_others_are_gone() throws Exception {
        put(network.servers.get(0));
        Manifest whole = manifest();
        List<FakeServer> named = network.ranking(whole.id(0)).subList(0, 3);
        Path one = folder.resolve("one.apidrive");
        ManifestFile.write(List.of(new ManifestBuilder("one.bin").add(0, whole.id(0), whole.urls(0),
                whole.size(0), whole.digest(0)).build()), one);
        loseAllReplicasOfTheFirstChunk();
        FakeServer left = network.servers.stream().filter(server -> !named.contains(server)).findFirst().orElseThrow();

        assertThat(Cli.run("get", one, "--out", folder.resolve("in-vain")).code()).isEqualTo(3);
        assertThat(Cli.run("get", one, "--out", folder.resolve("back"), "--server", left.url()).code()).isZero();
        assertThat(Files.size(folder.resolve("back"))).isEqualTo(Chunk.MAX_BYTES);
    }

    @Test
    void reports_a_chunk_that_the_whole_network_lacks() throws Exception {
        put(network.servers.get(0));
        ChunkId lost = manifest().id(5);
        network.servers.forEach(server -> server.chunks.remove(lost));

        Cli.Run run = Cli.run("get", manifestPath, "--out", folder.resolve("back"));

        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("chunk 5", "also not found elsewhere in the network");
    }

    @Test
    void asks_other_servers_before_waiting_for_a_chunk() throws Exception {
        put(network.servers.get(0));
        Manifest whole = manifest();
        ChunkId id = whole.id(5);
        byte[] data = network.find(id);
        for (FakeServer server : network.servers) {
            if (whole.urls(5).contains(server.retrieveUrl())) {
                server.away.put(id, 50);
                server.chunks.remove(id);
            } else {
                server.chunks.put(id, data);
            }
        }

        Cli.Run run = Cli.run("get", manifestPath, "--out", folder.resolve("back"));

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(DATA);
        assertThat(run.err()).doesNotContain("temporarily unavailable");
    }

    @Test
    void verify_counts_copies_that_healed_onto_other_servers() throws Exception {
        put(network.servers.get(0));
        loseAllReplicasOfTheFirstChunk();

        assertThat(Cli.run("verify", manifestPath, "--copies", 2).code()).isZero();
        assertThat(Cli.run("verify", manifestPath, "--copies", 2, "--deep").code()).isZero();
        assertThat(Cli.run("verify", manifestPath, "--copies", 3).code()).isEqualTo(4);
    }

    @Test
    void verify_counts_all_copies_in_the_network_by_default() throws Exception {
        put(network.servers.get(0));
        for (ChunkId id : ids()) {
            List<FakeServer> replicas = network.ranking(id);
            // as after healing: not on the servers that the manifest names
            replicas.get(3).chunks.put(id, network.find(id));
            replicas.get(0).chunks.remove(id);
            replicas.get(1).chunks.remove(id);
        }

        Cli.Run run = Cli.run("verify", manifestPath);

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).contains(CHUNKS + " with 2 live copies").doesNotContain("1 live copy");
    }

    @Test
    void verify_counts_only_the_local_copies_of_a_server() throws Exception {
        put(network.servers.get(0));
        ChunkId id = manifest().id(0);
        network.ranking(id).subList(1, 5).forEach(server -> server.chunks.remove(id));

        assertThat(Cli.run("verify", manifestPath, "--copies", 1).code()).isZero();
        assertThat(Cli.run("verify", manifestPath, "--copies", 2).code()).isEqualTo(4);
        assertThat(Cli.run("verify", manifestPath, "--copies", 2, "--deep").code()).isEqualTo(4);
    }

    @Test
    void renew_reaches_chunks_that_healed_onto_other_servers() throws Exception {
        put(network.servers.get(0));
        loseAllReplicasOfTheFirstChunk();

        Cli.Run run = Cli.run("renew", manifestPath, "--json");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.file().number("ChunksRenewed")).hasValue(CHUNKS);
        assertThat(run.file().number("ChunksRenewedElsewhere").getAsLong()).isPositive();
    }

    /** Two of five servers are left, and they have everything. */
    private void loseAllReplicasOfTheFirstChunk() throws Exception {
        List<FakeServer> replicas = new ArrayList<>(network.ranking(manifest().id(0)).subList(0, 3));
        for (FakeServer server : network.servers) {
            if (!replicas.contains(server)) {
                replicas.forEach(replica -> server.chunks.putAll(replica.chunks));
            }
        }
        replicas.forEach(replica -> network.kill(replica, true));
        network.heal();
    }

    private Cli.Run put(FakeServer server, Object... more) {
        List<Object> arguments = new ArrayList<>(List.of("put", file, "--server", server.url()));
        arguments.addAll(List.of(more));
        return Cli.run(arguments.toArray());
    }

    private Manifest manifest() throws Exception {
        return ManifestReader.read(Files.newInputStream(manifestPath)).get(0);
    }

    private List<ChunkId> ids() throws Exception {
        Manifest manifest = manifest();
        return java.util.stream.IntStream.range(0, CHUNKS).mapToObj(manifest::id).toList();
    }
}
