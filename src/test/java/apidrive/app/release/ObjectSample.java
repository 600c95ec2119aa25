package apidrive.app.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Arrays;

import apidrive.common.wire.Chunk;
import apidrive.common.wire.Digest;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;

/** Bytes without a path: a leased chunk, a blocked chunk, an object and a resumable upload. */
final class ObjectSample implements Sample {
    private static final byte[] UPLOAD = SampleDrive.bytes("upload", 2 * Chunk.MAX_BYTES);
    private static final int UPLOADED = Chunk.MAX_BYTES + 100;
    private static final String[] TUS = {"Tus-Resumable", "1.0.0", "Content-Type", "application/offset+octet-stream"};

    @Override
    public void store(SampleDrive drive) {
        TestClient ada = drive.signIn("ada");
        drive.remember("chunk", ada.put("/api/drive/chunk", "a leased chunk").one("Id"));
        drive.remember("blocked", ada.put("/api/drive/chunk", "a blocked chunk").one("Id"));
        drive.admin().ok("PUT", "blocks/" + drive.recall("blocked"));
        drive.remember("object", TestFiles.storeObject(ada, "an object".getBytes(UTF_8), "Content-Type", "image/png"));
        Reply upload = ada.with(TUS).post("/api/drive/upload", Arrays.copyOf(UPLOAD, UPLOADED), "Upload-Length",
                Integer.toString(UPLOAD.length));
        drive.remember("upload", URI.create(upload.is(201).header("Location")).getPath());
    }

    @Override
    public void check(SampleDrive drive) {
        TestClient ada = drive.signIn("ada");
        Reply object = ada.get("/api/drive/object/" + drive.recall("object"));
        assertThat(object.text()).isEqualTo("an object");
        assertThat(object.header("Content-Type")).isEqualTo("image/png");
        ada.with(TUS).call("PATCH", drive.recall("upload"), Arrays.copyOfRange(UPLOAD, UPLOADED, UPLOAD.length),
                "Upload-Offset", Integer.toString(UPLOADED)).is(204);
        assertThat(ada.get("/api/drive/object/" + Digest.of(UPLOAD)).bytes()).isEqualTo(UPLOAD);
        if (!drive.isFromBackup()) {
            assertThat(ada.read("/api/drive/chunk/" + drive.recall("chunk"))).isEqualTo("a leased chunk");
            assertThat(ada.get("/api/drive/chunk/" + drive.recall("blocked")).problem()).isEqualTo("chunk-blocked");
        }
    }
}
