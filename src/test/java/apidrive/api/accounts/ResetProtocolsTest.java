package apidrive.api.accounts;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.expect;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.postParts;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.sendForm;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.cluster.membership.member.NodeKey;
import apidrive.common.config.JoinToken;
import apidrive.common.sql.Sql;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.key.JoinRequest;
import apidrive.http.auth.AdministratorAnswer;
import apidrive.testing.LogRecorder;
import apidrive.testing.TestClient;
import apidrive.testing.TestDesktop;
import apidrive.testing.Thorough;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.s3.S3Client;

/** What an intruder has begun or signed in any protocol must not work after a reset. */
@Thorough
class ResetProtocolsTest {
    private static final String SHARD_KEY = "the key of the shard";
    private static final String OBJECTS = "/api/drive/object";
    private static final String TUS_PART =
            "Tus-Resumable: 1.0.0\r\nUpload-Offset: 0\r\nContent-Type: application/offset+octet-stream\r\n";
    private static final int LARGE = 16 << 20;  // more than the buffers of a connection hold

    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient mallory;

    @BeforeAll
    static void start() {
        node = TestNode.startWithMovableClock(TestDesktop.nodeSettings(Map.of("hifadhi-shard-key", SHARD_KEY,
                "network-key-file", TestNode.NETWORK_KEY_FILE.toString())));
        admin = administrator(node);
        stranger = TestClient.of(node);
        mallory = invite(admin, "mallory");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** Each way is prepared twice, because some work only once: one shows that it works without the reset. */
    @Test
    void nothing_that_was_prepared_with_the_account_works() {
        try (TestS3 s3 = TestS3.on(node, "ada")) {
            admin.ok("PUT", "/api/admin/accounts/ada", "IsAdministrator", true);
            s3.person().put(FILES + "ada/box/a", "secret").is(201);
            Map<String, IntSupplier> later = new LinkedHashMap<>();
            ways(s3).forEach((name, way) -> {
                assertThat(way.get().getAsInt()).as(name).isBetween(200, 204);
                later.put(name, way.get());
            });
            s3.person().ok("POST", "/api/drive/storage/members", "Name", "desktop");

            reset("ada");

            later.forEach((name, attempt) -> assertThat(attempt.getAsInt()).as(name).isIn(400, 401, 403, 404));
            assertThat(admin.read("/api/drive/storage/spaces/ada")).contains("\"suspended\"");
        }
    }

    @Test
    void running_downloads_end_and_those_of_other_people_go_on() throws IOException {
        try (TestS3 s3 = TestS3.on(node, "bea")) {
            TestClient thief = s3.person();
            thief.put(FILES + "bea/box/a", new byte[LARGE]).is(201);
            share(thief, "bea/box/", "With", "mallory");
            String token = "Authorization: Bearer " + credential(thief, "token") + "\r\n";
            Map<String, Socket> stolen = Map.of("native", begin(FILES + "bea/box/a", token),
                    "zip", begin(FILES + "bea/box/?zip", token), "WebDAV", begin("/dav/bea/box/a", token),
                    "S3", begin(presign(s3, "GET", "/box/a"), ""), "link", begin(createLink(thief, "bea/box/a"), ""),
                    "share", begin(FILES + "bea/box/a", "Authorization: Bearer " + credential(mallory, "token")
                            + "\r\n"));
            Socket honest = begin(createLink(admin, "bea/box/a"), "");

            reset("bea");
            node.advanceClock(Duration.ofSeconds(2));

            for (Map.Entry<String, Socket> download : stolen.entrySet()) {
                assertThat(finish(download.getValue())).as(download.getKey()).isLessThan(LARGE);
            }
            assertThat(finish(honest)).isGreaterThan(LARGE);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"reset", "disable"})
    void running_uploads_end_and_those_of_other_people_go_on(String way) throws IOException {
        String name = "uploads-" + way;
        try (TestS3 s3 = TestS3.on(node, name)) {
            String box = name + "/box/";
            s3.person().put(FILES + box + "a", "old").is(201);
            String token = "Authorization: Bearer " + credential(s3.person(), "token") + "\r\n";
            String link = createLink(s3.person(), box, "Rights", List.of("add"));
            String tus = s3.person().with("Tus-Resumable", "1.0.0", "Upload-Length", "" + LARGE)
                    .post("/api/drive/upload").header("Location");
            Socket resumable = beginUpload("PATCH", tus, TUS_PART);
            Map<String, Socket> stolen = Map.of("native", beginUpload(FILES + box + "b", token),
                    "WebDAV", beginUpload("/dav/" + box + "c", token), "link", beginUpload(link + "/d", ""),
                    "object", beginUpload("POST", OBJECTS, token),
                    "S3", beginUpload(presign(s3, "PUT", "/box/e"), ""),
                    "S3 part", beginUpload(presign(s3, "PUT", "/box/f?partNumber=1&uploadId=" + s3.client()
                            .createMultipartUpload(request -> request.bucket("box").key("f")).uploadId()), ""));
            Socket honest = beginUpload(FILES + "mallory/" + name,
                    "Authorization: Bearer " + credential(mallory, "token") + "\r\n");

            if (way.equals("reset")) {
                reset(name);
            } else {
                admin.ok("PUT", "/api/admin/accounts/" + name, "IsDisabled", true);
            }

            for (Map.Entry<String, Socket> upload : stolen.entrySet()) {
                assertThat(statusAfter(upload.getValue(), 0)).as(upload.getKey()).containsPattern(" 40[134]");
            }
            assertThat(statusAfter(resumable, 0)).endsWith(" 423");
            assertThat(statusAfter(honest, LARGE)).endsWith(" 201");
        }
    }

    @Test
    void running_transfers_without_a_path_end_with_a_token_of_the_drive() throws IOException {
        TestClient robbed = invite(admin, "transfers");
        admin.ok("PUT", "/api/admin/accounts/transfers", "IsAdministrator", true);
        String secret = robbed.ok("POST", "/api/admin/tokens", "Name", "a", "Kind", "writer").text("Token")
                .orElseThrow();
        String token = "Authorization: Bearer " + secret + "\r\n";
        String tus = stranger.bearer(secret).with("Tus-Resumable", "1.0.0", "Upload-Length", "" + LARGE)
                .post("/api/drive/upload").header("Location");
        String object = admin.call("POST", OBJECTS, new byte[LARGE]).header("Location");
        admin.ok("PUT", "/api/admin/policy", "PublicAccess", "none");
        Socket download = begin(object, token);
        admin.ok("PUT", "/api/admin/policy", "PublicAccess", "write");
        Map<String, Socket> uploads = Map.of("object", beginUpload("POST", OBJECTS, token),
                "SOS", beginUpload("POST", "/upload", token), "tus", beginUpload("PATCH", tus, token + TUS_PART));

        reset("transfers");

        for (Map.Entry<String, Socket> upload : uploads.entrySet()) {
            assertThat(statusAfter(upload.getValue(), 0)).as(upload.getKey()).endsWith(" 401");
        }
        await().until(() -> admin.read("/metrics").contains("\napidrive_object_downloads 0"));
        assertThat(finish(download)).isLessThan(LARGE);
    }

    @Test
    void the_running_uploads_of_strangers_end_when_the_drive_is_closed_to_them() throws IOException {
        Socket object = beginUpload("POST", OBJECTS, "");
        Socket file = beginUpload(FILES + "public/stranger", "");
        Socket signedIn = beginUpload(FILES + "public/signed-in",
                "Authorization: Bearer " + credential(mallory, "token") + "\r\n");

        admin.ok("PUT", "/api/admin/policy", "PublicAccess", "read");

        try {
            assertThat(statusAfter(object, 0)).endsWith(" 401");
            assertThat(statusAfter(file, 0)).endsWith(" 401");
            assertThat(statusAfter(signedIn, LARGE)).endsWith(" 201");
        } finally {
            admin.ok("PUT", "/api/admin/policy", "PublicAccess", "write");
        }
    }

    /** Its own reset can keep the account locked, and these requests hold the lock of the group's space. */
    @Test
    void a_viewer_is_refused_without_waiting_for_its_account() throws SQLException {
        try (TestS3 s3 = TestS3.on(node, "viewer"); Connection slow = node.directory().owner().getConnection()) {
            createGroup(admin, "viewed", "viewer:viewer");
            admin.write(FILES + "viewed/box/file", "text");
            try (S3Client viewer = s3.limitedClient("Space", "viewed")) {
                slow.setAutoCommit(false);
                Sql.run(slow, "SELECT FROM directory.account WHERE name = 'viewer' FOR NO KEY UPDATE");

                assertTimeoutPreemptively(Duration.ofSeconds(20), () -> {
                    assertThatThrownBy(() -> viewer.deleteBucketLifecycle(request -> request.bucket("box")))
                            .hasMessageContaining("Status Code: 403");
                    assertThatThrownBy(() -> viewer.putObjectLockConfiguration(request -> request.bucket("box")
                            .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled"))))
                            .hasMessageContaining("Status Code: 403");
                });
            }
        }
    }

    private static Socket beginUpload(String path, String headers) throws IOException {
        return beginUpload("PUT", path, headers);
    }

    /** Returns when the node waits for a body of {@link #LARGE} bytes. */
    private static Socket beginUpload(String method, String path, String headers) throws IOException {
        Socket socket = new Socket(node.uri("").getHost(), node.uri("").getPort());
        socket.setSoTimeout(60_000);
        socket.getOutputStream().write((method + " " + path + " HTTP/1.1\r\nHost: " + node.uri("").getAuthority()
                + "\r\n" + headers + "Expect: 100-continue\r\nContent-Length: " + LARGE + "\r\n\r\n").getBytes(UTF_8));
        String goOn = "HTTP/1.1 100 Continue\r\n\r\n";
        assertThat(new String(socket.getInputStream().readNBytes(goOn.length()), UTF_8)).isEqualTo(goOn);
        return socket;
    }

    private static String statusAfter(Socket upload, int sentBytes) throws IOException {
        try (upload) {
            upload.getOutputStream().write(new byte[sentBytes]);
            return new String(upload.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
        }
    }

    @Test
    void a_batch_that_began_before_the_reset_is_refused() throws IOException {
        String token = credential(invite(admin, "cy"), "token");
        byte[] body = Format.BSON.write(new Document().with("Data", new byte[1]));
        try (Socket socket = new Socket(node.uri("").getHost(), node.uri("").getPort())) {
            socket.getOutputStream().write(("POST /api/drive/batch/store HTTP/1.1\r\nHost: localhost\r\n"
                    + "Authorization: Bearer " + token + "\r\nContent-Type: application/bson\r\nContent-Length: "
                    + body.length + "\r\nExpect: 100-continue\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).endsWith(" 100");

            reset("cy");
            stranger.bearer(token).get(FILES + "cy/").is(401);  // otherwise the node notices it within five seconds
            socket.getOutputStream().write(body);

            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8)).contains("HTTP/1.1 401");
        }
    }

    @Test
    void a_running_retrieval_of_a_batch_ends() throws IOException {
        String token = credential(invite(admin, "dee"), "token");
        byte[] data = new byte[1 << 16];
        stranger.bearer(token).call("POST", "/api/drive/batch/store", Format.BSON.write(new Document()
                .with("Data", data)), "Content-Type", Format.BSON_TYPE).is(200);
        byte[] item = Format.BSON.write(new Document().with("Id", Chunk.of(data).id().toString()));
        int count = LARGE / data.length;
        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(1 << 17);
            socket.connect(new InetSocketAddress(node.uri("").getHost(), node.uri("").getPort()));
            socket.getOutputStream().write(("POST /api/drive/batch/retrieve HTTP/1.1\r\nHost: localhost\r\n"
                    + "Authorization: Bearer " + token + "\r\nContent-Type: application/bson\r\nContent-Length: "
                    + count * item.length + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
            for (int i = 0; i < count; i++) {
                socket.getOutputStream().write(item);
            }
            assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).endsWith(" 200");

            reset("dee");
            stranger.bearer(token).get(FILES + "dee/").is(401);  // otherwise the node notices it within five seconds

            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            assertThat(answer.length()).isLessThan(LARGE);
            assertThat(answer).contains("your access has ended");
        }
    }

    @Test
    void the_running_exports_of_an_administrator_end() throws IOException {
        TestClient thief = invite(admin, "eve");
        admin.ok("PUT", "/api/admin/accounts/eve", "IsAdministrator", true);
        String token = "Authorization: Bearer " + credential(thief, "token") + "\r\n";
        node.directory().execute("""
                INSERT INTO directory.change (space, position, at, actor, client, action, path)
                SELECT -1, line, now(), 'eve', '::1', 'delete', string_agg(md5(line || ' ' || part), '')
                  FROM generate_series(1, 4096) AS line, generate_series(1, 128) AS part GROUP BY line""");
        List<Socket> exports = List.of(begin("/api/admin/changes.csv", token),
                begin("/api/admin/backup/snapshot", token));

        try (LogRecorder log = new LogRecorder()) {
            reset("eve");

            assertThat(exports).allSatisfy(export -> assertThat(finish(export)).isLessThan(LARGE / 2));
            assertThat(log.lines()).noneMatch(line -> line.contains("at " + AdministratorAnswer.class.getName()));
        }
    }

    /** For each way, a step that prepares a request; the request returns its status. */
    private static Map<String, Supplier<IntSupplier>> ways(TestS3 s3) {
        TestClient thief = s3.person();
        String hifadhi = postParts(stranger.with("SHARD-KEY", SHARD_KEY), "/api/v1/store", "filename=a",
                "mode=private", "secret".getBytes(UTF_8)).is(200).text();
        String app = expect(mallory, 201, "POST /oauth2/applications/", "name", "App", "client_type", "public",
                "redirect_uris", "https://app.example/").get("client_id");
        String verifier = "v".repeat(43);
        String challenge = Base64.getUrlEncoder().withoutPadding()
                .encodeToString(Hashing.sha256().hashString(verifier, UTF_8).asBytes());
        String policy = Base64.getEncoder().encodeToString("""
                {"expiration": "%s", "conditions": [{"bucket": "box"}, {"key": "b"}]}"""
                .formatted(Instant.now().plus(Duration.ofHours(1))).getBytes(UTF_8));
        return Map.of("presigned URL", way(() -> presign(s3, "GET", "/box/a"), url -> stranger.status("GET", url)),
                "POST form", way(() -> sign(s3, policy), signature -> postParts(stranger, "/s3/box", "key=b",
                        "AWSAccessKeyId=" + s3.key().accessKeyId(), "policy=" + policy, "signature=" + signature,
                        new byte[1]).status()),
                "multipart upload", way(() -> presign(s3, "PUT", "/box/c?partNumber=1&uploadId=" + s3.client()
                        .createMultipartUpload(request -> request.bucket("box").key("c")).uploadId()),
                        url -> stranger.write(url, "part")),
                "tus upload", way(() -> thief.with("Tus-Resumable", "1.0.0", "Upload-Length", "1")
                        .post("/api/drive/upload").header("Location"), url -> stranger.call("PATCH", url, new byte[1],
                        "Tus-Resumable", "1.0.0", "Upload-Offset", "0", "Content-Type",
                        "application/offset+octet-stream").status()),
                "Hifadhi grant", way(() -> share(thief, "hifadhi/" + hifadhi.replace('@', '/'), "Kind", "address",
                        "With", "127.0.0.1"), any -> stranger.status("GET", "/api/v1/download/" + hifadhi)),
                "zip selection", way(() -> createLink(thief, "ada/box/") + "/?" + thief.postJson(FILES
                        + "ada/box/?zip", "{\"Names\": [\"a\"]}").ok().text("Query").orElseThrow(),
                        url -> stranger.status("GET", url)),
                "OAuth code", way(() -> expect(thief, 200, "POST /oauth2/authorize/", "client_id", app,
                        "response_type", "code", "code_challenge", challenge, "code_challenge_method", "S256",
                        "allow", "true").get("location").split("code=")[1], code -> sendForm(stranger, "POST",
                        "/oauth2/token/", "grant_type", "authorization_code", "client_id", app, "code", code,
                        "code_verifier", verifier, "redirect_uri", "https://app.example/").status()),
                "join token", way(() -> thief.ok("POST", "/api/admin/join-tokens", "Role", "full").text("Token")
                        .flatMap(JoinToken::parse).orElseThrow(), ResetProtocolsTest::join),
                "admin link", way(() -> tokenOf(thief.ok("POST", "/api/admin/links", "Name", "a")),
                        token -> stranger.json("POST", "/api/admin/session", "Token", token).status()));
    }

    private static <T> Supplier<IntSupplier> way(Supplier<T> prepare, Function<T, Integer> use) {
        return () -> {
            T prepared = prepare.get();
            return () -> use.apply(prepared);
        };
    }

    private static int join(JoinToken token) {
        try {
            ECKey own = new ECKeyGenerator(Curve.P_256).generate();
            return stranger.json("POST", "/api/drive/join", JoinRequest.sign(NodeKey.ofEncoded(token.key().bytes()),
                    NodeKey.generate(new SecureRandom()), own)).status();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a URL with a signature of version 2. */
    private static String presign(TestS3 s3, String method, String resource) {
        long end = Instant.now().plus(Duration.ofHours(1)).getEpochSecond();
        return "/s3" + resource + (resource.contains("?") ? "&" : "?") + "AWSAccessKeyId=" + s3.key().accessKeyId()
                + "&Expires=" + end + "&Signature="
                + URLEncoder.encode(sign(s3, method + "\n\n\n" + end + "\n" + resource), UTF_8);
    }

    private static String sign(TestS3 s3, String text) {
        return Base64.getEncoder().encodeToString(
                Hashing.hmacSha1(s3.key().secretAccessKey().getBytes(UTF_8)).hashString(text, UTF_8).asBytes());
    }

    /** Begins a download, and reads only its status. */
    private static Socket begin(String path, String headers) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(1 << 17);
        socket.connect(new InetSocketAddress(node.uri("").getHost(), node.uri("").getPort()));
        socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: " + node.uri("").getAuthority() + "\r\n"
                + headers + "Connection: close\r\n\r\n").getBytes(UTF_8));
        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).as(path).endsWith(" 200");
        return socket;
    }

    /** Returns how many bytes arrive until the connection ends; 0 if the node resets it. */
    private static long finish(Socket socket) {
        try (socket) {
            return socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (IOException e) {
            return 0;
        }
    }

    private static void reset(String name) {
        stranger.ok("POST", "/api/drive/password-link", "Password", PASSWORD + "!",
                "Token", tokenOf(admin.ok("POST", "/api/admin/accounts/" + name + "/password-link")));
    }
}
