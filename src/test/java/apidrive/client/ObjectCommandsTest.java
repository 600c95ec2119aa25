package apidrive.client;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.client.files.copy.Download;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.ChunkId;
import apidrive.common.wire.Digest;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code put --object} and {@code get ROOT} through a real node. */
class ObjectCommandsTest {
    private static final byte[] DATA = Cli.bytes(3_000_000, 12);
    private static final ChunkId NEVER_STORED = Chunk.of(Cli.bytes(100, 404_404)).id();
    @Shared
    private static TestNode node;

    @TempDir
    private Path folder;

    @Test
    void an_object_is_downloaded_under_its_original_name() throws Exception {
        Path file = Files.write(folder.resolve("naïve film.bin"), DATA);
        Cli.Run put = Cli.run("put", "--object", file, "--server", node.uri(""), "--json");
        String root = put.file().text("Root").orElseThrow();

        assertThat(put.code()).isZero();
        assertThat(put.file().text("Sha256")).contains(Digest.of(DATA).toString());
        assertThat(put.file().text("Url")).contains(node.uri("/api/drive/object/" + root).toString());
        assertThat(put.file().text("Link")).contains(node.uri("/view/#" + root).toString());
        assertThat(folder.toFile().list()).containsExactly("naïve film.bin");
        assertThat(Cli.run("get", root, "--server", node.uri(""), "--out", folder.resolve("back")).code()).isZero();
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(DATA);
        Path other = Files.createDirectory(folder.resolve("other"));
        assertThat(Cli.run("get", root.toUpperCase(), "--server", node.uri(""), "--out", other).code()).isZero();
        assertThat(other.resolve("naïve film.bin")).binaryContent().isEqualTo(DATA);
    }

    @Test
    void an_unreachable_server_takes_one_line() throws Exception {
        Path file = Files.writeString(folder.resolve("a"), "a");
        String server = "--server=127.0.0.1:1";

        assertThat(List.of(Cli.run("put", file, server), Cli.run("put", "--object", file, server),
                Cli.run("get", NEVER_STORED, server), Cli.run("get", "127.0.0.1:1/s/secret"),
                Cli.run("cp", file, "drive:@public/", server), Cli.run("slots", server))).allSatisfy(run -> {
                    assertThat(run.code()).isNotZero();
                    assertThat(run.err()).hasLineCount(1)
                            .endsWith("cannot reach http://127.0.0.1:1: connection refused\n");
                });
    }

    @Test
    void a_host_with_a_port_means_http() {
        assertThat(Cli.run("slots", "--server", node.uri("").getAuthority()).code()).isZero();
    }

    @Test
    void an_output_path_with_a_final_slash_is_a_folder() throws Exception {
        Path file = Files.writeString(folder.resolve("a"), "text");

        Cli.run("put", file, "--server", node.uri(""), "--out", folder + "/lists/");
        Cli.run("get", folder.resolve("lists/a.apidrive"), "--out", folder + "/new/back/");

        assertThat(folder.resolve("new/back/a")).hasContent("text");
    }

    @Test
    void get_takes_the_links_of_an_object() throws Exception {
        byte[] data = Cli.bytes(100_000, 31);
        Path file = Files.write(folder.resolve("café.bin"), data);
        String root = Cli.run("put", "--object", file, "--server", node.uri(""), "--json").file().text("Root")
                .orElseThrow();

        for (String link : List.of("/view/#" + root, "/view/?from=mail#" + Digest.of(data),
                "/api/drive/object/" + root + "?download")) {
            Files.delete(file);
            Cli.Run run = Cli.run("get", node.uri(link), "--out", folder);
            assertThat(file).as(run.err()).binaryContent().isEqualTo(data);
        }
        assertThat(Cli.run("get", node.uri("/view/")).err()).contains("names no file");
    }

    @Test
    void get_takes_a_link_to_several_uploads() throws Exception {
        StringBuilder link = new StringBuilder("/view/#" + NEVER_STORED);
        for (String text : List.of("first of a link", "second of a link")) {
            Path file = Files.writeString(folder.resolve("a.txt"), text);
            Cli.Run put = Cli.run("put", "--object", file, "--server", node.uri(""), "--json");
            link.append(',').append(put.file().text("Root").orElseThrow());
        }

        Cli.Run run = Cli.run("get", node.uri(link.toString()), "--out", folder.resolve("all"));

        assertThat(run.code()).isOne();
        assertThat(run.err()).contains("file 1 of the link: not found");
        assertThat(folder.resolve("all/a.txt")).hasContent("first of a link");
        assertThat(folder.resolve("all/2-a.txt")).hasContent("second of a link");
    }

    @Test
    void get_resumes_the_download_of_a_link() throws Exception {
        byte[] data = Cli.bytes(100_000, 32);
        String link = "/view/#" + storeObject(TestClient.of(node), data);
        Path part = Download.partialFile(folder.resolve("a"), Digest.of(data).toString());

        Files.write(part, new byte[1_000]);
        assertThat(Cli.run("get", node.uri(link), "--out", folder.resolve("a")).err()).contains("damaged");
        Files.write(part, Arrays.copyOf(data, 1_000));
        assertThat(Cli.run("get", node.uri(link), "--out", folder.resolve("a")).code()).isZero();

        assertThat(folder.resolve("a")).binaryContent().isEqualTo(data);
    }

    @Test
    void deleting_an_sos_blob_needs_an_admin_token() throws Exception {
        String server = node.uri("").toString();
        TestClient web = TestClient.of(node);
        web.post("/blob/one", DATA);
        web.post("/blob/two", DATA);
        Path token = Files.writeString(folder.resolve("token"), createToken(adminSession(node), "token"));
        assertThat(Cli.run("rm", "--sos", "one", "two", "--server", server).code()).as("without a token").isEqualTo(2);
        assertThat(Cli.run("rm", "--sos", "one", "two", "--server", server, "--token-file", token).code()).isZero();
        assertThat(web.get("/blob/one").status()).isEqualTo(404);
        assertThat(web.get("/blobs").bytes()).asString().isEqualTo("[]");
        assertThat(Cli.run("rm", "--sos", "one", "--server", server, "--token-file", token).code()).isEqualTo(1);
    }

    @Test
    void commands_send_the_token_that_writes_require() throws Exception {
        try (TestNode readOnly = TestNode.start(Map.of("public-access", "read"))) {
            String server = readOnly.uri("").toString();
            Path file = Files.write(folder.resolve("a.bin"), Cli.bytes(200_000, 4));
            Path token = Files.writeString(folder.resolve("token"), createToken(adminSession(readOnly), "writer"));
            Cli.Run refused = Cli.run("put", "--object", file, "--server", server);
            assertThat(refused.code()).isEqualTo(1);
            assertThat(refused.err()).contains("token");
            assertThat(Cli.run("put", "--object", file, "--server", server, "--token-file", token).code()).isZero();
            assertThat(Cli.run("put", file, "--server", server, "--token-file", token, "--direct", "--copies", "1")
                    .code()).isZero();
            assertThat(Cli.run("get", folder.resolve("a.bin.apidrive"), "--out", folder.resolve("back"))
                    .code()).isZero();
            assertThat(folder.resolve("back")).hasSameBinaryContentAs(file);
            assertThat(Cli.run("cp", file, "drive:/", "--server", server).code()).isEqualTo(1);
            assertThat(Cli.run("cp", file, "drive:/", "--server", server, "--token-file", token).code()).isZero();
        }
    }

    @Test
    void an_object_is_kept_for_a_chosen_time() throws Exception {
        Path file = Files.write(folder.resolve("brief.bin"), Cli.bytes(1_000, 5));
        String server = node.uri("").toString();
        assertThat(Cli.run("put", "--object", "--lifetime", "PT12H", file, "--server", server).code()).isZero();
        assertThat(node.database().number("""
                SELECT count(*) FROM directory.object_pin
                 WHERE ends_at BETWEEN now() + interval '11 hours' AND now() + interval '12 hours'"""))
                .isOne();
        assertThat(Cli.run("put", "--object", "--lifetime", "never", file, "--server", server).code()).isEqualTo(2);
        assertThat(Cli.run("put", "--lifetime", "60", file, "--server", server).code()).isEqualTo(2);
    }

    @Test
    void an_empty_file_is_an_object_too() throws Exception {
        Path file = Files.createFile(folder.resolve("empty"));
        String root = Cli.run("put", "--object", file, "--server", node.uri(""), "--json").file().text("Root")
                .orElseThrow();

        assertThat(Cli.run("get", root, "--server", node.uri(""), "--out", folder.resolve("back")).code()).isZero();
        assertThat(folder.resolve("back")).isEmptyFile();
    }

    @Thorough
    @Test
    void a_killed_put_resumes_where_it_stopped() throws Exception {
        byte[] data = Cli.bytes(80 << 20, 5);
        Path file = Files.write(folder.resolve("film.bin"), data);
        Path journal = folder.resolve("film.bin.object.part");
        Process process = Cli.process(folder.resolve("log"), "put", "--object", file, "--server", node.uri(""));
        await().pollInterval(Duration.ofMillis(20))
                .until(() -> node.database()
                        .number(
                        "SELECT COALESCE(max(received), 0) FROM directory.upload WHERE length = 83886080") > 0);
        process.destroyForcibly().waitFor();
        assertThat(journal).exists();
        await().until(() -> node.database().number(
                "SELECT count(*) FROM directory.upload WHERE length = 83886080 AND writer IS NOT NULL") == 0);
        long received = node.database().number("SELECT received FROM directory.upload WHERE length = 83886080");
        assertThat(received).isBetween(1L, data.length - 1L);

        Cli.Run put = Cli.run("put", "--object", file, "--server", node.uri(""), "--json");
        assertThat(put.code()).as(put.err()).isZero();
        assertThat(put.file().text("Sha256")).contains(Digest.of(data).toString());
        assertThat(node.database().number("SELECT count(*) FROM directory.upload WHERE length = 83886080"))
                .as("the same upload").isOne();
        assertThat(journal).doesNotExist();
    }

    @Test
    void any_chunk_can_be_fetched_as_an_object_unless_it_is_missing() throws Exception {
        Path file = Files.write(folder.resolve("a.bin"), Cli.bytes(200_000, 77));
        String root = Cli.run("put", "--object", file, "--server", node.uri(""), "--json").file().text("Root")
                .orElseThrow();

        Cli.Run unknown = Cli.run("get", NEVER_STORED, "--server", node.uri(""), "--out", folder.resolve("x"));
        assertThat(unknown.code()).isEqualTo(1);
        assertThat(unknown.err()).contains("is not available");
        assertThat(Cli.run("get", root, "--out", folder.resolve("x")).code()).isEqualTo(2);
        String chunk = Chunk.of(Arrays.copyOf(Cli.bytes(200_000, 77), 65_536)).id().toString();
        assertThat(Cli.run("get", chunk, "--server", node.uri(""), "--out", folder.resolve("x")).code()).isZero();
        assertThat(Cli.run("put", "--object", file, "--server", node.uri(""), "--out", folder.resolve("m"))
                .code()).isEqualTo(2);
    }

    @Test
    void detects_a_server_that_returns_the_wrong_root() throws Exception {
        Path file = Files.write(folder.resolve("a.bin"), Cli.bytes(1_000, 78));
        String other = Cli.run("put", "--object", file, "--server", node.uri(""), "--json").file().text("Root")
                .orElseThrow();
        byte[] root;
        try (var in = node.uri("/api/drive/chunk/" + other).toURL().openStream()) {
            root = in.readAllBytes();
        }
        try (FakeServer liar = FakeServer.start().with((route, exchange) -> {
            boolean isChunk = route.startsWith("GET chunk/");
            if (isChunk) {
                FakeServer.answer(exchange, 200, root);
            }
            return isChunk;
        })) {
            Cli.Run get = Cli.run("get", Chunk.of(new byte[] {4}).id(), "--server", liar.url(), "--out",
                    folder.resolve("x"));
            assertThat(get.code()).isEqualTo(1);
            assertThat(get.err()).contains("returned the wrong bytes");
        }
    }

    @Test
    void get_reads_the_manifest_that_the_node_exports() throws Exception {
        Path file = Files.write(folder.resolve("a.bin"), DATA);
        String url = Cli.run("put", "--object", file, "--server", node.uri(""), "--json").file().text("Url")
                .orElseThrow();
        Path manifest = folder.resolve("a.apidrive");
        try (var in = URI.create(url + ".apidrive").toURL().openStream()) {
            Files.copy(in, manifest);
        }
        assertThat(Cli.run("get", manifest, "--out", folder.resolve("back")).code()).isZero();
        assertThat(folder.resolve("back")).binaryContent().isEqualTo(DATA);
    }
}
