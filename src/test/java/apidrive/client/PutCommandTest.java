package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import apidrive.common.manifest.Manifest;
import apidrive.common.manifest.ManifestReader;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Document;
import com.sun.net.httpserver.HttpExchange;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PutCommandTest {
    private static final int CHUNKS = 12;
    private static final byte[] DATA = Cli.bytes((CHUNKS - 1) * Chunk.MAX_BYTES + 1_000, 1);

    @TempDir
    private Path folder;
    private Path file;
    private List<FakeServer> servers;

    @BeforeEach
    void start() throws Exception {
        file = Files.write(folder.resolve("film.bin"), DATA);
        servers = IntStream.range(0, 4).mapToObj(_ -> FakeServer.start()).toList();
    }

    @AfterEach
    void stop() {
        servers.forEach(FakeServer::close);
    }

    @Test
    void every_chunk_is_stored_on_three_of_four_servers_evenly() throws Exception {
        assertThat(put(4).code()).isZero();

        assertThat(servers).allSatisfy(server -> assertThat(server.stored).hasSize(CHUNKS * 3 / 4));
        Manifest manifest = manifest();
        assertThat(manifest.count()).isEqualTo(CHUNKS);
        for (int order = 0; order < CHUNKS; order++) {
            ChunkId id = manifest.id(order);
            assertThat(manifest.urls(order)).containsExactlyInAnyOrderElementsOf(
                    servers.stream().filter(server -> server.chunks.containsKey(id))
                    .map(FakeServer::retrieveUrl).toList());
            assertThat(manifest.urls(order)).hasSize(3);
            assertThat(manifest.digest(order)).contains(Chunk.of(servers.stream()
                    .filter(server -> server.chunks.containsKey(id)).findAny().orElseThrow().chunks.get(id)).digest());
        }
        assertThat(folder).isDirectoryNotContaining("glob:**.part");
    }

    @Test
    void the_manifest_has_the_shape_of_the_original() throws Exception {
        put(1);

        assertThat(Files.readString(folder.resolve("film.bin.apidrive"))).startsWith("{\"film.bin\":[")
                .containsPattern(
                "\\{\"Id\":\"[0-9A-F]{8}-[0-9A-F]{4}-8[0-9A-F]{3}-[0-9A-F]{4}-[0-9A-F]{12}\",\"Order\":11,\"URL1\":\""
                        + servers.get(0).retrieveUrl() + "\",\"Size\":1000,\"Digest\":\"[0-9a-f]{64}\"}");
    }

    @Test
    void warns_if_there_are_fewer_servers_than_copies() throws Exception {
        Cli.Run run = put(2);

        assertThat(run.code()).isZero();
        assertThat(run.err()).contains("warning: 3 copies requested, but only 2 servers are given");
        assertThat(servers.get(0).stored).hasSize(CHUNKS);
        assertThat(servers.get(1).stored).hasSize(CHUNKS);
    }

    @Test
    void an_empty_file_has_a_manifest_without_chunks() throws Exception {
        Files.write(file, new byte[0]);

        assertThat(put(3).code()).isZero();
        assertThat(manifest().count()).isZero();
        assertThat(manifest().name()).isEqualTo("film.bin");
    }

    @Test
    void supports_a_server_with_a_context_path() throws Exception {
        try (FakeServer below = FakeServer.startAt("/drive")) {
            Cli.Run run = Cli.run("put", file, "--server", below.url() + "/", "--copies", 1);

            assertThat(run.code()).isZero();
            assertThat(below.stored).hasSize(CHUNKS);
            assertThat(manifest().urls(0)).containsExactly(below.retrieveUrl());
        }
    }

    @Test
    void a_put_resumes_after_the_server_was_full() throws Exception {
        AtomicInteger room = new AtomicInteger(5);
        FakeServer only = servers.get(0).with((route, exchange) -> {
            if (!route.equals("POST store") || room.getAndDecrement() > 0) {
                return false;
            }
            FakeServer.refuse(exchange, 507, "No free slot");
            return true;
        });

        Cli.Run first = put(1, "--connections", 1);
        assertThat(first.code()).isEqualTo(3);
        assertThat(first.err()).contains("No free slot", "again to resume");
        assertThat(folder.resolve("film.bin.apidrive")).doesNotExist();
        assertThat(only.stored).hasSize(5);
        room.set(1_000);
        Cli.Run second = put(1, "--json");

        assertThat(second.code()).isZero();
        assertThat(only.stored).hasSize(CHUNKS).doesNotHaveDuplicates();
        assertThat(second.file().number("CopiesStoredBefore")).hasValue(5);
        assertThat(manifest().count()).isEqualTo(CHUNKS);
        assertThat(folder.resolve("film.bin.apidrive.part")).doesNotExist();
    }

    @Test
    void a_put_that_lacked_one_copy_stores_only_that_copy() throws Exception {
        servers.get(2).with((route, exchange) -> refuse(exchange, 507));

        assertThat(put(3, "--connections", 3).code()).isEqualTo(3);
        int before = servers.get(0).stored.size() + servers.get(1).stored.size();
        servers.get(2).with((route, exchange) -> false);
        assertThat(put(3).code()).isZero();

        assertThat(before).isPositive();
        assertThat(servers.subList(0, 3)).allSatisfy(server ->
                assertThat(server.stored).hasSize(CHUNKS).doesNotHaveDuplicates());
    }

    @Test
    void a_resumed_put_resends_only_the_changed_chunk() throws Exception {
        servers.get(1).with((route, exchange) -> servers.get(1).stored.size() >= 8 && refuse(exchange, 507));
        assertThat(put(2, "--connections", 1).code()).isEqualTo(3);
        int before = servers.get(0).stored.size();
        byte[] changed = DATA.clone();
        changed[3 * Chunk.MAX_BYTES]++;
        Files.write(file, changed);
        servers.get(1).with((route, exchange) -> false);

        assertThat(put(2).code()).isZero();
        assertThat(before).isGreaterThanOrEqualTo(8);
        assertThat(servers.get(0).stored).hasSize(CHUNKS + 1).doesNotHaveDuplicates();
        assertThat(manifest().id(3)).isEqualTo(Chunk.of(Arrays.copyOfRange(changed, 3 * Chunk.MAX_BYTES,
                4 * Chunk.MAX_BYTES)).id());
    }

    @Test
    void old_copies_of_a_changed_chunk_do_not_count() throws Exception {
        servers.get(1).with((route, exchange) -> servers.get(1).stored.size() >= 8 && refuse(exchange, 507));
        assertThat(put(2, "--connections", 1).code()).isEqualTo(3);
        byte[] changed = DATA.clone();
        changed[3 * Chunk.MAX_BYTES]++;
        Files.write(file, changed);
        assertThat(put(2).code()).isEqualTo(3);
        servers.get(1).with((route, exchange) -> false);

        assertThat(put(2).code()).isZero();
        assertThat(servers.get(0).chunks).containsKey(manifest().id(3));
        assertThat(servers.get(1).chunks).containsKey(manifest().id(3));
        assertThat(servers.get(0).stored).doesNotHaveDuplicates();
    }

    @Test
    void copies_on_a_dropped_server_do_not_count() throws Exception {
        servers.get(1).with((route, exchange) -> servers.get(1).stored.size() >= 4 && refuse(exchange, 507));
        assertThat(put(2, "--connections", 1).code()).isEqualTo(3);

        assertThat(Cli.run("put", file, "--copies", 2, "--server", servers.get(0).url(), "--server",
                servers.get(2).url())
                .code()).isZero();
        assertThat(servers.get(0).stored).hasSize(CHUNKS).doesNotHaveDuplicates();
        assertThat(servers.get(2).stored).hasSize(CHUNKS);
    }

    @Test
    void a_full_server_and_a_dead_one_are_replaced_by_others() throws Exception {
        servers.get(0).with((route, exchange) -> refuse(exchange, 507));
        servers.get(1).close();

        assertThat(put(4, "--copies", 2).code()).isZero();
        assertThat(servers.get(2).stored).hasSize(CHUNKS);
        assertThat(servers.get(3).stored).hasSize(CHUNKS);
    }

    @Test
    void uses_the_ids_that_a_server_assigns() throws Exception {
        servers.get(0).withRandomIds();

        assertThat(put(1).code()).isZero();
        assertThat(manifest().id(0).uuid().version()).isEqualTo(4);
        assertThat(servers.get(0).chunks).containsKey(manifest().id(0));
    }

    @Test
    void the_manifest_omits_copies_with_a_different_id() throws Exception {
        servers.get(0).withRandomIds();

        Cli.Run run = put(3);
        assertThat(run.code()).isZero();
        assertThat(run.err()).contains("12 of 12 chunks have fewer copies than 3");
        Manifest manifest = manifest();
        for (int order = 0; order < CHUNKS; order++) {
            assertThat(manifest.urls(order)).containsExactlyInAnyOrder(servers.get(1).retrieveUrl(),
                    servers.get(2).retrieveUrl());
            assertThat(servers.get(1).chunks).containsKey(manifest.id(order));
        }
    }

    @Test
    void rejects_an_acknowledgement_of_the_wrong_bytes() throws Exception {
        servers.get(0).with((route, exchange) -> {
            FakeServer.answer(exchange, new Document().with("Id", Chunk.of(new byte[] {1}).id()));
            return true;
        });

        Cli.Run run = put(1);
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("acknowledged the wrong bytes");
        assertThat(folder).isDirectoryNotContaining("glob:**.apidrive*");
    }

    @Test
    void obeys_retry_after_without_repeating_the_note() throws Exception {
        AtomicLong first = new AtomicLong();
        servers.get(0).with((route, exchange) -> {
            first.compareAndSet(0, System.nanoTime());
            exchange.getResponseHeaders().set("Retry-After", "1");
            return System.nanoTime() - first.get() < 500_000_000L && refuse(exchange, 429);
        });

        long startNanos = System.nanoTime();
        Cli.Run run = put(1, "--connections", CHUNKS);
        assertThat(run.code()).isZero();
        assertThat(System.nanoTime() - startNanos).isGreaterThan(1_000_000_000L);
        assertThat(run.err().lines().filter(line -> line.contains("is busy (status 429")).toList())
                .hasSizeBetween(1, 3);
        assertThat(servers.get(0).stored).hasSize(CHUNKS);
    }

    @Test
    void fails_if_retry_after_exceeds_the_patience_option() throws Exception {
        servers.get(0).with((route, exchange) -> {
            exchange.getResponseHeaders().set("Retry-After", "7200");
            return refuse(exchange, 429);
        });

        Cli.Run run = put(1, "--retry-timeout", 5);
        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("status 429", "120 min", "--retry-timeout");
    }

    @Test
    void gives_up_quickly_on_an_unreachable_server() throws Exception {
        servers.get(0).close();

        assertThat(put(1).code()).isEqualTo(3);
        assertThat(folder).isDirectoryNotContaining("glob:**.apidrive*");
    }

    @Test
    void gives_up_at_once_on_a_wrong_url() throws Exception {
        Cli.Run run = Cli.run("put", file, "--server", servers.get(0).url() + "/elsewhere", "--copies", 1);

        assertThat(run.code()).isEqualTo(3);
        assertThat(run.err()).contains("404");
        assertThat(servers.get(0).requests).as("no chunk is retried")
                .filteredOn(route -> route.endsWith("/drive/store")).hasSizeBetween(1, CHUNKS);
    }

    @Test
    void does_not_overwrite_another_file_with_the_manifest() throws Exception {
        Path mine = Files.writeString(folder.resolve("film.bin.apidrive"), "mine");

        assertThat(put(1).code()).isEqualTo(1);
        assertThat(mine).hasContent("mine");
        assertThat(servers.get(0).requests).isEmpty();
        assertThat(put(1, "--force").code()).isZero();
        assertThat(put(1).code()).isZero();
    }

    @Test
    void refuses_folders_and_special_files() {
        Cli.Run run = Cli.run("put", folder, "/dev/null", "--server", servers.get(0).url(), "--out", folder);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("/dev/null is not a regular file", folder + ": it is a folder", "cp -r");
        assertThat(Cli.run("put", "--object", folder, "--server", servers.get(0).url()).err()).contains("cp -r");
    }

    @Test
    void a_missing_file_does_not_stop_the_others() throws Exception {
        Cli.Run run = Cli.run("put", folder.resolve("none"), file, "--server", servers.get(0).url(), "--json");

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("there is no file");
        assertThat(run.json().number("ExitCode")).hasValue(1);
        assertThat(folder.resolve("film.bin.apidrive")).exists();
        assertThat(folder.resolve("none.apidrive.part")).doesNotExist();
    }

    private Cli.Run put(int count, Object... more) {
        List<Object> arguments = new ArrayList<>(List.of("put", file));
        servers.subList(0, count).forEach(server -> arguments.addAll(List.of("--server", server.url())));
        arguments.addAll(List.of(more));
        return Cli.run(arguments.toArray());
    }

    private Manifest manifest() throws Exception {
        return ManifestReader.read(Files.newInputStream(folder.resolve("film.bin.apidrive"))).get(0);
    }

    private static boolean refuse(HttpExchange exchange, int status) throws IOException {
        FakeServer.refuse(exchange, status, "refused");
        return true;
    }
}
