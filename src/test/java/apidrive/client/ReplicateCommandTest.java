package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicateCommandTest {
    private static final int CHUNKS = 12;
    private static final byte[] DATA = Cli.bytes((CHUNKS - 1) * Chunk.MAX_BYTES + 1_000, 9);

    @TempDir
    private Path folder;
    private Path manifestPath;
    private List<FakeServer> servers;

    @BeforeEach
    void start() throws Exception {
        Path file = Files.write(folder.resolve("film.bin"), DATA);
        manifestPath = folder.resolve("film.bin.apidrive");
        servers = IntStream.range(0, 4).mapToObj(_ -> FakeServer.start()).toList();
        assertThat(Cli.run("put", file, "--server", servers.get(0).url(), "--server", servers.get(1).url(), "--copies",
                2,
                "--quiet").code()).isZero();
    }

    @AfterEach
    void stop() {
        servers.forEach(FakeServer::close);
    }

    @Test
    void a_lost_copy_is_made_again() throws Exception {
        ChunkId lost = manifest().id(4);
        servers.get(1).chunks.remove(lost);

        Cli.Run run = replicate(2, "--json");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(servers.get(1).chunks).containsKey(lost);
        assertThat(run.file().number("ChunksUnderReplicated")).hasValue(1);
        assertThat(run.file().number("CopiesMade")).hasValue(1);
    }

    @Test
    void makes_two_copies_by_default() {
        servers.get(1).chunks.clear();

        assertThat(Cli.run("replicate", manifestPath, "--server", servers.get(2).url()).code()).isZero();
        assertThat(servers.stream().mapToInt(server -> server.chunks.size()).sum()).isEqualTo(2 * CHUNKS);
    }

    @Test
    void does_not_wait_for_a_copy_on_an_unreachable_server() throws Exception {
        try (FakeNetwork network = new FakeNetwork("ours", 3)) {
            Cli.run("put", folder.resolve("film.bin"), "--server", network.servers.get(0).url());
            network.kill(network.servers.get(2), false);
            network.servers.get(1).chunks.remove(manifest().id(0));
            network.writeConcerns.clear();

            Cli.Run run = replicate(3);

            assertThat(run.code()).isEqualTo(4);
            assertThat(run.err()).containsOnlyOnce(network.servers.get(2).url());
            assertThat(network.writeConcerns).containsOnly("3/2");
        }
    }

    @Test
    void transfers_nothing_if_no_copy_is_missing() throws Exception {
        Cli.Run run = replicate(2);

        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("12 chunks, 0 had fewer than 2 copies, 0 copies were made; 12 have enough now");
        assertThat(servers).allSatisfy(server -> assertThat(server.retrieved).isEmpty());
    }

    @Test
    void copies_to_extra_servers_and_updates_the_manifest() throws Exception {
        Cli.Run run = replicate(3, "--server", servers.get(2).url());

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(servers.get(2).chunks).hasSize(CHUNKS);
        assertThat(manifest().urls(0)).contains(servers.get(2).retrieveUrl());
        servers.get(0).close();
        servers.get(1).close();
        assertThat(Cli.run("get", manifestPath, "--out", folder.resolve("back")).code()).isZero();
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(DATA);
    }

    @Test
    void a_server_that_is_gone_is_replaced() throws Exception {
        servers.get(0).close();

        assertThat(replicate(2, "--server", servers.get(3).url()).code()).isZero();
        assertThat(servers.get(3).chunks).hasSize(CHUNKS);
    }

    @Test
    void warns_and_exits_4_with_too_few_servers() throws Exception {
        servers.get(1).chunks.clear();

        Cli.Run run = replicate(3);

        assertThat(run.code()).isEqualTo(4);
        assertThat(run.err()).contains("3 copies requested, but only 2 servers are known");
        assertThat(servers.get(1).chunks).as("the possible copies are made").hasSize(CHUNKS);
    }

    @Test
    void exits_4_if_no_server_accepts_a_copy() throws Exception {
        FakeServer full = servers.get(2).with((route, exchange) -> {
            if (!route.endsWith("store")) {
                return false;
            }
            FakeServer.refuse(exchange, 507, "No free slot");
            return true;
        });

        Cli.Run run = replicate(3, "--server", full.url());

        assertThat(run.code()).isEqualTo(4);
        assertThat(run.out()).contains("12 have fewer, 0 of them none", "No free slot");
    }

    @Test
    void exits_4_for_a_lost_chunk_but_copies_others() throws Exception {
        ChunkId lost = manifest().id(0);
        ChunkId lacking = manifest().id(1);
        servers.forEach(server -> server.chunks.remove(lost));
        servers.get(0).chunks.remove(lacking);

        Cli.Run run = replicate(2);

        assertThat(run.code()).isEqualTo(4);
        assertThat(run.out()).contains("1 have fewer, 1 of them none");
        assertThat(servers.get(0).chunks).containsKey(lacking);
    }

    @Test
    void fails_with_a_message_if_no_server_answers() throws Exception {
        servers.forEach(FakeServer::close);

        Cli.Run run = replicate(2);

        assertThat(run.code()).isEqualTo(4);
        assertThat(run.out()).contains("12 of them none", "failed on all servers");
    }

    @Test
    void wrong_bytes_are_not_copied() throws Exception {
        ChunkId id = manifest().id(0);
        servers.get(0).chunks.put(id, Cli.bytes(Chunk.MAX_BYTES, 77));
        servers.get(1).chunks.remove(id);

        assertThat(replicate(2).code()).isEqualTo(4);
        assertThat(servers.get(1).chunks).doesNotContainKey(id);
    }

    @Test
    void sends_a_chunk_to_a_network_only_once() throws Exception {
        try (FakeNetwork network = new FakeNetwork("ours", 5)) {
            Path file = folder.resolve("film.bin");
            assertThat(Cli.run("put", file, "--server", network.servers.get(0).url()).code()).isZero();
            ChunkId lost = manifest().id(3);
            network.ranking(lost).subList(1, 5).forEach(server -> server.chunks.remove(lost));
            network.writeConcerns.clear();

            Cli.Run run = replicate(3, "--json");

            assertThat(run.code()).as(run.err()).isZero();
            assertThat(network.writeConcerns).containsExactly("3/3");
            assertThat(network.replicas(lost)).hasSize(3);
            assertThat(run.file().number("CopiesMade")).hasValue(2);
        }
    }

    @Test
    void requires_manifests_or_servers_with_a_token() {
        String url = servers.get(0).url().toString();
        for (Object[] more : List.of(new Object[] {"--all"}, new Object[] {"--all", "--server", url},
                new Object[] {"--all", "--token-file", manifestPath}, new Object[] {manifestPath,
                "--writer-token-file", manifestPath},
                new Object[] {manifestPath, "--all", "--server", url, "--token-file", manifestPath})) {
            List<Object> arguments = new ArrayList<>(List.of("replicate", "--min-copies", 1));
            arguments.addAll(List.of(more));
            assertThat(Cli.run(arguments.toArray()).code()).as(arguments.toString()).isEqualTo(2);
        }
    }

    private Cli.Run replicate(int copies, Object... more) {
        List<Object> arguments = new ArrayList<>(List.of("replicate", "--min-copies", copies, manifestPath));
        arguments.addAll(List.of(more));
        return Cli.run(arguments.toArray());
    }

    private Manifest manifest() throws Exception {
        return ManifestReader.read(Files.newInputStream(manifestPath)).get(0);
    }
}
