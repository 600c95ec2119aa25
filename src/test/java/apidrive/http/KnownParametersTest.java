package apidrive.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;

import apidrive.api.s3.TestS3;
import apidrive.app.Shared;
import apidrive.app.TestNode;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestAdmin;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A request with a parameter that its operation does not know changes nothing. */
class KnownParametersTest {
    @Shared
    private static TestNode node;
    private static TestS3 s3;
    private static TestClient files;

    @BeforeAll
    static void start() {
        s3 = TestS3.on(node, "alice");
        files = s3.person().under(TestFiles.FILES + "alice/");
        files.write("all/file", "kept");
    }

    @AfterAll
    static void stop() {
        s3.close();
    }

    @AfterEach
    void the_file_is_unchanged_and_a_read_may_have_any_parameter() {
        assertThat(files.read("all/file?utm_source=mail")).isEqualTo("kept");
    }

    @ParameterizedTest
    @CsvSource({"DELETE, all/file?versions", "DELETE, all/?recursive&prefix=x", "DELETE, all/?recursive=no",
        "PUT, all/file?append", "PUT, all/file?size=5", "PUT, new/?check", "POST, all/file?trash&version=1",
        "POST, all/file?trash=false", "POST, all/file?move=a&copy=b", "POST, all/file?move=a&version=1",
        "POST, all/file?move=a&move=b"})
    void the_routes_of_files_refuse_it(String method, String path) {
        assertThat(files.status(method, path)).isEqualTo(400);
    }

    @Test
    void links_webdav_chunks_and_the_other_routes_refuse_it() {
        String link = TestFiles.createLink(s3.person(), "alice/all/", "Rights", List.of("read", "delete"));
        TestClient program = s3.person().signedOut().basic(TestAccounts.appPassword(s3.person()));

        program.signedOut().delete(link + "/file?version=1").is(400);
        program.delete("/dav/alice/all/file?version=1").is(400);
        program.put("/api/drive/chunk?copy=1", "x").is(400);
        program.put("/api/drive/object?lifetme=P1D", "x").is(400);
        TestAdmin.adminSession(s3.node()).delete("strangers?address=192.0.2.1").is(400);
    }

    @ParameterizedTest
    @CsvSource({"versionid, 1", "versionId, ''", "partNumber, 1", "x-amz-version-id, 1"})
    void s3_refuses_it(String name, String value) {
        assertThatThrownBy(() -> s3.client().deleteObject(request -> request.bucket("all").key("file")
                .overrideConfiguration(more -> more.putRawQueryParameter(name, value))))
                .isInstanceOf(S3Exception.class);
        assertThatThrownBy(() -> put("file", name, "1")).isInstanceOf(S3Exception.class);
    }

    @Test
    void s3_knows_what_its_clients_add() {
        put("other", "x-id", "PutObject");

        assertThat(files.read("all/other")).isEqualTo("new");
    }

    private static void put(String key, String name, String value) {
        s3.client().putObject(request -> request.bucket("all").key(key)
                .overrideConfiguration(more -> more.putRawQueryParameter(name, value)), RequestBody.fromString("new"));
    }
}
