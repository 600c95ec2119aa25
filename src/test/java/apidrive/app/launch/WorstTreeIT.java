package apidrive.app.launch;

import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.common.sql.Database;
import apidrive.common.sql.PageLimit;
import apidrive.common.wire.Document;
import apidrive.directory.people.credential.Credential;
import apidrive.directory.people.credential.Credentials;
import apidrive.legacy.cloudstrype.CloudstrypeRequests;
import apidrive.legacy.sos.Raw;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import apidrive.testing.TestFiles;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.EncodingType;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;

/**
 * Runs every route that lists on the worst legal tree, with a small heap. {@code worst-tree.sql} builds the tree; each
 * list has {@link #ITEMS} items, whose texts contain "item" and a number.
 */
class WorstTreeIT {
    private static final String HEAP = "128m";
    private static final int ITEMS = 600;
    private static final int ANSWERED_FIRST = 4;
    /** The last item of a page may exceed the limit. */
    private static final int MAX_PAGE_BYTES = PageLimit.ANSWER_BYTES + (64 << 10);
    private static final Pattern ITEM = Pattern.compile("item\\d{4}");
    private static final String ADAS_FOLDER = "bkt/" + ("%01".repeat(1_023) + "/").repeat(3);
    private static final String PUBLIC_FOLDER = "public/bkt/" + ("%26".repeat(1_023) + "/").repeat(3);
    private static final String MANY_VERSIONS = "ada/versions" + "%22".repeat(1_000);
    private static final String JERSEY_CACHE_KEY = "MessageBodyFactory$ModelLookupKey";
    private static final String FEED = "/api/drive/changes/ada";
    private static final String RECENT = "/api/drive/recent";
    private static final String SIGN_OUT = "/accounts/logout";  // would end the session that all tests share
    private static final String KEY = "the key of the shard";

    private static TestDatabase database;
    private static WarProcess node;
    private static URI url;
    private static TestClient stranger;
    private static TestClient admin;
    private static TestClient ada;
    private static TestClient bob;
    private static String adasPassword;
    private static String cursorBeforeTree;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        database = TestDatabase.withPartitions();
        node = WarProcess.startWithHeap(HEAP, folder.resolve("log"), "--port", "0", "--data", folder.toString(),
                "--jdbc-url", database.jdbcUrl(), "--jdbc-user", TestDatabase.RUNNER, "--jdbc-owner",
                TestDatabase.OWNER, "--cache-bytes", "0", "--hifadhi-instance-name", "K", "--hifadhi-shard-key", KEY);
        url = node.awaitUrl();
        stranger = TestClient.of(url);
        admin = stranger.bearer(new Database(database.runner()).inTransaction(connection ->
                Credentials.create(connection, Credential.Draft.nodeToken("test", true)).text()));
        ada = invite(admin, "ada");
        bob = invite(admin, "bob");
        adasPassword = TestAccounts.appPassword(ada);
        ada.put(FILES + "ada/seed", "x").is(201);
        ada.put(FILES + "public/seed", "x").is(201);
        stranger.post("/blob/seed", "x").is(200);
        CloudstrypeRequests.postParts(stranger.with("SHARD-KEY", KEY), "/api/v1/store", "filename=seed", new byte[1])
                .is(200);
        cursorBeforeTree = ada.get(FEED).one("Cursor");
        try (InputStream sql = WorstTreeIT.class.getResourceAsStream("worst-tree.sql")) {
            database.execute(new String(sql.readAllBytes(), UTF_8).replace(":items", Integer.toString(ITEMS)));
        }
    }

    @AfterEach
    void requireNodeAlive() throws IOException {
        assertThat(node.output()).doesNotContain("OutOfMemoryError");
        stranger.get("/health/live").is(200);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        node.close();
        database.close();
    }

    @Test
    void pages_are_small_and_together_have_every_item() {
        requirePages(ada, FILES + "ada/bkt/?recursive&limit=10000");
        requirePages(ada, FILES + "ada/comb/?recursive&limit=10000");
        requirePages(stranger, FILES + PUBLIC_FOLDER + "?limit=10000");
        requirePages(stranger, TestFiles.createLink(ada, "ada/") + "/?limit=10000&prefix=" + ADAS_FOLDER);
        requirePages(ada, FILES + "ada/?trash&limit=10000");
        requirePages(ada, FILES + MANY_VERSIONS + "?versions");
        requirePages(ada, "/api/drive/shares?");
        requirePages(bob, "/api/drive/shares/received?");
        requirePages(admin, "/api/admin/shares?");
        requirePages(admin, "/api/admin/files/ada?limit=1000&path=" + ADAS_FOLDER);
        requirePages(ada, FILES + "ada/?activity&limit=10000");
        requirePages(admin, "/api/admin/changes?limit=1000");
    }

    @Test
    void answers_of_the_feed_are_small_and_together_have_every_item() {
        Set<String> items = new HashSet<>();
        String cursor = cursorBeforeTree;
        Reply batch;
        do {
            batch = ada.get(FEED + "?limit=10000&cursor=" + cursor).is(200);
            assertThat(batch.bytes().length).isLessThan(MAX_PAGE_BYTES);
            items.addAll(items(batch));
            cursor = batch.one("Cursor");
        } while (batch.one("HasMore").equals("true"));

        assertThat(items.size()).isEqualTo(ITEMS);
    }

    @Thorough
    @Test
    void the_feed_and_recent_files_of_a_recipient_of_many_shares_do_not_fill_the_heap() {
        assertThat(bob.get(RECENT).bytes().length).isBetween(PageLimit.ANSWER_BYTES / 4, MAX_PAGE_BYTES);
        assertThat(concurrently(24, number -> bob.status("GET", number < 4 ? RECENT : FEED))).isSubsetOf(200, 503);
    }

    @Test
    void a_search_says_that_it_has_left_out_matches() {
        for (TestClient client : List.of(stranger, ada, bob)) {
            Reply found = client.get("/api/drive/search?q=item&limit=1000");

            assertThat(found.bytes().length).isBetween(PageLimit.ANSWER_BYTES / 4, MAX_PAGE_BYTES);
            assertThat(found.text()).contains("\"Next\":\"");
        }
    }

    @Thorough
    @Test
    void lists_without_pages_have_every_item() {
        String me = "/api/v1/me/";
        Stream.of(me + "dirs/by-uid:" + uid(ADAS_FOLDER) + ":?format=json", me + "files/by-tag:item0001:?format=json",
                me + "tags/?format=json", me + "trash/?format=html", me + "shares/?format=json",
                "/api/filesystem/info?path=comb&depth=999", "/api/filesystem/info?path=" + MANY_VERSIONS.substring(4),
                "/api/drive/account/uploads").forEach(path -> requireAll(ada.get(path)));
        requireAll(bob.get(me + "shares/received/?format=json"));
        requireAll(admin.get("/api/admin/accounts"));
        requireAll(admin.get("/api/auth/user/"));
        requireAll(admin.get("/api/admin/changes.csv"));
        requireAll(stranger.get("/blobs"));
        requireAll(stranger.get("/api/v1/information", "SHARD-KEY", KEY));
        requireAll(stranger.call("PROPFIND", "/dav/" + PUBLIC_FOLDER, null, "Depth", "1"));
        requireAll(ada.get(FILES + "ada/comb/?zip"));
    }

    @Test
    void listings_of_sync_apps_have_every_item() {
        TestClient recipient = stranger.basic(TestAccounts.appPassword(bob));

        requireAll(stranger.basic(adasPassword).call("PROPFIND", "/remote.php/webdav/" + ADAS_FOLDER, null));
        requireAll(stranger.basic(adasPassword).call("PROPFIND", "/remote.php/dav/trashbin/ada/trash", """
                <propfind xmlns="DAV:"><prop><trashbin-filename xmlns="http://nextcloud.org/ns"/></prop></propfind>"""
                .getBytes(UTF_8)));
        requireAll(recipient.call("PROPFIND", "/remote.php/webdav/", null));
        assertThat(concurrently(12, _ -> recipient.status("GET",
                "/ocs/v2.php/search/providers/files/search?term=z"))).isSubsetOf(200, 429);
    }

    @Test
    void pages_of_s3_are_small_and_together_have_every_item() {
        try (S3Client s3 = S3Client.builder().endpointOverride(url.resolve("/s3")).region(Region.US_EAST_1)
                .forcePathStyle(true).credentialsProvider(accessKey()).build()) {
            requireKeys(ITEMS, s3.listObjectsV2Paginator(list -> list.bucket("bkt").encodingType(EncodingType.URL))
                    .stream().map(page -> page.contents().stream().map(S3Object::key)));
            requireKeys(2 * ITEMS, s3.listObjectVersionsPaginator(list -> list.bucket("bkt")
                    .encodingType(EncodingType.URL)).stream().map(page -> Stream.concat(page.versions().stream()
                            .map(ObjectVersion::key), page.deleteMarkers().stream().map(DeleteMarkerEntry::key))));
            requireKeys(ITEMS, s3.listMultipartUploadsPaginator(list -> list.bucket("bkt")
                    .encodingType(EncodingType.URL)).stream().map(page -> page.uploads().stream()
                            .map(MultipartUpload::key)));
            requireKeys(ITEMS, s3.listBucketsPaginator(list -> list.prefix("item").maxBuckets(250)).stream()
                    .map(page -> page.buckets().stream().map(Bucket::name)));
            assertThat(s3.listBuckets().buckets()).hasSizeGreaterThan(ITEMS);
        }
    }

    /** Also tries the routes that are added later. Name a route here only if another test shows that it streams. */
    @Test
    void no_other_route_of_the_api_has_a_large_answer() {
        Set<String> streamed = Set.of("/api/admin/events", "/api/admin/backup/snapshot", "/api/drive/account/uploads",
                "/api/admin/changes.csv");
        OpenApi.routes().stream().filter(route -> route.startsWith("GET ")).map(route -> route.substring(4))
                .filter(path -> !streamed.contains(path) && !path.startsWith(SIGN_OUT)).forEach(path -> {
                    Reply reply = (path.startsWith("/api/admin") ? admin : ada).get(path.replace("{path}", "")
                            .replaceAll("\\{(space|name)}", "ada").replaceAll("\\{\\w+}", UUID.randomUUID().toString())
                            + "?limit=1000");

                    assertThat(reply.status()).as(path).isLessThan(500);
                    assertThat(reply.bytes().length).as(path).isLessThan(MAX_PAGE_BYTES);
                });
    }

    @Thorough
    @Test
    void many_clients_that_never_read_do_not_fill_the_heap() throws IOException {
        List<String> requests = Stream.of("GET /api/drive/shares", "GET " + FILES + "ada/bkt/?recursive",
                        "GET /api/v1/me/shares/", "PROPFIND /dav/" + PUBLIC_FOLDER)
                .map(line -> "%s HTTP/1.1\r\nHost: %s\r\nDepth: 1\r\nAuthorization: Bearer %s\r\n\r\n"
                        .formatted(line, url.getAuthority(), adasPassword)).toList();

        assertThat(sendWithoutReading(Collections.nCopies(12, requests).stream().flatMap(List::stream).toList()))
                .contains("HTTP/1.1 200", "HTTP/1.1 207");
    }

    @Thorough
    @Test
    void hundreds_of_lists_that_wait_for_their_client_do_not_fill_the_heap() throws IOException {
        // Each file's part of the answer repeats these names.
        String body = IntStream.range(0, 60).mapToObj(number -> "<p" + number + " xmlns='" + "u".repeat(900) + "'/>")
                .collect(joining("", "<propfind xmlns='DAV:'><prop>", "</prop></propfind>"));
        String request = ("PROPFIND /dav/%s HTTP/1.1\r\nHost: %s\r\nDepth: 1\r\nAuthorization: Bearer %s\r\n"
                + "Content-Length: %d\r\n\r\n%s")
                .formatted(PUBLIC_FOLDER, url.getAuthority(), adasPassword, body.length(), body);

        assertThat(sendWithoutReading(Collections.nCopies(200, request))).contains("HTTP/1.1 207");
    }

    @Thorough
    @Test
    void many_large_documents_of_s3_do_not_fill_the_heap() {
        byte[] parts = ("<a><Part>" + IntStream.range(0, 300_000).mapToObj(n -> "<a" + n + "/>").collect(joining()))
                .getBytes(UTF_8);
        try (S3Presigner signer = S3Presigner.builder().endpointOverride(url.resolve("/s3")).region(Region.US_EAST_1)
                .credentialsProvider(accessKey()).build()) {
            String complete = signer.presignCompleteMultipartUpload(sign -> sign.signatureDuration(Duration.ofHours(1))
                    .completeMultipartUploadRequest(upload -> upload.bucket("bkt").key("a").uploadId("a"))).url()
                    .toString();

            assertThat(concurrently(24, _ -> stranger.post(complete, parts).status())).isSubsetOf(400, 503);
        }
    }

    @Thorough
    @Test
    void long_names_in_json_do_not_stay_in_the_heap() {
        for (int i = 0; i < 100; i++) {
            stranger.postJson("/api/drive/retrieve", IntStream.range(10 * i, 10 * i + 10)
                    .mapToObj(n -> "\"" + n + "a".repeat(49_000) + "\":0").collect(joining(",", "{", "}"))).is(400);
        }
    }

    @Thorough
    @Test
    void headers_that_never_end_do_not_fill_the_heap() throws IOException {
        String start = "GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";
        assertThat(Raw.exchange(url.getPort(), start + "a:b\r\n".repeat(1_090) + "\r\n")).startsWith("HTTP/1.1 200");
        assertThat(Raw.exchange(url.getPort(), start + "a:b\r\n".repeat(1_101) + "\r\n")).startsWith("HTTP/1.1 431");

        sendAndPause(500, (start + ("a:" + "b".repeat(24) + "\r\n").repeat(1_090)).getBytes(UTF_8));
    }

    @Test
    void cookies_count_like_header_fields() throws IOException {
        String start = "GET /health/live HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nCookie: ";
        assertThat(Raw.exchange(url.getPort(), start + "a=b;".repeat(1_000) + "\r\n\r\n")).startsWith("HTTP/1.1 200");
        assertThat(Raw.exchange(url.getPort(), start + "a=b;".repeat(1_101) + "\r\n\r\n")).startsWith("HTTP/1.1 431");

        sendAndPause(800, ("GET /health/live HTTP/1.1\r\nHost: localhost\r\nCookie: " + "a=b;".repeat(1_000)
                + "\r\n\r\n").getBytes(UTF_8));
    }

    @Test
    void a_cookie_with_thousands_of_invalid_characters_does_not_fill_the_heap() throws IOException {
        assertThat(Raw.exchange(url.getPort(), "GET /api/drive/account HTTP/1.1\r\nHost: localhost\r\n"
                + "Connection: close\r\nCookie: a=\"" + ",".repeat(32_000) + "\r\n\r\n")).startsWith("HTTP/1.1 401");
    }

    @Test
    void a_field_that_is_slow_to_split_must_be_short_except_in_a_body() throws IOException {
        String line = "transfer-encoding: a=" + "a;".repeat(1_000) + "\r\n";
        String start = "POST /api/drive/join HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n";

        assertThat(Raw.exchange(url.getPort(), start + line + "\r\n")).startsWith("HTTP/1.1 431");
        assertThat(Raw.exchange(url.getPort(), start + "Content-Length: " + line.length() + "\r\n\r\n" + line))
                .startsWith("HTTP/1.1 415");
    }

    @Test
    void a_host_is_parsed_only_a_few_times_and_names_no_network_interface() throws IOException {
        String start = "GET /health/live HTTP/1.1\r\nConnection: close\r\nHost: ";

        assertThat(Raw.exchange(url.getPort(), start + "localhost\r\n" + "Via: a\r\n".repeat(100) + "\r\n"))
                .startsWith("HTTP/1.1 431");
        assertThat(Raw.exchange(url.getPort(), start + "[::1%lo]:80\r\n\r\n")).contains("IPv6 zone");
        assertThat(Raw.exchange(url.getPort(), "GET http://[::1%lo]:80/ HTTP/1.0\r\n\r\n")).contains("IPv6 zone");
    }

    @Test
    void the_error_page_of_jetty_ignores_what_the_client_accepts() throws IOException {
        assertThat(Raw.exchange(url.getPort(), "GET /WEB-INF/x HTTP/1.1\r\nHost: localhost\r\n"
                + "Accept: application/json\r\nAccept-Charset: " + "a,".repeat(15_000) + "\r\n\r\n"))
                .startsWith("HTTP/1.1 404").contains("text/html");
    }

    @Thorough
    @Test
    void the_media_types_of_clients_do_not_stay_in_the_heap() throws Exception {
        long before = node.instances(JERSEY_CACHE_KEY);
        for (int i = 0; i < 30; i++) {
            String type = "application/type" + i;
            stranger.post("/api/drive/join", "", "Content-Type", type).is(400);
            String object = ada.post("/api/drive/object", type, "Content-Type", type).is(201).header("Location");
            assertThat(stranger.get(object).is(200).header("Content-Type")).isEqualTo(type);
        }

        assertThat(node.instances(JERSEY_CACHE_KEY)).isPositive().isLessThan(before + 15);
    }

    @Thorough
    @Test
    void batches_that_never_end_do_not_fill_the_heap() throws IOException {
        sendAndPause(120, ("POST /api/drive/batch/store HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2000000\r\n"
                + "Content-Type: application/bson\r\n\r\n" + "\5\0\0\0\0".repeat(4_000) + "\0\0\4\0")
                .getBytes(UTF_8));
    }

    @Test
    void invalid_host_headers_do_not_fill_the_log() throws IOException {
        for (String host : List.of("[marked", "a:marked", "a\r\nHost: marked")) {
            assertThat(Raw.exchange(url.getPort(), "GET / HTTP/1.1\r\nHost: " + host + "\r\n\r\n"))
                    .startsWith("HTTP/1.1 400");
        }

        assertThat(node.output()).doesNotContain("marked]", "`marked`");
    }

    @Thorough
    @Test
    void many_large_selections_for_a_zip_file_do_not_fill_the_heap() {
        String names = IntStream.range(0, 110_000).mapToObj(n -> "\"" + n + "\"")
                .collect(joining(",", "{\"Names\":[", "]}"));
        String query = stranger.postJson(FILES + PUBLIC_FOLDER + "?zip", names).one("Query");

        assertThat(concurrently(15, number -> number % 3 == 0
                ? stranger.postJson(FILES + PUBLIC_FOLDER + "?zip", names).status()
                : stranger.status("GET", FILES + PUBLIC_FOLDER + "?" + query))).isSubsetOf(200, 404, 413, 503);
    }

    @Thorough
    @Test
    void paths_of_a_million_slashes_do_not_fill_the_heap() {
        assertThat(concurrently(12, number -> stranger.postJson(FILES + PUBLIC_FOLDER + "?zip",
                "{\"Names\":[\"" + "/".repeat(number < 4 ? 1_000_000 : 250_000) + "\"]}").status())).containsOnly(400);
    }

    @Test
    void no_protocol_makes_the_longest_path_longer() {
        TestClient dav = stranger.basic(adasPassword).under("/dav/");
        String link = TestFiles.createLink(ada, "ada/bkt/", "Rights", List.of("add"));
        String cloudstrype = "/api/v1/me/dirs/by-uid:" + uid("bkt/") + ":/";

        assertThat(Stream.of(ada.post(FILES + "ada/bkt/?move=bkt2/"), ada.post(FILES + "ada/bkt/?copy=bkt2/"),
                ada.post(FILES + "ada/bkt/?move=bkt2/&space=public"),
                ada.put(FILES + PUBLIC_FOLDER + "a".repeat(1_021), "x"),
                stranger.put(link + "/" + ("a".repeat(1_023) + "/").repeat(3) + "a".repeat(1_021), "x"),
                dav.call("MOVE", "ada/bkt/", null, "Destination", "/dav/ada/bkt2/"),
                dav.call("COPY", "ada/bkt/", null, "Destination", "/dav/public/bkt2/"),
                CloudstrypeRequests.post(ada, cloudstrype + "move/", "{'path': '/bkt2'}"),
                CloudstrypeRequests.post(ada, "/api/filesystem/info/" + uid("bkt/"), "{'name': 'bkt2'}")))
                .allSatisfy(reply -> assertThat(reply.is(400).text()).contains("4096 bytes"));
        assertThat(database.number("SELECT count(*) FROM directory.entry WHERE key = 'bkt2/'")).isZero();
    }

    /** Sends the start of a request on many connections from another address, while this one is still served. */
    private static void sendAndPause(int connections, byte[] start) throws IOException {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                Socket socket = new Socket(url.getHost(), url.getPort(), InetAddress.getByName("127.0.0.2"), 0);
                sockets.add(socket);
                try {
                    socket.getOutputStream().write(start);
                } catch (SocketException _) {
                    socket.close();  // the node has closed it already
                }
            }
            ada.get(FILES + "ada/seed").is(200);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    private static void requirePages(TestClient client, String path) {
        Set<String> items = new HashSet<>();
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            Reply page = client.get(path + after.get()).is(200);
            assertThat(page.bytes().length).as("%.40s", path).isLessThan(MAX_PAGE_BYTES);
            items.addAll(items(page));
            after = page.document().text("Next").map(next -> "&after=" + URLEncoder.encode(next, UTF_8));
        }
        assertThat(items.size()).as("%.40s", path).isEqualTo(ITEMS);
    }

    private static void requireAll(Reply reply) {
        assertThat(reply.status()).as("%.80s", reply).isIn(200, 207);
        assertThat(Set.copyOf(items(reply)).size()).as("%.80s", reply).isEqualTo(ITEMS);
    }

    private static void requireKeys(int count, Stream<Stream<String>> pages) {
        List<String> keys = new ArrayList<>();
        pages.map(Stream::toList).forEach(page -> {
            assertThat(URLEncoder.encode(String.join("", page), UTF_8).length()).isLessThan(MAX_PAGE_BYTES);
            keys.addAll(page);
        });
        assertThat(List.of(keys.size(), Set.copyOf(keys).size())).containsOnly(count);
    }

    private static List<String> items(Reply reply) {
        return ITEM.matcher(new String(reply.bytes(), ISO_8859_1)).results().map(MatchResult::group).toList();
    }

    /**
     * Sends each request on a connection of its own, and returns the status lines. The first few are answered before
     * the others arrive. Otherwise a slow node would drop them all before any answer waits for its client.
     */
    private static List<String> sendWithoutReading(List<String> requests) throws IOException {
        List<String> statuses = new ArrayList<>();
        List<Socket> sockets = new ArrayList<>();
        try {
            for (String request : requests) {
                Socket socket = new Socket();
                sockets.add(socket);
                socket.setReceiveBufferSize(1_024);
                socket.connect(new InetSocketAddress(url.getHost(), url.getPort()));
                socket.getOutputStream().write(request.getBytes(UTF_8));
                if (sockets.size() <= ANSWERED_FIRST) {
                    statuses.add(status(socket));
                }
            }
            sockets.stream().skip(ANSWERED_FIRST).map(WorstTreeIT::status).forEach(statuses::add);
            return statuses;
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    /** Waits for the start of the answer. The node may end connections whose answers it cannot keep. */
    private static String status(Socket socket) {
        try {
            return new String(socket.getInputStream().readNBytes(12), UTF_8);
        } catch (IOException _) {
            return "closed";
        }
    }

    private static StaticCredentialsProvider accessKey() {
        Document key = ada.ok("POST", "/api/drive/account/credentials", "Kind", "access-key", "Name", "test");
        return StaticCredentialsProvider.create(
                AwsBasicCredentials.create(key.text("User").orElseThrow(), key.text("Secret").orElseThrow()));
    }

    private static String uid(String folder) {
        return ada.get("/api/filesystem/info?depth=0&path=" + folder).one("id");
    }
}
