package apidrive.api.files;

import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;

import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The OpenAPI description of the files API says what a node really answers. */
class FileAnswersTest {
    private static final byte[] DATA = {1, 2, 3};
    private static final String SECRET = "a-secret-that-is-long-enough-for-this-test-0";

    @Shared
    private static TestNode node;
    private static TestClient web;

    @BeforeAll
    static void start() {
        web = TestClient.of(node);
    }

    @Test
    void real_answers_are_as_described() {
        String root = storeObject(web, DATA);
        String tag = call("PUT", "a/b", DATA).header("ETag");
        String changes = "/api/drive/changes/public?cursor=";
        String cursor = web.get("/api/drive/changes/public").one("Cursor");
        List<Reply> answers = List.of(call("PUT", "a/new", DATA), call("PUT", "a/new", DATA),
                web.get(changes + cursor), web.get(changes + "x"), web.get(changes + "1" + cursor),
                call("GET", "a/?info", null),
                web.put(path("a/new"), DATA), call("PUT", "a/c/", null),
                call("PUT", "a/c/", null), call("PUT", "a/linked?root=" + root, null), call("PUT", "a/../b", DATA),
                call("PUT", "a/b", DATA, "If-None-Match", "*"), call("PUT", "a/z", DATA, "Content-Encoding", "gzip"),
                call("PUT", "a/b", DATA, "Content-Digest", "sha-256=:" + "A".repeat(43) + "=:"),
                call("GET", "a/b", null), call("GET", "a/b", null, "Range", "bytes=0-1"),
                call("GET", "a/b", null, "Range", "bytes=9-"),
                call("GET", "a/b", null, "If-None-Match", tag), call("GET", "a/b", null, "If-Match", "\"0\""),
                call("GET", "none", null),
                call("GET", "a/", null), call("GET", "?recursive&limit=1", null), call("GET", "?limit=0", null),
                call("GET", "a/new?versions", null), call("GET", "a/b?info", null), call("PUT", "a/b?check", null),
                call("GET", "a/?zip", null), call("GET", "a/b?thumbnail=96", null), web.get("/api/drive/search?q=a"),
                call("GET", "a/?activity", null), web.get("/api/drive/recent"),
                web.get("/api/drive/recent/deletions"),
                web.get("/api/drive/actors"), web.get("/api/drive/actors/ada"),
                web.get("/api/drive/favourites"), web.get("/api/drive/favourites/ids"),
                web.put("/api/drive/favourites/1", ""), web.delete("/api/drive/favourites/1"),
                web.get("/api/drive/mounts"), web.json("PUT", "/api/drive/mounts/1", "Name", "other"),
                web.delete("/api/drive/mounts/1"),
                call("HEAD", "a/b", null), call("HEAD", "a/", null), call("HEAD", "none", null),
                call("HEAD", "a/b", null, "If-None-Match", tag),
                call("POST", "a/b?copy=a/copy", null), call("POST", "a/b?copy=a/copy", null),
                call("POST", "a/copy?move=a/c/", null), web.post(path("a/b?trash")), call("POST", "a/b?trash", null),
                call("GET", "?trash", null), call("POST", "?restore=999999", null), call("POST", "a/new", null),
                call("POST", "a/new?trash", null, "If-Match", "\"0\""),
                call("PATCH", "a/b?upload=1", DATA, "Upload-Offset", "0"),
                call("DELETE", "a/", null), web.delete(path("a/new")),
                call("DELETE", "a/new", null, "If-Match", "\"0\""),
                call("DELETE", "a/new", null), call("DELETE", "a/new", null), call("DELETE", "", null));

        assertThat(answers).allSatisfy(OpenApi::check);
        assertThat(answers.stream().map(OpenApi::operation)).containsAll(OpenApi.operations("files"));
    }

    private static Reply call(String method, String path, byte[] body, String... headers) {
        return web.call(method, path(path), body, Stream.concat(Stream.of("Apidrive-Secret", SECRET),
                Stream.of(headers)).toArray(String[]::new));
    }

    private static String path(String path) {
        return "/api/drive/files/public/" + path;
    }
}
