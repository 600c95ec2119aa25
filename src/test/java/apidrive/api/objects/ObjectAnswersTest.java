package apidrive.api.objects;

import static apidrive.testing.TestFiles.UPLOADER;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The answers of the object routes match the OpenAPI description. */
class ObjectAnswersTest {
    private static final String OBJECT = "/api/drive/object";
    private static final String UPLOAD = "/api/drive/upload";
    private static final String[] TUS = {"Tus-Resumable", "1.0.0"};
    @Shared
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        web = TestClient.of(node);
    }

    @Test
    void real_answers_match_the_description() {
        byte[] data = random(1_000);
        String path = OBJECT + "/" + storeObject(web, data, UPLOADER);
        String tag = web.head(path).header("ETag");
        String unknown = OBJECT + "/00000000-0000-8000-8000-000000000001";
        String upload = create(10).header("Location");
        String none = UPLOAD + "/0123456789abcdef0123456789abcdef";
        Set<String> answered = new TreeSet<>();
        Stream.of(web.put(OBJECT, data), web.post(OBJECT, data), web.put(OBJECT, data, "If-None-Match", tag),
                web.put(OBJECT, new byte[7], "Content-Encoding", "gzip"),
                web.post(OBJECT, data, "Content-Type", "multipart/form-data; boundary=a"),
                web.put(OBJECT, data, "Content-Range", "bytes 0-9/10"), web.put(OBJECT, data, "Content-Digest",
                        "sha-256=:A5BYxvLAy0ksUzsKTRTvd8wPeKvMztUofYShogEc+4E=:"),
                web.get(path), web.get(path, "Range", "bytes=0-9"), web.get(path, "Range", "bytes=0-9,500-509"),
                web.get(path, "Range", "bytes=1000-"),
                web.get(path, "If-None-Match", tag), web.get(path, "If-Match", "\"x\""),
                web.get(unknown), web.head(path), web.head(unknown),
                web.head(path, "If-None-Match", tag), web.get(path + ".apidrive"),
                web.get(unknown + ".apidrive"), web.call("OPTIONS", UPLOAD, null), web.call("OPTIONS", upload, null),
                create(10), create(-1), create(Long.MAX_VALUE / 100), web.post(UPLOAD, new byte[0]),
                web.head(upload, TUS), web.head(none, TUS), web.head(upload),
                patch(upload, 5), patch(upload, 0, "Upload-Checksum", "sha1 AAAA"), patch(none, 0),
                web.call("PATCH", upload, data, "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type",
                        "text/plain"), patch(upload, 0), web.head(upload, TUS), web.delete(upload, TUS),
                web.delete(upload, TUS), web.delete(path), web.delete(path, UPLOADER),
                web.delete(unknown)).forEach(answer -> {
                    OpenApi.check(answer);
                    answered.add(OpenApi.operation(answer));
                });

        assertThat(answered).containsAll(OpenApi.operations("objects")).containsAll(OpenApi.operations("uploads"));
    }

    private static Reply create(long length) {
        return web.post(UPLOAD, new byte[0], "Tus-Resumable", "1.0.0", "Upload-Length", Long.toString(length));
    }

    private static Reply patch(String upload, int offset, String... more) {
        String[] headers = Stream.concat(Stream.of("Tus-Resumable", "1.0.0", "Upload-Offset", Integer.toString(offset),
                "Content-Type",
                "application/offset+octet-stream"), Stream.of(more)).toArray(String[]::new);
        return web.call("PATCH", upload, new byte[10], headers);
    }
}
