package apidrive.legacy.sos;

import static apidrive.api.objects.Web.random;
import static apidrive.api.objects.Web.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.api.admin.AdminCaller;
import apidrive.api.objects.Web;
import apidrive.app.TestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Only an administrator can delete SOS blobs. */
@Timeout(120)
class DeletionTest {
    private static TestNode node;
    private static Web web;
    private static AdminCaller admin;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = new Web(node);
        admin = new AdminCaller(node).signedIn();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_deleted_blob_is_gone_until_it_is_stored_again() {
        byte[] data = random(70_000);
        String id = Sha1.of(data);
        web.call("POST", "/upload", data, "X-Colour", "blue");
        assertThat(admin.delete("sos/" + id).statusCode()).isEqualTo(204);
        assertThat(text(web.call("GET", "/blobs", null))).doesNotContain(id);
        for (String path : List.of("/fetch/" + id, "/fetch/" + id + ".jpg", "/blob/" + id, "/sos/blob/" + id)) {
            Awaitility.await(path).until(() -> web.call("GET", path, null).statusCode() == 404);
            assertThat(web.call("HEAD", path, null).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(admin.delete("sos/" + id).statusCode()).as("twice").isEqualTo(404);

        web.call("POST", "/upload", data);
        assertThat(web.call("GET", "/fetch/" + id, null).body()).isEqualTo(data);
        assertThat(web.call("GET", "/fetch/" + id, null).headers().firstValue("X-Colour")).isEmpty();
    }

    @Test
    void a_deletion_leaves_objects_and_files_with_the_same_bytes() {
        byte[] data = random(80_000);
        String id = Sha1.of(data);
        String root = web.store(data);
        web.call("PUT", "/api/drive/files/public/kept", data);
        web.call("POST", "/blob/named", data);
        web.call("POST", "/upload", data);
        assertThat(admin.delete("sos/" + id).statusCode()).isEqualTo(204);
        assertThat(text(web.call("GET", "/blobs", null))).doesNotContain(id).contains("named");
        Awaitility.await("pins of the others").until(() ->
                node.database().number("SELECT count(*) FROM apidrive.pin WHERE chunk = '" + root + "'") == 3);
        for (String path : List.of("/blob/named", "/fetch/" + id, "/api/drive/object/" + root,
                "/api/drive/files/public/kept")) {
            assertThat(web.call("GET", path, null).body()).as(path).isEqualTo(data);
        }
    }

    @Test
    void deletes_only_sos_blobs_and_audits_the_deletion() {
        byte[] data = random(90_000);
        web.store(data);
        assertThat(admin.delete("sos/" + Sha1.of(data)).statusCode()).isEqualTo(404);
        assertThat(web.call("GET", "/fetch/" + Sha1.of(data), null).body()).isEqualTo(data);
        assertThat(admin.delete("sos/NoId").statusCode()).isEqualTo(404);
        web.call("POST", "/blob/audited", data);
        admin.delete("sos/audited");
        assertThat(node.database()
                .number("SELECT count(*) FROM apidrive.audit WHERE action = 'delete-blob' AND subject = 'audited'"
                + " AND outcome = 'done'")).isOne();
        assertThat(web.call("DELETE", "/api/admin/sos/audited", null).statusCode()).isEqualTo(401);
    }
}
