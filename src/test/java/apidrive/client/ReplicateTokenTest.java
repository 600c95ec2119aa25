package apidrive.client;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Chunk;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code replicate} on two real nodes that require a token for writes. */
class ReplicateTokenTest {
    private static final int CHUNKS = 20;
    private static final String COUNT = "SELECT count(*) FROM apidrive.chunk";
    private static final Map<String, String> SETTINGS = Map.of("public-access", "read", "allow-private-peers", "true",
            "gossip-period", "PT0.5S");

    @TempDir
    private Path folder;
    private TestNode one;
    private TestNode two;
    private Path writer;
    private Path manifest;

    @BeforeEach
    void start() throws Exception {
        one = TestNode.start(SETTINGS);
        Map<String, String> joining = new HashMap<>(SETTINGS);
        joining.put("join", one.uri("").toString());
        two = TestNode.start(joining);
        List<TestNode> nodes = List.of(one, two);
        await().untilAsserted(() -> assertThat(nodes).allSatisfy(node ->
                assertThat(Cli.run("servers", "--server", node.uri(""), "--json").out()
                        .split("\"State\":\"active\"", -1)).hasSize(3)));
        String token = createToken(adminSession(one), "writer");
        assertThat(adminSession(two).json("POST", "tokens", "Name", "of the other", "Kind", "writer", "Token", token)
                .status()).isEqualTo(200);
        writer = Files.writeString(folder.resolve("writer"), token);
        Path file = Files.write(folder.resolve("film.bin"), Cli.bytes((CHUNKS - 1) * Chunk.MAX_BYTES + 77, 12));
        manifest = folder.resolve("film.bin.apidrive");
        Cli.Run put = Cli.run("put", file, "--server", one.uri(""), "--copies", 1, "--token-file", writer);
        assertThat(put.code()).as(put.err()).isZero();
        assertThat(one.database().number(COUNT) + two.database().number(COUNT)).isEqualTo(CHUNKS);
    }

    @AfterEach
    void stop() {
        two.close();
        one.close();
    }

    @Test
    void makes_copies_only_with_a_write_token() {
        assertThat(Cli.run("replicate", "--min-copies", 2, manifest, "--retry-timeout", 0))
                .satisfies(refused -> assertThat(refused.code()).isEqualTo(4))
                .satisfies(refused -> assertThat(refused.out() + refused.err()).contains("401"));

        Cli.Run run = Cli.run("replicate", "--min-copies", 2, manifest, "--token-file", writer);

        assertThat(run.code()).as(run.out() + run.err()).isZero();
        assertThat(List.of(one, two)).allSatisfy(node -> assertThat(node.database().number(COUNT)).isEqualTo(CHUNKS));
    }

    @Test
    void replicate_all_needs_both_admin_and_write_tokens() throws Exception {
        Path administrator = Files.writeString(folder.resolve("administrator"),
                createToken(adminSession(one), "token"));
        long kept = one.database().number(COUNT);
        long others = two.database().number(COUNT);
        assertThat(kept).as("each node has some of the chunks").isBetween(1L, CHUNKS - 1L);
        Object[] all = {"replicate", "--min-copies", 2, "--all", "--server", one.uri(""), "--token-file",
                administrator, "--retry-timeout", 0};
        assertThat(Cli.run(all).code()).as("the admin token is not sent to peers").isEqualTo(4);
        assertThat(two.database().number(COUNT)).isEqualTo(others);

        Cli.Run run = Cli.run("replicate", "--min-copies", 2, "--all", "--server", one.uri(""), "--token-file",
                administrator,
                "--writer-token-file", writer);

        assertThat(run.code()).as(run.out() + run.err()).isZero();
        assertThat(two.database().number(COUNT)).isEqualTo(CHUNKS);
    }
}
