package apidrive.legacy.dtfc;

import static apidrive.testing.TestAdmin.adminSession;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

import apidrive.app.TestNode;
import apidrive.common.wire.Format;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP methods that an administrator turns off while the node runs. */
class MethodSwitchesTest {
    private static TestNode node;
    private static TestNode sibling;
    private static TestClient admin;
    private static String hash;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        sibling = TestNode.start(node.database(), Map.of());
        admin = adminSession(node);
        TestClient.of(node).put("/a.txt", "a");
        hash = Sha512.of("a".getBytes(UTF_8));
    }

    @AfterAll
    static void stop() {
        sibling.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource({"put,Uploading", "get,Downloading", "delete,Deletion"})
    void a_disabled_method_is_refused_on_both_wars(String method, String action) {
        assertThat(set(method, true)).isEqualTo("{\"Off\":[\"" + method + "\"]}");
        Reply refused = call(node, method);
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.text()).isEqualTo("403 Forbidden. " + action + " is disabled.\n");
        Awaitility.await().untilAsserted(() -> assertThat(call(sibling, method).status()).isEqualTo(403));
        assertThat(TestClient.of(node).head("/" + hash).status()).as("another method").isEqualTo(200);

        assertThat(set(method, false)).isEqualTo("{\"Off\":[]}");
        assertThat(call(node, method).status()).isEqualTo(200);
    }

    @Test
    void head_can_be_disabled_but_health_cannot() {
        set("head", true);
        Reply refused = TestClient.of(node).head("/dtfc/" + hash);
        assertThat(refused.status()).isEqualTo(403);
        assertThat(refused.bytes()).isEmpty();
        assertThat(TestClient.of(node).get("/" + hash).status()).isEqualTo(200);
        set("head", false);
        set("get", true);
        assertThat(TestClient.of(node).get("/health.html").status()).isEqualTo(200);
        set("get", false);
    }

    @Test
    void switches_and_tombstones_are_audited() {
        set("put", true);
        set("put", false);
        admin.json("PUT", "dtfc/tombstones/" + hash.toUpperCase(), "Status", 403);
        admin.delete("dtfc/tombstones/" + hash);
        List<String> subjects = List.of("put off", "put on", hash + " 403", hash);
        for (String subject : subjects) {
            assertThat(node.database().number("SELECT count(*) FROM directory.audit WHERE subject = '" + subject
                    + "' AND outcome = 'done'"))
                    .as(subject).isPositive();
        }
    }

    @Test
    void refuses_an_invalid_method_hash_or_status() {
        assertThat(admin.json("PUT", "dtfc/methods/patch", "Off", true).status()).isEqualTo(404);
        assertThat(admin.json("PUT", "dtfc/methods/put", "Off", "yes").status()).isEqualTo(400);
        assertThat(admin.json("PUT", "dtfc/tombstones/abc", "Status", 403).status()).isEqualTo(400);
        assertThat(admin.json("PUT", "dtfc/tombstones/" + hash, "Status", 500).status()).isEqualTo(400);
    }

    private static String set(String method, boolean isOff) {
        Reply answer = admin.json("PUT", "dtfc/methods/" + method, "Off", isOff);
        assertThat(answer.status()).isEqualTo(200);
        return new String(Format.JSON.write(answer.document()), UTF_8);
    }

    private static Reply call(TestNode node, String method) {
        boolean isPut = method.equals("put");
        if (method.equals("delete")) {
            TestClient.of(node).put("/b.txt", "b");
            return TestClient.of(node).delete("/" + Sha512.of("b".getBytes(UTF_8)));
        }
        return TestClient.of(node)
                .call(method.toUpperCase(), isPut ? "/b.txt" : "/" + hash, isPut ? "b".getBytes(UTF_8) : null);
    }
}
