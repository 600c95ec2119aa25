package apidrive.legacy.dtfc;

import static apidrive.api.objects.Web.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;

import apidrive.api.admin.AdminCaller;
import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** HTTP methods that an administrator turns off while the node runs. */
@Timeout(120)
class MethodSwitchesTest {
    private static TestNode node;
    private static TestNode sibling;
    private static AdminCaller admin;
    private static String hash;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        sibling = TestNode.start(node.database(), Map.of());
        admin = new AdminCaller(node).signedIn();
        new Web(node).call("PUT", "/a.txt", "a".getBytes(UTF_8));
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
        HttpResponse<byte[]> refused = call(node, method);
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(text(refused)).isEqualTo("403 Forbidden. " + action + " is disabled.\n");
        Awaitility.await().untilAsserted(() -> assertThat(call(sibling, method).statusCode()).isEqualTo(403));
        assertThat(new Web(node).call("HEAD", "/" + hash, null).statusCode()).as("another method").isEqualTo(200);

        assertThat(set(method, false)).isEqualTo("{\"Off\":[]}");
        assertThat(call(node, method).statusCode()).isEqualTo(200);
    }

    @Test
    void head_can_be_disabled_but_health_cannot() {
        set("head", true);
        HttpResponse<byte[]> refused = new Web(node).call("HEAD", "/dtfc/" + hash, null);
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).isEmpty();
        assertThat(new Web(node).call("GET", "/" + hash, null).statusCode()).isEqualTo(200);
        set("head", false);
        set("get", true);
        assertThat(new Web(node).call("GET", "/health.html", null).statusCode()).isEqualTo(200);
        set("get", false);
    }

    @Test
    void switches_and_tombstones_are_audited() {
        set("put", true);
        set("put", false);
        admin.put("dtfc/tombstones/" + hash.toUpperCase(), new Document().with("Status", 403));
        admin.delete("dtfc/tombstones/" + hash);
        List<String> subjects = List.of("put off", "put on", hash + " 403", hash);
        for (String subject : subjects) {
            assertThat(node.database().number("SELECT count(*) FROM apidrive.audit WHERE subject = '" + subject
                    + "' AND outcome = 'done'"))
                    .as(subject).isPositive();
        }
    }

    @Test
    void refuses_an_invalid_method_hash_or_status() {
        assertThat(admin.put("dtfc/methods/patch", new Document().with("Off", true)).statusCode()).isEqualTo(404);
        assertThat(admin.put("dtfc/methods/put", new Document().with("Off", "yes")).statusCode()).isEqualTo(400);
        assertThat(admin.put("dtfc/tombstones/abc", new Document().with("Status", 403)).statusCode()).isEqualTo(400);
        assertThat(admin.put("dtfc/tombstones/" + hash, new Document().with("Status", 500)).statusCode())
                .isEqualTo(400);
    }

    private static String set(String method, boolean isOff) {
        HttpResponse<byte[]> answer = admin.put("dtfc/methods/" + method, new Document().with("Off", isOff));
        assertThat(answer.statusCode()).isEqualTo(200);
        return new String(Format.JSON.write(Web.document(answer)), UTF_8);
    }

    private static HttpResponse<byte[]> call(TestNode node, String method) {
        boolean isPut = method.equals("put");
        if (method.equals("delete")) {
            new Web(node).call("PUT", "/b.txt", "b".getBytes(UTF_8));
            return new Web(node).call("DELETE", "/" + Sha512.of("b".getBytes(UTF_8)), null);
        }
        return new Web(node)
                .call(method.toUpperCase(), isPut ? "/b.txt" : "/" + hash, isPut ? "b".getBytes(UTF_8) : null);
    }
}
