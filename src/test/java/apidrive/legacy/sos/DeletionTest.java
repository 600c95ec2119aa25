package apidrive.legacy.sos;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;

import apidrive.app.TestNode;
import apidrive.testing.TestClient;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Only an administrator can delete SOS blobs. */
class DeletionTest {
    private static TestNode node;
    private static TestClient web;
    private static TestClient admin;

    @BeforeAll
    static void start() {
        node = TestNode.start();
        web = TestClient.of(node);
        admin = adminSession(node);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void a_deleted_blob_is_gone_until_it_is_stored_again() {
        byte[] data = random(70_000);
        String id = Sha1.of(data);
        web.post("/upload", data, "X-Colour", "blue");
        assertThat(admin.delete("sos/" + id).status()).isEqualTo(204);
        assertThat(web.get("/blobs").text()).doesNotContain(id);
        for (String path : List.of("/fetch/" + id, "/fetch/" + id + ".jpg", "/blob/" + id, "/sos/blob/" + id)) {
            Awaitility.await(path).until(() -> web.get(path).status() == 404);
            assertThat(web.head(path).status()).as(path).isEqualTo(404);
        }
        assertThat(admin.delete("sos/" + id).status()).as("twice").isEqualTo(404);

        web.post("/upload", data);
        assertThat(web.get("/fetch/" + id).bytes()).isEqualTo(data);
        assertThat(web.get("/fetch/" + id).headers().firstValue("X-Colour")).isEmpty();
    }

    @Test
    void a_deletion_leaves_objects_and_files_with_the_same_bytes() {
        byte[] data = random(80_000);
        String id = Sha1.of(data);
        String root = storeObject(web, data);
        web.put("/api/drive/files/public/kept", data);
        web.post("/blob/named", data);
        web.post("/upload", data);
        assertThat(admin.delete("sos/" + id).status()).isEqualTo(204);
        assertThat(web.get("/blobs").text()).doesNotContain(id).contains("named");
        Awaitility.await("pins of the others").until(() ->
                node.database().number("SELECT count(*) FROM apidrive.pin WHERE chunk = '" + root + "'") == 3);
        for (String path : List.of("/blob/named", "/fetch/" + id, "/api/drive/object/" + root,
                "/api/drive/files/public/kept")) {
            assertThat(web.get(path).bytes()).as(path).isEqualTo(data);
        }
    }

    @Test
    void deletes_only_sos_blobs_and_audits_the_deletion() {
        byte[] data = random(90_000);
        storeObject(web, data);
        assertThat(admin.delete("sos/" + Sha1.of(data)).status()).isEqualTo(404);
        assertThat(web.get("/fetch/" + Sha1.of(data)).bytes()).isEqualTo(data);
        assertThat(admin.delete("sos/NoId").status()).isEqualTo(404);
        web.post("/blob/audited", data);
        admin.delete("sos/audited");
        assertThat(node.database()
                .number("SELECT count(*) FROM directory.audit WHERE action = 'delete-blob' AND subject = 'audited'"
                + " AND outcome = 'done'")).isOne();
        assertThat(web.delete("/api/admin/sos/audited").status()).isEqualTo(401);
    }
}
