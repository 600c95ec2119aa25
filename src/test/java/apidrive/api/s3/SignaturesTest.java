package apidrive.api.s3;

import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import apidrive.app.TestNetwork;
import apidrive.app.TestNode;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.testing.Ports;
import apidrive.testing.TestClient;
import com.google.common.hash.Hashing;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.checksums.DefaultChecksumAlgorithm;
import software.amazon.awssdk.http.SdkHttpMethod;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.services.s3.model.CORSRule;

/** The HTTP side of S3. The AWS SDK signs requests; the tests change them and send them over a socket. */
class SignaturesTest {
    private static final String DATA = "payload-".repeat(20_000);  // two chunks
    private static final int PORT = Ports.next();

    @TempDir
    private static Path folder;
    private static TestNode node;
    private static TestNode peer;
    private static TestS3 s3;

    @BeforeAll
    static void start() throws IOException {
        Path key = Files.writeString(folder.resolve("key"), "a key that the nodes of this test share");
        node = TestNode.start(TestNetwork.closed(key));
        peer = node.startPeer(Map.of("s3-domain", "s3.test", "port-protocols", PORT + "=s3"));
        s3 = TestS3.on(node, "alice");
        s3.client().createBucket(request -> request.bucket("box"));
    }

    @AfterAll
    static void stop() {
        s3.close();
        peer.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            signed                | payload-                        | XAmzContentSHA256Mismatch
            crc                   | payload-                        | BadDigest
            signed chunked        | payload-                        | SignatureDoesNotMatch
            signed chunked        | (?<=\\n0;chunk-signature=)\\w{8} | SignatureDoesNotMatch
            signed chunked crc    | (?<=trailer-signature:)\\w{8}    | SignatureDoesNotMatch
            chunked crc           | payload-                        | BadDigest
            chunked crc           | checksum(?=-crc32:)             | IncompleteBody""")
    void a_changed_body_never_becomes_a_version(String options, String changed, String code) throws IOException {
        String key = UUID.randomUUID().toString();
        String request = new Call("PUT", "/s3/box/" + key).body(DATA, options).sign();

        assertThat(send(request.replaceFirst(changed, "00000000"))).contains("<Code>" + code);
        assertThat(send(request.substring(0, request.length() - 1))).doesNotContain("200 OK");
        assertMissing(key);
        assertThat(send(request)).contains("200 OK");
        assertThat(stored(key)).isEqualTo(DATA);
    }

    @Test
    void empty_bodies_and_xml_are_checked_too() throws IOException {
        String md5 = "A".repeat(22) + "==";
        assertThat(new Call("PUT", "/s3/box/empty").with("Content-MD5", md5).send()).contains("BadDigest");
        assertMissing("empty");
        assertThat(new Call("PUT", "/s3/other").body("<a/>" + DATA, "").with("Content-MD5", md5).send())
                .contains("BadDigest");
    }

    @Test
    void a_range_or_undeclared_chunks_never_become_an_object() throws IOException {
        assertThat(new Call("PUT", "/s3/box/tail").with("Content-Range", "bytes 1-1/2").body("x", "").send())
                .contains("InvalidArgument");
        assertThat(new Call("PUT", "/s3/box/tail").with("x-amz-decoded-content-length", "0").send())
                .contains("InvalidArgument");
        assertMissing("tail");
    }

    @Test
    void a_wrong_signature_is_explained_before_the_body_is_read() throws IOException {
        String request = new Call("PUT", "/s3/box/a").with("Expect", "100-continue").sign();

        assertThat(send(request.replace("Content-Length: 0", "Content-Length: 99999999999")))
                .startsWith("HTTP/1.1 403").contains("<StringToSign>AWS4-HMAC-SHA256\n", "content-length:99999999999");
        assertThat(send(new Call("GET", "/s3/box/a").with("Cookie", "a=private").sign().replace("/box", "/bag")))
                .contains("<StringToSign>").doesNotContain("private");
        assertThat(new Call("GET", "/s3/").minutesAgo(20).send()).contains("RequestTimeTooSkewed");
    }

    @Test
    void a_presigned_url_allows_one_request_until_it_expires() throws IOException {
        String request = new Call("PUT", "/s3/box/url").body("x", "").presignedForAnHour().minutesAgo(50).sign();

        assertThat(send(request.replaceFirst("\r\n", "\r\nx-amz-copy-source: box/a\r\n"))).contains("is not signed");
        assertThat(send(request.replace("Expires=3600", "Expires=7200"))).contains("SignatureDoesNotMatch");
        assertThat(new Call("PUT", "/s3/box/url").presignedForAnHour().minutesAgo(61).send()).contains("expired");
        assertMissing("url");
        assertThat(send(request)).contains("200 OK");
    }

    @Test
    void urls_of_version_2_work_until_they_expire() {
        s3.person().write(FILES + "alice/box/old", "text");

        assertThat(s3.person().read(urlOfVersion2(600))).isEqualTo("text");
        assertThat(s3.person().read(urlOfVersion2(600) + "&tagging")).contains("SignatureDoesNotMatch");
        assertThat(s3.person().read(urlOfVersion2(600) + "&attributes")).contains("SignatureDoesNotMatch");
        assertThat(s3.person().read(urlOfVersion2(-60))).contains("expired");
    }

    @Test
    void a_url_of_version_2_cannot_hide_one_parameter_in_another() {
        s3.person().write(FILES + "alice/box/old", "text");
        String forTags = urlOfVersion2(600, "?response-expires=0&tagging");

        assertThat(s3.person().read(forTags + "&response-expires=0&tagging")).contains("TagSet");
        assertThat(s3.person().read(forTags + "&response-expires=0%26tagging")).contains("AccessDenied");
        assertThat(s3.person().read(forTags + "&response-expires%3D0%26tagging")).contains("AccessDenied");
        assertThat(s3.person().read(urlOfVersion2(600, "?response-expires=a&b") + "&response-expires=a%26b"))
                .isEqualTo("text");
    }

    @Test
    void a_form_stores_only_what_its_policy_allows() {
        String form = form(600, DATA);

        assertThat(post(form(-60, "text"))).contains("expired");
        assertThat(post(form(600, DATA + "x"))).contains("EntityTooLarge");
        assertThat(post(form(600, "x"))).contains("EntityTooSmall");
        assertThat(post(form.replace("in/", "out/"))).contains("AccessDenied");
        assertThat(post(form.replace("\r\neyJ", "\r\neyK"))).contains("SignatureDoesNotMatch");
        assertThat(post(form(600, "text").replace("--border--", ""))).contains("incomplete");
        assertThat(post("preamble\r\n".repeat(7_000) + form)).contains("EntityTooLarge");
        assertMissing("in/a.txt");
        assertThat(post(form)).isEmpty();
        assertThat(stored("in/a.txt")).isEqualTo(DATA);
    }

    @Test
    void a_form_has_only_the_fields_that_its_policy_names() {
        String typed = "--border\r\nContent-Disposition: form-data; name=Content-Type\r\n\r\n%s\r\n";
        String ofImages = form(600, "text", "{\"bucket\": \"box\"}, [\"starts-with\", \"$Content-Type\", \"image/\"]");

        assertThat(post(typed.formatted("image/png") + form(600, "text"))).contains("AccessDenied");
        assertThat(post(typed.formatted("image/png,text/html") + ofImages)).contains("AccessDenied");
        assertThat(post(form(600, "text", "{\"bucket\": \"other\"}"))).contains("AccessDenied");
        assertThat(post(form(600, "text", "[\"ends-with\", \"$key\", \"\"]"))).contains("InvalidPolicyDocument");
        assertThat(post(typed.formatted("image/png") + ofImages.replace("a.txt", "a.png"))).isEmpty();
    }

    @Test
    void stored_html_is_sent_in_a_sandbox() throws IOException {
        for (String type : List.of("text/html; charset=utf-8", "text/html;charset=UTF-8", "application/pdf")) {
            assertThat(new Call("PUT", "/s3/box/page").with("Content-Type", type).body("<p>", "").send())
                    .contains("200 OK");
        }
        assertThat(new Call("GET", "/s3/box/page?response-content-type=text/html").send())
                .contains("Content-Security-Policy: sandbox", "nosniff").endsWith("<p>");
    }

    @Test
    void a_browser_gets_no_object_as_a_script_but_other_clients_get_its_type() throws IOException {
        new Call("PUT", "/s3/box/script").with("Content-Type", "text/javascript").body("alert(1)", "").send();

        assertThat(new Call("GET", "/s3/box/script").send()).contains("Content-Type: text/javascript");
        for (String query : List.of("", "?response-content-type=image/png,text/javascript")) {
            assertThat(new Call("GET", "/s3/box/script" + query).with("Sec-Fetch-Dest", "script").send())
                    .contains("Content-Type: text/plain").endsWith("alert(1)");
        }
    }

    @Test
    void pages_of_any_origin_may_send_signed_requests() throws IOException {
        TestClient page = TestClient.of(node).with("Origin", "https://app.test");

        assertThat(page.with("Access-Control-Request-Method", "PUT").status("OPTIONS", "/s3/box/a")).isEqualTo(200);
        assertThat(new Call("PUT", "/s3/box/cors").with("Origin", "https://app.test").send())
                .contains("200 OK", "Access-Control-Allow-Origin: *");
        assertThat(s3.person().read("/s3/box/cors")).as("with a cookie").contains("AccessDenied");
    }

    @Test
    void the_cors_rules_of_a_bucket_limit_the_pages_that_use_it() throws IOException {
        s3.client().createBucket(request -> request.bucket("ruled"));
        s3.client().putBucketCors(request -> request.bucket("ruled").corsConfiguration(all -> all.corsRules(
                CORSRule.builder().allowedOrigins("https://*.app.test").allowedMethods("GET", "PUT")
                        .allowedHeaders("content-*").exposeHeaders("ETag").maxAgeSeconds(60).build())));
        String url = "/s3/ruled/a?AWSAccessKeyId=" + s3.key().accessKeyId();
        TestClient page = TestClient.of(node).with("Origin", "https://www.app.test");
        TestClient asking = page.with("Access-Control-Request-Method", "PUT");

        assertThat(List.of(asking.with("Access-Control-Request-Headers", "Content-Type"),
                asking.with("Access-Control-Request-Headers", "content-type, x-other"),
                page.with("Access-Control-Request-Method", "DELETE"))).map(client -> client.status("OPTIONS", url))
                .containsExactly(200, 403, 403);
        assertThat(new Call("PUT", "/s3/ruled/a").with("Origin", "https://www.app.test").send()).contains("200 OK",
                "Access-Control-Allow-Origin: https://www.app.test", "Access-Control-Expose-Headers: ETag");
        assertThat(new Call("GET", "/s3/ruled/a").with("Origin", "https://other.test").send()).contains("200 OK")
                .doesNotContain("Access-Control");
        assertThat(new Call("PUT", "/s3/ruled/b").with("Origin", "https://other.test").send()).contains("403");

        s3.client().deleteBucketCors(request -> request.bucket("ruled"));
        assertThat(new Call("GET", "/s3/ruled?cors").send()).contains("404", "NoSuchCORSConfiguration");
    }

    @Test
    void a_signature_covers_the_order_of_repeated_parameters() throws IOException {
        String signed = new Call("GET", "/s3/box?prefix=a&prefix=b").sign();

        assertThat(send(signed)).startsWith("HTTP/1.1 200");
        assertThat(send(signed.replace("prefix=a&prefix=b", "prefix=b&prefix=a"))).contains("SignatureDoesNotMatch");
    }

    @ParameterizedTest
    @CsvSource({"api, admin/accounts", "api, peer/ping", "admin, index.html", "dav, alice/a", "remote.php, dav/a",
        "lib, site.js", "health, live", "metrics, a", "sos, a", "plain, a"})
    void a_signed_request_goes_to_s3_whatever_its_path(String bucket, String key) throws IOException {
        String path = "/" + bucket + "/" + key;
        assertThat(new Call("PUT", "/" + bucket).send()).contains("x-amz-request-id").doesNotContain("<Error>");
        assertThat(new Call("PUT", path).with("Content-Type", "text/html").body("<p>", "").send()).contains("200 OK");
        String url = new Call("GET", path).presignedForAnHour().sign().split(" ")[1];

        assertThat(s3.person().read(FILES + "alice" + path)).isEqualTo("<p>");
        assertThat(new Call("GET", path + "?response-content-type=text/javascript").presignedForAnHour().send())
                .contains("CDN-Cache-Control: no-store", "Vary: Origin, Authorization").endsWith("<p>");
        assertThat(new Call("GET", path + "?response-content-type=text/javascript").with("Sec-Fetch-Dest", "script")
                .send()).contains("Content-Type: text/plain");
        assertThat(new Call("GET", path).presignedForAnHour().send()).contains("Content-Security-Policy: sandbox");
        TestClient page = TestClient.of(node).with("Origin", "https://app.test")
                .with("Access-Control-Request-Method", "PUT");
        page.call("OPTIONS", url, new byte[0]).is(200);
        page.with("Access-Control-Request-Headers", "authorization,x-amz-date").call("OPTIONS", path, new byte[0])
                .is(200);
    }

    @Test
    void buckets_are_listed_and_forms_are_stored_at_the_address_of_the_drive() throws IOException {
        assertThat(new Call("GET", "/").send()).contains("<Name>box</Name>");
        TestClient.of(node).with("Content-Type", "multipart/form-data; boundary=border")
                .post("/box", form(600, "at the root").replace("a.txt", "root.txt")).is(204);
        assertThat(stored("in/root.txt")).isEqualTo("at the root");
    }

    @Test
    void the_location_of_an_upload_is_the_url_for_clients_without_a_key() throws IOException {
        String id = new Call("POST", "/box/parts?uploads=").send().replaceFirst("(?s).*<UploadId>([^<]+).*", "$1");
        String tag = new Call("PUT", "/box/parts?partNumber=1&uploadId=" + id).body("a", "").send()
                .replaceFirst("(?s).*ETag: (\\S+).*", "$1");

        assertThat(new Call("POST", "/box/parts?uploadId=" + id).body("<CompleteMultipartUpload><Part><PartNumber>1"
                + "</PartNumber><ETag>" + tag + "</ETag></Part></CompleteMultipartUpload>", "").send())
                .contains("/s3/box/parts</Location>");
    }

    @Test
    void answers_the_health_checks_of_minio() {
        TestClient.of(node).get("/minio/health/cluster").is(200);
        assertThat(List.of("live", "ready", "other"))
                .map(name -> TestClient.of(node).status("GET", "/s3/minio/health/" + name))
                .containsExactly(200, 200, 403);
    }

    @Test
    void missing_features_answer_not_implemented_and_change_nothing() throws IOException {
        for (Call call : List.of(new Call("GET", "/s3/box?events=a&events=b&suffix="),
                new Call("GET", "/s3/box?website"), new Call("PUT", "/s3/box?replication"),
                new Call("DELETE", "/s3/box?intelligent-tiering"), new Call("PUT", "/s3/box/no?renameObject"),
                new Call("PUT", "/s3/box/no").with("x-amz-website-redirect-location", "/"),
                new Call("PUT", "/s3/box/no").with("x-amz-grant-read", "id=bob"))) {
            assertThat(call.send()).startsWith("HTTP/1.1 501").contains("<Code>NotImplemented");
        }
        assertMissing("no");
    }

    @Test
    void only_a_new_bucket_needs_a_name_that_works_in_a_host_name() throws IOException {
        s3.person().status("PUT", FILES + "alice/made_in_browser/");

        assertThat(new Call("PUT", "/s3/made_in_browser").send()).contains("200 OK");
        assertThat(new Call("PUT", "/s3/made_here").send()).contains("InvalidBucketName");
    }

    @Test
    void paths_ports_and_virtual_hosts_work_through_another_node() throws IOException {
        int shared = peer.uri("").getPort();
        String key = "s3/a%2B%3B%25%20%C3%A4";
        s3.person().write(FILES + "alice/box/" + key, "text");

        for (String start : List.of("/s3/box/", "//s3.test/box/", "//box.s3.test/")) {
            assertThat(send(shared, new Call("GET", start + key).with("Date", "signed").sign())).endsWith("text");
        }
        assertThat(send(shared, new Call("GET", "/s3").sign())).contains("<Name>box</Name>");
        assertThat(send(PORT, new Call("PUT", "/box/far").body(DATA, "signed chunked crc").sign()))
                .contains("200 OK", "x-amz-checksum-crc32");
        assertThat(stored("far")).isEqualTo(DATA);
    }

    @Test
    void a_key_is_stored_encrypted_and_ends_when_it_is_deleted() {
        try (TestS3 bob = TestS3.on(node, "bob")) {
            List<String> rows = new Database(node.database().runner()).autocommit(connection ->
                    Sql.rows(connection, "SELECT credential::text FROM directory.credential",
                            row -> row.getString(1)));

            assertThat(rows).noneMatch(row -> row.contains(bob.key().secretAccessKey()));
            assertThat(bob.client().listBuckets().buckets()).isEmpty();
            bob.person().ok("DELETE", "/api/drive/account/credentials/" + bob.key().accessKeyId());
            assertThatThrownBy(bob.client()::listBuckets).hasMessageContaining("The access key is unknown");
        }
    }

    private static String stored(String key) {
        return s3.person().read(FILES + "alice/box/" + key);
    }

    private static void assertMissing(String key) {
        assertThat(s3.person().status("GET", FILES + "alice/box/" + key)).isEqualTo(404);
    }

    private static String urlOfVersion2(int seconds) {
        return urlOfVersion2(seconds, "");
    }

    /** The URL does not have {@code signedQuery} yet. */
    private static String urlOfVersion2(int seconds, String signedQuery) {
        long end = Instant.now().getEpochSecond() + seconds;
        return "/s3/box/old?AWSAccessKeyId=" + s3.key().accessKeyId() + "&Expires=" + end + "&Signature="
                + URLEncoder.encode(signVersion2("GET\n\n\n" + end + "\n/box/old" + signedQuery), UTF_8);
    }

    private static String signVersion2(String text) {
        return Base64.getEncoder().encodeToString(
                Hashing.hmacSha1(s3.key().secretAccessKey().getBytes(UTF_8)).hashString(text, UTF_8).asBytes());
    }

    private static String form(int seconds, String file) {
        return form(seconds, file, "{\"bucket\": \"box\"}");
    }

    private static String form(int seconds, String file, String condition) {
        String policy = Base64.getEncoder().encodeToString("""
                {"expiration": "%s", "conditions":
                  [%s, ["starts-with", "$key", "in/"], ["content-length-range", 2, %d]]}"""
                .formatted(Instant.now().plusSeconds(seconds), condition, DATA.length()).getBytes(UTF_8));
        return "--border\r\nContent-Disposition: form-data; name=%s\r\n\r\n%s\r\n".repeat(5).formatted(
                "key", "in/${filename}", "AWSAccessKeyId", s3.key().accessKeyId(), "policy", policy,
                "signature", signVersion2(policy), "file; filename=a.txt", file) + "--border--";
    }

    private static String post(String form) {
        return TestClient.of(node).with("Content-Type", "multipart/form-data; boundary=border")
                .post("/s3/box", form).text();
    }

    private static String send(String request) throws IOException {
        return send(node.uri("").getPort(), request);
    }

    private static String send(int port, String request) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(request.getBytes(UTF_8));
            socket.shutdownOutput();
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    /** A request to sign. Its scheme is https, because the SDK signs every body of plain http. */
    private static final class Call {
        private final SdkHttpRequest.Builder http;
        private final SignRequest.Builder<AwsBasicCredentials> signing = SignRequest.builder(s3.key())
                .putProperty(AwsV4HttpSigner.SERVICE_SIGNING_NAME, "s3")
                .putProperty(AwsV4HttpSigner.REGION_NAME, "anywhere")
                .putProperty(AwsV4HttpSigner.DOUBLE_URL_ENCODE, false);

        Call(String method, String target) {
            http = SdkHttpRequest.builder().method(SdkHttpMethod.fromValue(method))
                    .uri(URI.create("https://localhost").resolve(target));
            body("", "");
        }

        Call with(String header, String value) {
            http.putHeader(header, value);
            return this;
        }

        Call body(String text, String options) {
            signing.payload(() -> new ByteArrayInputStream(text.getBytes(UTF_8)))
                    .putProperty(AwsV4HttpSigner.PAYLOAD_SIGNING_ENABLED, options.contains("signed"))
                    .putProperty(AwsV4HttpSigner.CHUNK_ENCODING_ENABLED, options.contains("chunked"));
            if (options.contains("crc")) {
                signing.putProperty(AwsV4HttpSigner.CHECKSUM_ALGORITHM, DefaultChecksumAlgorithm.CRC32);
            }
            return with("Content-Length", Integer.toString(text.length()));
        }

        Call minutesAgo(int minutes) {
            signing.putProperty(AwsV4HttpSigner.SIGNING_CLOCK,
                    Clock.offset(Clock.systemUTC(), Duration.ofMinutes(-minutes)));
            return this;
        }

        Call presignedForAnHour() {
            signing.putProperty(AwsV4HttpSigner.AUTH_LOCATION, AwsV4HttpSigner.AuthLocation.QUERY_STRING)
                    .putProperty(AwsV4HttpSigner.EXPIRATION_DURATION, Duration.ofHours(1));
            return this;
        }

        String sign() throws IOException {
            SignedRequest signed = AwsV4HttpSigner.create().sign(signing.request(http.build()).build());
            SdkHttpRequest head = signed.request();
            StringBuilder text = new StringBuilder(head.method() + " " + head.encodedPath()
                    + head.encodedQueryParameters().map("?"::concat).orElse("") + " HTTP/1.1\r\n");
            head.forEachHeader((name, values) -> text.append(name + ": " + values.get(0) + "\r\n"));
            return text + "\r\n" + new String(signed.payload().orElseThrow().newStream().readAllBytes(), UTF_8);
        }

        String send() throws IOException {
            return SignaturesTest.send(sign());
        }
    }
}
