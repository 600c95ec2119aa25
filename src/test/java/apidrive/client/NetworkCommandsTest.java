package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code servers}, {@code join}, {@code state} and {@code drain} on two real nodes. */
class NetworkCommandsTest {
    private static final Map<String, String> SETTINGS = Map.of("allow-private-peers", "true", "gossip-period",
            "PT0.2S", "pool", "6");

    @TempDir
    private static Path folder;
    private static TestNode one;
    private static TestNode two;
    private static Path token;

    @BeforeAll
    static void start() throws IOException {
        one = TestNode.start(SETTINGS);
        two = TestNode.start(SETTINGS);
        Database database = new Database(one.database().runner());
        token = Files.writeString(folder.resolve("token"),
                database.inTransaction(connection ->
                        Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text()) + "\n");
    }

    @AfterAll
    static void stop() {
        one.close();
        two.close();
    }

    @Test
    void a_server_joins_is_listed_and_changes_its_state() {
        Cli.Run joined = Cli.run("join", two.uri(""), "--server", one.uri(""), "--token-file", token);
        assertThat(joined.err()).isEmpty();
        assertThat(joined.code()).isZero();
        assertThat(joined.out()).contains(two.uri("") + " joined, server ");
        soon().untilAsserted(() -> assertThat(Cli.run("servers", "--server", two.uri("")).out())
                .contains("URL", "GROUP", "SEEN", one.uri("").toString(), two.uri("").toString()));

        Cli.Run state = Cli.run("state", "read-only", "--server", one.uri(""), "--token-file", token);
        assertThat(state.code()).as(state.err()).isZero();
        assertThat(state.out()).isEqualTo("read-only\n");
        soon().untilAsserted(() -> assertThat(listed(two, "read-only")).contains(one.uri("").toString()));
        assertThat(listed(two, "active")).contains(two.uri("").toString()).doesNotContain(one.uri("").toString());

        assertThat(Cli.run("state", "draining", "--server", one.uri(""), "--token-file", token).out())
                .isEqualTo("draining\n");
        soon().untilAsserted(() -> assertThat(listed(two, "draining")).contains(one.uri("").toString()));
        assertThat(one.database()
                .number("SELECT count(*) FROM apidrive_view.audit WHERE action = 'set-state' AND outcome = 'done'"
                + " AND actor = 'the operator''s token \"test\"'")).isEqualTo(2);
        assertThat(one.database()
                .number("SELECT count(*) FROM apidrive.node WHERE declared = 'draining'")).isEqualTo(1);
        assertThat(Cli.run("state", "active", "--server", one.uri(""), "--token-file", token).code()).isZero();
        soon().untilAsserted(() -> assertThat(listed(two, "active")).contains(one.uri("").toString()));
    }

    @Test
    void failures_give_a_message_and_an_exit_code() throws IOException {
        URI unreachable = URI.create("http://127.0.0.1:1");
        assertThat(Cli.run("join", unreachable, "--server", one.uri(""), "--token-file", token))
                .satisfies(run -> assertThat(run.code()).isEqualTo(1))
                .satisfies(run -> assertThat(run.out()).contains(unreachable + " not joined"));
        assertThat(Cli.run("join", unreachable, two.uri(""), "--server", one.uri(""), "--token-file", token,
                "--json").code())
                .isEqualTo(3);
        Cli.Run refused = Cli.run("join", "http://169.254.169.254", "--server", one.uri(""), "--token-file", token);
        assertThat(refused.code()).isEqualTo(1);
        assertThat(refused.err()).contains("never allowed for a node");
        Path wrong = Files.writeString(folder.resolve("wrong"), "apidrive_nonsense");
        assertThat(Cli.run("state", "left", "--server", one.uri(""), "--token-file", wrong))
                .satisfies(run -> assertThat(run.code()).isEqualTo(1))
                .satisfies(run -> assertThat(run.err()).contains("401"));
        assertThat(Cli.run("state", "dead", "--server", one.uri(""), "--token-file", token).code()).isEqualTo(2);
    }

    @Test
    void sync_replicas_starts_a_comparison_and_waits_for_it() {
        Cli.Run run = Cli.run("sync-replicas", "--server", one.uri(""), "--token-file", token, "--wait", "60");

        assertThat(run.code()).as(run.err()).isZero();
        assertThat(run.out()).startsWith("0 copies are pending");
    }

    @Test
    void servers_prints_the_list_as_json() {
        Cli.Run run = Cli.run("servers", "--server", one.uri(""), "--near", "--json");

        assertThat(run.code()).isZero();
        assertThat(run.out().strip()).startsWith("[{\"Id\":").endsWith("}]");
    }

    private static String listed(TestNode node, String state) {
        return Cli.run("servers", "--server", node.uri(""), "--state", state, "--zone", "default").out();
    }

    private static ConditionFactory soon() {
        return await().pollInterval(Duration.ofMillis(200));
    }
}
