package apidrive.api.accounts;

import static apidrive.legacy.cloudstrype.CloudstrypeRequests.expect;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.postParts;
import static apidrive.legacy.cloudstrype.CloudstrypeRequests.sendForm;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.jwt;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestAccounts.reset;
import static apidrive.testing.TestAccounts.tokenOf;
import static apidrive.testing.TestAccounts.unlock;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URLEncoder;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.job.Background;
import apidrive.common.wire.Chunk;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import apidrive.directory.base.identity.Audit;
import apidrive.directory.files.space.Spaces;
import apidrive.directory.people.account.AccountUpdate;
import apidrive.directory.people.account.Accounts;
import apidrive.testing.TestClient;
import apidrive.testing.Thorough;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Bytes;
import com.google.common.util.concurrent.Uninterruptibles;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A lock ends all that an account has begun or signed, in every protocol. */
class EndedAccessTest {
    private static final String SHARD_KEY = "the key of the shard";
    private static final String OBJECTS = "/api/drive/object";
    private static final String BSON = "Content-Type: application/bson\r\n";
    private static final String TUS_PART =
            "Tus-Resumable: 1.0.0\r\nUpload-Offset: 0\r\nContent-Type: application/offset+octet-stream\r\n";
    private static final byte[] DAV_LOCK = ("<lockinfo xmlns='DAV:'><lockscope><exclusive/></lockscope>"
            + "<locktype><write/></locktype></lockinfo>").getBytes(UTF_8);
    private static final int LARGE = 16 << 20;  // more than the buffers of a connection hold

    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient colleague;

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("hifadhi-shard-key", SHARD_KEY, "open-network", "false"));
        admin = administrator(node);
        stranger = TestClient.of(node);
        colleague = invite(admin, "colleague");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void forgetFailures() {
        node.directory().execute("DELETE FROM directory.sign_in_failure");
    }

    /** Each way is prepared twice, because some work only once: one shows that it works without the lock. */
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

            lock(admin, "ada");

            later.forEach((name, attempt) -> assertThat(attempt.getAsInt()).as(name).isIn(400, 401, 403, 404));
        }
    }

    @Test
    void unlocking_brings_back_no_password_session_or_credential() {
        try (TestS3 s3 = TestS3.on(node, "cy")) {
            Map<String, TestClient> clients = Map.of("/api/drive/account", s3.person(),
                    "/api/auth/me", stranger.bearer(jwt(s3.person())),
                    FILES + "cy/a", stranger.bearer(credential(s3.person(), "token")),
                    "/dav/cy/a", stranger.basic(appPassword(s3.person())),
                    "/remote.php/webdav/a", stranger.basic(appPassword(s3.person())));
            s3.person().put(FILES + "cy/a", "secret").is(201);
            clients.forEach((path, client) -> client.get(path).is(200));

            lock(admin, "cy");
            unlock(admin, "cy");

            stranger.json("POST", "/api/drive/session", "Name", "cy", "Password", PASSWORD).is(401);
            clients.forEach((path, client) -> client.get(path).is(401));
            assertThatThrownBy(s3.client()::listBuckets).hasMessageContaining("Status Code: 403");
        }
    }

    /** All transfers run at once, because the node checks them only every few seconds. */
    @Test
    void running_transfers_end_with_their_access_and_the_others_go_on() throws IOException {
        try (TestS3 s3 = TestS3.on(node, "bea")) {
            TestClient bea = s3.person();
            admin.ok("PUT", "/api/admin/accounts/bea", "IsAdministrator", true);
            bea.put(FILES + "bea/box/a", new byte[LARGE]).is(201);
            share(bea, "bea/box/", "With", "colleague");
            String honest = bearer(credential(colleague, "token"));
            String revoked = credential(colleague, "token");
            String disabled = bearer(credential(invite(admin, "dee"), "token"));
            String session = bearer(jwt(invite(admin, "eve")));
            Map<String, Socket> downloads = beginDownloads(s3);
            downloads.put("revoked token", begin(FILES + "bea/box/a", bearer(revoked)));
            TestClient member = invite(admin, "fay");
            createGroup(admin, "readers", "fay:viewer");
            share(bea, "bea/box/", "With", "readers");
            downloads.put("removed member", begin(FILES + "bea/box/a", bearer(credential(member, "token"))));
            Socket honestDownload = begin(FILES + "bea/box/a", honest);
            Map<String, Socket> uploads = beginUploads(s3);
            uploads.put("disabled account", beginUpload(FILES + "dee/a", disabled));
            uploads.put("session", beginUpload(FILES + "eve/a", session));
            uploads.put("stranger's object", beginUpload("POST", OBJECTS, ""));
            uploads.put("stranger's file", beginUpload(FILES + "public/stranger", ""));
            Socket resumable = beginUpload("PATCH", createResumable(bea), TUS_PART);
            Socket honestUpload = beginUpload(FILES + "public/signed-in", honest);

            lock(admin, "bea");
            stranger.bearer(revoked).ok("DELETE", "/api/drive/session");
            admin.ok("PUT", "/api/admin/accounts/dee", "IsDisabled", true);
            reset(admin, "eve");
            admin.ok("DELETE", "/api/admin/accounts/readers/members/fay");
            assertThat(statusAfter(resumable, 0)).endsWith(" 423");  // before the policy would end it too
            admin.ok("PUT", "/api/admin/policy", "PublicAccess", "read");

            assertThat(uploads).allSatisfy((name, upload) ->
                    assertThat(statusAfter(upload, 0)).as(name).containsPattern(" 40[134]"));
            assertThat(downloads).allSatisfy(EndedAccessTest::awaitEnd);
            assertThat(statusAfter(honestUpload, LARGE)).endsWith(" 201");
            try (honestDownload) {
                assertThat(honestDownload.getInputStream().readAllBytes().length).isGreaterThan(LARGE);
            }
        } finally {
            admin.ok("PUT", "/api/admin/policy", "PublicAccess", "write");
        }
    }

    @Test
    void a_sign_in_waits_while_its_account_is_being_disabled_and_then_fails() throws SQLException {
        invite(admin, "disabled-meanwhile");
        try (Connection change = node.directory().superuser().getConnection()) {
            change.setAutoCommit(false);
            Accounts.update(change, "disabled-meanwhile", AccountUpdate.ofDisabled(true),
                    new Audit.Actor("operator", null));
            CompletableFuture<Integer> signIn = Background.supply(() -> stranger
                    .json("POST", "/api/drive/jwt", "Name", "disabled-meanwhile", "Password", PASSWORD).status());
            await().until(() -> signIn.isDone() || node.directory().number("""
                    SELECT count(*) FROM pg_stat_activity
                     WHERE datname = current_database() AND wait_event_type = 'Lock' AND query ~ 'password'""") > 0);

            change.commit();

            assertThat(signIn.join()).isEqualTo(401);
        }
    }

    @Thorough
    @Test
    void a_flood_of_the_thiefs_requests_does_not_keep_a_lock_waiting() {
        TestClient thief = invite(admin, "flooded");
        thief.write(FILES + "flooded/d/file", "secret");
        CountDownLatch started = new CountDownLatch(50);
        AtomicBoolean hasEnded = new AtomicBoolean();

        concurrently(15, number -> {
            if (number == 0) {
                try {
                    Uninterruptibles.awaitUninterruptibly(started);
                    return admin.post("/api/admin/accounts/flooded/lock").is(204).status();
                } finally {
                    hasEnded.set(true);
                }
            }
            for (int round = 0; round < 10_000 && !hasEnded.get(); round++) {
                started.countDown();
                thief.json("POST", "/api/drive/shares", "Space", "flooded", "Path", "d/", "Rights", List.of("read"),
                        "With", "colleague");
            }
            return 0;
        });

        assertThat(thief.status("GET", FILES + "flooded/d/file")).isEqualTo(401);
    }

    @Test
    void the_url_of_a_finished_upload_ends() {
        TestClient owner = invite(admin, "tus-finished").with("Tus-Resumable", "1.0.0");
        String upload = owner.with("Upload-Length", "1").post("/api/drive/upload").header("Location");
        owner.call("PATCH", upload, new byte[1], "Upload-Offset", "0", "Content-Type",
                "application/offset+octet-stream").is(204);
        TestClient thief = colleague.with("Tus-Resumable", "1.0.0");
        thief.head(upload).is(200);

        lock(admin, "tus-finished");

        thief.head(upload).is(404);
    }

    @Test
    void a_resumable_upload_by_a_token_of_the_drive_needs_a_working_one() {
        String token = appoint(admin, "tus-token").ok("POST", "/api/admin/tokens", "Name", "a", "Kind", "writer")
                .text("Token").orElseThrow();
        TestClient program = stranger.bearer(token);
        String upload = program.with("Tus-Resumable", "1.0.0", "Upload-Length", "9").post("/api/drive/upload")
                .header("Location");
        Function<TestClient, Integer> append = client -> client.call("PATCH", upload, new byte[0], "Tus-Resumable",
                "1.0.0", "Upload-Offset", "0", "Content-Type", "application/offset+octet-stream").status();
        assertThat(append.apply(program)).isEqualTo(204);

        removeInReview(admin, "account=tus-token&kind=credential");

        assertThat(Stream.of(stranger, colleague).map(append)).containsOnly(403);
        await().until(() -> append.apply(program) != 204);
    }

    @Test
    void deleting_a_credential_waits_for_no_change_of_the_space() throws SQLException {
        TestClient owner = invite(admin, "revoker");
        String path = "/api/drive/account/credentials";
        String id = owner.ok("POST", path, "Kind", "app-password", "Name", "stolen").text("Id").orElseThrow();

        try (Connection slow = node.directory().owner().getConnection()) {
            slow.setAutoCommit(false);
            Spaces.stopChanges(slow, "revoker");

            owner.delete(path + "/" + id).is(204);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"lock", "unshare", "leave", "disable", "revoke"})
    void a_webdav_lock_ends_when_its_creator_loses_the_right_to_change(String way) {
        String name = "locked-" + way;
        TestClient owner = invite(admin, name);
        String guest = name + "-guest";
        TestClient program = stranger.basic(appPassword(invite(admin, guest)));
        String team = name + "-team";
        createGroup(admin, team, guest + ":manager");
        List<String> rights = List.of("read", "change");
        owner.write(FILES + name + "/other", "old");
        Document share = share(owner, name + "/", "With", team, "Rights", rights);
        program.call("LOCK", "/dav/" + name + "/", DAV_LOCK).is(200);
        assertThat(owner.write(FILES + name + "/new", "new")).isEqualTo(423);

        switch (way) {
            case "lock" -> lock(admin, guest);
            case "unshare" -> owner.ok("DELETE", "/api/drive/shares/" + share.text("Id").orElseThrow());
            case "leave" -> admin.ok("DELETE", "/api/admin/accounts/" + team + "/members/" + guest);
            case "disable" -> admin.ok("PUT", "/api/admin/accounts/" + guest, "IsDisabled", true);
            default -> program.ok("DELETE", "/api/drive/session");
        }
        share(owner, name + "/other", "With", guest, "Rights", rights);  // a right to another path does not count

        assertThat(owner.write(FILES + name + "/new", "new")).isEqualTo(201);
    }

    private static Map<String, Socket> beginDownloads(TestS3 s3) throws IOException {
        String token = bearer(credential(s3.person(), "token"));
        String object = admin.call("POST", OBJECTS, new byte[LARGE]).header("Location");
        byte[] chunk = new byte[1 << 16];
        admin.postBson("/api/drive/batch/store", new Document().with("Data", chunk)).is(200);
        byte[] item = Format.BSON.write(new Document().with("Id", Chunk.of(chunk).id().toString()));
        byte[] batch = Bytes.concat(Collections.nCopies(LARGE / chunk.length, item).toArray(byte[][]::new));
        node.directory().execute("""
                INSERT INTO directory.change (space, position, at, actor, client, action, path)
                SELECT -1, line, now(), 'bea', '::1', 'delete', string_agg(md5(line || ' ' || part), '')
                  FROM generate_series(1, 4096) AS line, generate_series(1, 128) AS part GROUP BY line""");
        admin.ok("PUT", "/api/admin/policy", "PublicAccess", "none");  // or objects would need no credential
        Map<String, Socket> downloads = new HashMap<>(Map.of(
                "native", begin(FILES + "bea/box/a", token),
                "zip", begin(FILES + "bea/box/?zip", token),
                "WebDAV", begin("/dav/bea/box/a", token),
                "S3", begin(presign(s3, "GET", "/box/a"), ""),
                "link", begin(createLink(s3.person(), "bea/box/a"), ""),
                "object", begin(object, token),
                "batch", begin("POST /api/drive/batch/retrieve", token + BSON, batch),
                "log", begin("/api/admin/changes.csv", token),
                "snapshot", begin("/api/admin/backup/snapshot", token)));
        admin.ok("PUT", "/api/admin/policy", "PublicAccess", "write");
        return downloads;
    }

    private static Map<String, Socket> beginUploads(TestS3 s3) throws IOException {
        String token = bearer(credential(s3.person(), "token"));
        String ofDrive = s3.person().ok("POST", "/api/admin/tokens", "Name", "a").text("Token").orElseThrow();
        String multipart = s3.client().createMultipartUpload(request -> request.bucket("box").key("f")).uploadId();
        return new HashMap<>(Map.of(
                "native", beginUpload(FILES + "bea/box/b", token),
                "WebDAV", beginUpload("/dav/bea/box/c", token),
                "link", beginUpload(createLink(s3.person(), "bea/box/", "Rights", List.of("add")) + "/d", ""),
                "S3", beginUpload(presign(s3, "PUT", "/box/e"), ""),
                "S3 part", beginUpload(presign(s3, "PUT", "/box/f?partNumber=1&uploadId=" + multipart), ""),
                "object", beginUpload("POST", OBJECTS, token),
                "batch", beginUpload("POST", "/api/drive/batch/store", token + BSON),
                "SOS", beginUpload("POST", "/upload", bearer(ofDrive)),
                "tus", beginUpload("PATCH", createResumable(stranger.bearer(ofDrive)), bearer(ofDrive) + TUS_PART)));
    }

    private static String createResumable(TestClient client) {
        return client.with("Tus-Resumable", "1.0.0", "Upload-Length", "" + LARGE).post("/api/drive/upload")
                .header("Location");
    }

    private static String bearer(String token) {
        return "Authorization: Bearer " + token + "\r\n";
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

    private static String statusAfter(Socket upload, int sentBytes) {
        try (upload) {
            upload.getOutputStream().write(new byte[sentBytes]);
            return new String(upload.getInputStream().readNBytes("HTTP/1.1 200".length()), UTF_8);
        } catch (IOException e) {
            return e.toString();
        }
    }

    /** For each way, a step that prepares a request; the request returns its status. */
    private static Map<String, Supplier<IntSupplier>> ways(TestS3 s3) {
        TestClient thief = s3.person();
        String hifadhi = postParts(stranger.with("SHARD-KEY", SHARD_KEY), "/api/v1/store", "filename=a",
                "mode=private", "secret".getBytes(UTF_8)).is(200).text();
        String app = expect(colleague, 201, "POST /oauth2/applications/", "name", "App", "client_type", "public",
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
                        "With", "127.0.0.1"), _ -> stranger.status("GET", "/api/v1/download/" + hifadhi)),
                "zip selection", way(() -> createLink(thief, "ada/box/") + "/?" + thief.postJson(FILES
                        + "ada/box/?zip", "{\"Names\": [\"a\"]}").ok().text("Query").orElseThrow(),
                        url -> stranger.status("GET", url)),
                "OAuth code", way(() -> expect(thief, 200, "POST /oauth2/authorize/", "client_id", app,
                        "response_type", "code", "code_challenge", challenge, "code_challenge_method", "S256",
                        "allow", "true").get("location").split("code=")[1], code -> sendForm(stranger, "POST",
                        "/oauth2/token/", "grant_type", "authorization_code", "client_id", app, "code", code,
                        "code_verifier", verifier, "redirect_uri", "https://app.example/").status()),
                "admin link", way(() -> tokenOf(thief.ok("POST", "/api/admin/links", "Name", "a")),
                        token -> stranger.json("POST", "/api/admin/session", "Token", token).status()));
    }

    private static <T> Supplier<IntSupplier> way(Supplier<T> prepare, Function<T, Integer> use) {
        return () -> {
            T prepared = prepare.get();
            return () -> use.apply(prepared);
        };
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

    private static Socket begin(String path, String headers) throws IOException {
        return begin("GET " + path, headers, new byte[0]);
    }

    /** Begins a download, and reads only its status. */
    private static Socket begin(String request, String headers, byte[] body) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(1 << 17);
        socket.connect(new InetSocketAddress(node.uri("").getHost(), node.uri("").getPort()));
        socket.getOutputStream().write((request + " HTTP/1.1\r\nHost: " + node.uri("").getAuthority() + "\r\n"
                + headers + "Content-Length: " + body.length + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        socket.getOutputStream().write(body);
        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8)).as(request).endsWith(" 200");
        return socket;
    }

    /** Waits until the node has closed the connection. It probes by writing: reading would let the download finish. */
    private static void awaitEnd(String name, Socket download) {
        try (download) {
            await(name).until(() -> catchThrowable(() -> download.getOutputStream().write('\n')) != null);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
