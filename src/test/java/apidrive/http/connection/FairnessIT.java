package apidrive.http.connection;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import apidrive.testing.TestThreads;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Eve sends many requests, and a lock in the database keeps them from ending. Other clients must get their answers
 * meanwhile, and Eve hers afterwards. X-Forwarded-For gives the clients their addresses.
 */
@Thorough
class FairnessIT {
    private static final String FROM = "X-Forwarded-For";
    private static final String OFFICE = "192.0.2.1";
    private static final String HOME = "198.51.100.1";
    private static final String LOCK_SPACE =
            "SELECT pg_advisory_xact_lock(('x' || encode(sha256('eve'), 'hex'))::bit(64)::bigint)";
    private static final String LOCK_FAILURES = "SELECT FROM directory.sign_in_failure FOR UPDATE";
    private static final String BLOCKED = """
            SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'""";

    private static TestNode node;
    private static TestClient ada;
    private static TestClient eveInBrowser;
    private static String eve;

    private final List<Socket> flood = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("trusted-proxies", "127.0.0.1", "transfer-wait", "PT1H", "registration", "true",
                "open-network", "false"));
        TestClient administrator = TestAccounts.administrator(node);
        ada = TestAccounts.invite(administrator, "ada");
        eveInBrowser = TestAccounts.invite(administrator, "eve");
        eve = "Authorization: Bearer " + TestAccounts.appPassword(eveInBrowser);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void disconnect() throws IOException {
        for (Socket socket : flood) {
            socket.close();
        }
    }

    @Test
    void small_uploads_from_256_connections_wait_and_let_others_pass() throws Exception {
        try (Connection lock = lock(LOCK_SPACE)) {
            flood(256, OFFICE, eve, number -> "PUT " + FILES + "eve/" + number, "x".repeat(4_096));
            awaitBlocked(6);

            signInListAndUpload(HOME);
            signInListAndUpload(OFFICE);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(201);
    }

    @Test
    void changes_that_wait_for_a_lock_leave_connections_to_others() throws Exception {
        try (Connection lock = lock(LOCK_SPACE)) {
            flood(40, OFFICE, eve, number -> "MKCOL /dav/eve/folder" + number, "");
            awaitBlocked(6);

            signInListAndUpload(HOME);
            signInListAndUpload(OFFICE);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(201);
    }

    @Test
    void forged_calls_of_peers_do_not_wait_together_on_threads_of_the_container() throws Exception {
        String forged = "Apidrive-Node: " + "A".repeat(43) + "\r\nApidrive-Receiver: " + UUID.randomUUID();
        try (Connection lock = lock("LOCK TABLE apidrive.chunk")) {
            Socket first = send("192.0.2.7", forged, "POST /api/peer/ping", 0, "");
            await().until(() -> !TestThreads.in("WipedDiskFilter.notice").isEmpty());

            flood(5, "192.0.2.7", forged, number -> "POST /api/peer/ping", "");

            await().until(() -> hasAnyAnswer() || TestThreads.in("WipedDiskFilter.notice").size() > 1);
            assertThat(hasAnyAnswer()).isTrue();
            flood.add(first);
            lock.rollback();
        }
    }

    @Test
    void writers_from_many_addresses_that_wait_for_one_space_leave_a_connection() throws Exception {
        try (Connection lock = lock(LOCK_SPACE)) {
            for (int number = 0; number < 20; number++) {
                flood.add(send("203.0.113." + number, eve, "MKCOL /dav/eve/crowd" + number, 0, ""));
            }
            await().until(() -> TestThreads.in("Transactions.changeAlone").size() == flood.size());

            signInListAndUpload(HOME);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(201);
    }

    @Test
    void listings_that_have_waited_for_their_body_take_turns_again() throws IOException {
        String credential = "Authorization: Bearer " + TestAccounts.appPassword(ada);
        String body = "<propfind xmlns='DAV:'><prop>" + "<a/>".repeat(490) + "</prop></propfind>";
        IntStream.range(0, 300).forEach(number -> ada.put(FILES + "ada/many/" + number, "").is(201));
        for (int i = 0; i < 40; i++) {
            flood.add(send("192.0.2.6", credential + "\r\nDepth: 1\r\nExpect: 100-continue", "PROPFIND /dav/ada/many/",
                    body.length(), ""));
        }
        assertThat(statuses()).containsOnly(100);

        for (Socket socket : flood) {
            socket.getOutputStream().write(body.getBytes(US_ASCII));
        }

        int turns = 3 * Runtime.getRuntime().availableProcessors();
        await().until(() -> !TestThreads.in("Turn.awaitNext").isEmpty() || turns >= flood.size());
        signInListAndUpload(HOME);
    }

    @Test
    void bodies_in_chunks_of_one_byte_occupy_no_thread_of_the_container() throws Exception {
        String head = "PUT /api/none HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n";
        byte[] chunks = "1\r\nx\r\n".repeat(10_000).getBytes(US_ASCII);
        for (int i = 0; i < 10; i++) {
            Socket socket = new Socket("127.0.0.1", node.uri("").getPort());
            flood.add(socket);
            socket.getOutputStream().write(head.getBytes(US_ASCII));
            socket.getOutputStream().write(chunks);
        }
        assertThat(statuses()).as("the route runs before 16 KiB have arrived").containsOnly(404);

        for (Socket socket : flood) {
            socket.getOutputStream().write(chunks);
        }

        assertThat(TestThreads.in("RequestBody.discard")).hasSizeLessThan(2);
    }

    @Test
    void one_address_does_not_block_the_sign_ins_of_others() throws Exception {
        String guess = "{\"Name\":\"eve\",\"Password\":\"a wrong password\"}";
        TestClient.of(node).with(FROM, "192.0.2.2").postJson("/api/drive/jwt", guess).is(401);
        try (Connection lock = lock(LOCK_FAILURES)) {
            flood(64, "192.0.2.2", "Content-Type: application/json", number -> "POST /api/drive/jwt", guess);
            awaitBlocked(1);

            signInListAndUpload(HOME);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(401, 429);
    }

    @Test
    void one_address_does_not_block_the_link_passwords_of_others() throws Exception {
        ada.put(FILES + "ada/linked", "text");
        String link = URI.create(TestFiles.createLink(ada, "ada/linked", "Password", PASSWORD)).getPath();
        String guess = "Basic " + Base64.getEncoder().encodeToString(":wrong".getBytes(US_ASCII));
        TestClient.of(node).get(link, FROM, "192.0.2.3", "Authorization", guess).is(401);
        try (Connection lock = lock(LOCK_FAILURES)) {
            flood(64, "192.0.2.3", "Authorization: " + guess, number -> "GET " + link, "");
            awaitBlocked(1);

            TestClient.of(node).basic(PASSWORD).get(link, FROM, HOME).is(200);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(401, 429);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/api/drive/search?q=a", "/api/drive/account"})
    void scans_wait_behind_those_of_their_own_address(String route) throws Exception {
        try (Connection lock = lock("LOCK TABLE directory.entry")) {
            flood(80, OFFICE, eve, number -> "GET " + route, "");
            awaitBlocked(1);
            flood(1, HOME, eve, number -> "GET " + route, "");

            awaitBlocked(2);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(200);
    }

    @Test
    void an_address_behind_a_proxy_cannot_queue_requests_on_all_connections() throws Exception {
        try (Connection lock = lock(LOCK_SPACE)) {
            for (String subnet : List.of("100", "1ff")) {  // one IPv6 /56 counts as one address
                flood(400, "2001:db8:0:" + subnet + "::1", eve, number -> "MKCOL /dav/eve/q" + subnet + number, "");
            }
            await().atMost(Duration.ofSeconds(45)).until(this::hasAnyAnswer);  // before the waits for the lock end

            signInListAndUpload(HOME);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(201, 503).filteredOn(status -> status == 201).hasSizeGreaterThan(512);
    }

    @Test
    void an_address_that_fills_the_buffers_loses_only_its_own_requests() throws IOException {
        try (Socket slowest = send(HOME, "Accept: */*", "PUT /api/drive/chunk", 1, "")) {
            for (int i = 0; i < 800; i++) {
                flood.add(send("192.0.2.5", eve, "PUT /api/drive/chunk", 131_072, "x".repeat(70_000)));
            }
            await().until(this::hasAnyAnswer);

            slowest.getOutputStream().write(1);
            assertThat(status(slowest)).isEqualTo(200);
        }
    }

    @Test
    void when_the_heap_is_nearly_full_only_the_busiest_address_loses_its_requests() throws Exception {
        List<byte[]> ballast = new ArrayList<>();
        fillHeap(ballast);
        try (Connection lock = lock("LOCK TABLE directory.dead_properties");
                Socket other = send(HOME, eve + "\r\nDepth: 0", "PROPFIND /dav/eve/", 0, "")) {
            flood(40, "192.0.2.7", eve + "\r\nDepth: 0", number -> "PROPFIND /dav/eve/", "");
            await().pollInterval(Duration.ofSeconds(1)).until(() -> {
                fillHeap(ballast);  // again, as the objects of earlier tests become garbage
                return hasAnyAnswer();
            });
            ballast.clear();
            lock.rollback();

            assertThat(status(other)).isEqualTo(207);
        }

        assertThat(statuses()).contains(503).isSubsetOf(207, 503);
        signInListAndUpload("192.0.2.7");
    }

    @Test
    void the_sixth_registration_is_refused_with_the_reason() {
        TestClient visitor = TestClient.of(node).with(FROM, "192.0.2.4");
        for (int i = 0; i < 5; i++) {
            visitor.ok("POST", "/api/drive/registration", "Name", "visitor" + i, "Password", PASSWORD);
        }

        Reply refusal = visitor.json("POST", "/api/drive/registration", "Name", "sixth", "Password", PASSWORD);

        assertThat(refusal.is(429).text()).contains("5 registrations in 15 minutes");
        assertThat(refusal.header("Retry-After")).isNotEmpty();
    }

    private static void signInListAndUpload(String address) {
        TestClient.of(node).with(FROM, address).ok("POST", "/api/drive/jwt", "Name", "ada", "Password", PASSWORD);
        ada.get(FILES + "ada/", FROM, address).is(200);
        assertThat(ada.put(FILES + "ada/small", new byte[4_096], FROM, address).status()).isIn(200, 201);
    }

    /** Leaves 15 percent free. */
    private static void fillHeap(List<byte[]> ballast) {
        System.gc();
        Runtime java = Runtime.getRuntime();
        long bytes = java.maxMemory() * 85 / 100 - (java.totalMemory() - java.freeMemory());
        LongStream.range(0, bytes / 10_000).forEach(number -> ballast.add(new byte[10_000]));
        System.gc();
    }

    private static Connection lock(String sql) throws SQLException {
        Connection connection = node.database().superuser().getConnection();
        connection.setAutoCommit(false);
        Sql.run(connection, "DO $$ BEGIN " + sql.replace("SELECT", "PERFORM") + "; END $$");
        return connection;
    }

    private static void awaitBlocked(int statements) {
        await().until(() -> node.database().number(BLOCKED) >= statements);
    }

    private void flood(int count, String address, String field, IntFunction<String> route, String body)
            throws IOException {
        for (int number = 0; number < count; number++) {
            flood.add(send(address, field, route.apply(number), body.length(), body));
        }
    }

    private static Socket send(String address, String field, String route, int length, String body)
            throws IOException {
        Socket socket = new Socket("127.0.0.1", node.uri("/").getPort());
        socket.getOutputStream().write((route + " HTTP/1.1\r\nHost: localhost\r\n" + FROM + ": " + address + "\r\n"
                + field + "\r\nContent-Length: " + length + "\r\n\r\n" + body).getBytes(US_ASCII));
        return socket;
    }

    private boolean hasAnyAnswer() throws IOException {
        for (Socket socket : flood) {
            if (socket.getInputStream().available() > 0) {
                return true;
            }
        }
        return false;
    }

    private List<Integer> statuses() throws IOException {
        List<Integer> statuses = new ArrayList<>();
        for (Socket socket : flood) {
            statuses.add(status(socket));
        }
        return statuses;
    }

    private static int status(Socket socket) throws IOException {
        return Integer.parseInt(new String(socket.getInputStream().readNBytes(12), US_ASCII).split(" ")[1]);
    }
}
