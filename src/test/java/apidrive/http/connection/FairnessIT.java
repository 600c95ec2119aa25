package apidrive.http.connection;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestFiles.FILES;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;

import apidrive.app.TestNode;
import apidrive.common.sql.Sql;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestFiles;
import apidrive.testing.TestThreads;
import apidrive.testing.Thorough;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Eve sends many requests, and a lock in the database keeps them from ending. Other clients must get their answers
 * meanwhile, and Eve hers afterwards. X-Forwarded-For gives the clients their addresses.
 */
class FairnessIT {
    private static final String FROM = "X-Forwarded-For";
    private static final String OFFICE = "192.0.2.1";
    private static final String HOME = "198.51.100.1";
    private static final String LOCK_SPACE =
            "SELECT pg_advisory_xact_lock(('x' || encode(sha256('eve'), 'hex'))::bit(64)::bigint)";
    private static final String BLOCKED = """
            SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'""";

    private static TestNode node;
    private static TestClient administrator;
    private static TestClient ada;
    private static String eve;

    private final List<Socket> flood = new ArrayList<>();

    @BeforeAll
    static void start() {
        node = TestNode.start(
                Map.of("trusted-proxies", "127.0.0.1", "transfer-wait", "PT1H", "open-network", "false"));
        administrator = TestAccounts.administrator(node);
        ada = TestAccounts.invite(administrator, "ada");
        eve = newColleague("eve");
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

            flood(5, "192.0.2.7", forged, _ -> "POST /api/peer/ping", "");

            await().until(() -> hasAnyAnswer() || TestThreads.in("WipedDiskFilter.notice").size() > 1);
            assertThat(hasAnyAnswer()).isTrue();
            flood.add(first);
            lock.rollback();
        }
    }

    @Test
    void writers_from_many_addresses_that_wait_for_one_space_leave_a_connection() throws Exception {
        try (Connection lock = lock(LOCK_SPACE)) {
            for (int number = 0; number < 15; number++) {
                flood.add(send("203.0.113." + number, eve, "MKCOL /dav/eve/crowd" + number, 0, ""));
            }
            await().until(() -> TestThreads.in("Transactions.changeAlone").size() == flood.size());

            signInListAndUpload(HOME);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(201);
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
    void searches_wait_behind_those_of_their_own_account() throws Exception {
        String colleague = newColleague("searcher");
        try (Connection lock = lock("LOCK TABLE directory.entry")) {
            flood(40, OFFICE, eve, _ -> "GET /api/drive/search?q=a", "");
            await().until(() -> gate("running", "heavy") + gate("waiting", "heavy") == 40);
            double waiting = gate("waiting", "heavy");
            flood(1, OFFICE, colleague, _ -> "GET /api/drive/search?q=a", "");

            await().until(() -> gate("running", "heavy") == 41 - waiting);
            lock.rollback();
        }

        assertThat(statuses()).containsOnly(200);
    }

    @Test
    void the_slow_uploads_of_colleagues_hold_up_no_save() throws IOException {
        for (int person = 0; person < 4; person++) {
            String credential = newColleague("filmer" + person) + "\r\nExpect: 100-continue";
            for (int film = 0; film < 6; film++) {
                flood.add(send(OFFICE, credential, "PUT /dav/filmer" + person + "/" + film, 50_000_000, ""));
            }
        }
        assertThat(statuses()).containsOnly(100);

        ada.put(FILES + "ada/letter", new byte[30_000], FROM, OFFICE).is(201);
        ada.put(FILES + "ada/slides", new byte[3_000_000], FROM, OFFICE).is(201);

        assertThat(gate("running", "transfer")).as("no upload has had to give way").isGreaterThanOrEqualTo(24);
    }

    @Test
    void all_of_450_parallel_reads_are_served() throws Exception {
        ada.put(FILES + "ada/backup", TestFiles.random(300_000)).is(201);
        String credential = "Authorization: Bearer " + TestAccounts.appPassword(ada);
        try (Connection lock = lock("LOCK TABLE directory.entry")) {
            flood(450, OFFICE, credential, _ -> "GET " + FILES + "ada/backup", "");
            await().until(() -> gate("running", "light") + gate("waiting", "light") == 450);
            lock.rollback();
        }

        assertThat(TestClient.concurrently(flood.size(), number -> readAnswer(flood.get(number), 300_000)))
                .containsOnly(200);
    }

    @Test
    void requests_that_wait_for_changes_hold_no_place() throws IOException {
        String credential = "Authorization: Bearer " + TestAccounts.appPassword(ada);
        String feed = "/api/drive/changes/ada";
        String route = "GET " + feed + "?wait=30&cursor=" + ada.get(feed).one("Cursor");
        flood(200, OFFICE, credential, _ -> route, "");
        await().until(() -> TestThreads.in("ChangesHandler.await").size() > gate("places", "light"));

        ada.put(FILES + "ada/news", new byte[1], FROM, OFFICE).is(201);

        assertThat(statuses()).containsOnly(200);
    }

    @Thorough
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

    /** Returns the header field of an account that has already sent a request from the office. */
    private static String newColleague(String name) {
        String password = TestAccounts.appPassword(TestAccounts.invite(administrator, name));
        TestClient.of(node).bearer(password).get(FILES + name + "/", FROM, OFFICE).is(200);
        return "Authorization: Bearer " + password;
    }

    private static double gate(String figure, String type) {
        return TestClient.of(node).metric("apidrive_gate_" + figure + "{class=\"" + type + "\"}");
    }

    private static int readAnswer(Socket socket, int bytes) {
        try {
            int status = status(socket);
            socket.getInputStream().skipNBytes(status == 200 ? bytes : 0);
            return status;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void signInListAndUpload(String address) {
        TestClient.of(node).with(FROM, address).ok("POST", "/api/drive/jwt", "Name", "ada", "Password", PASSWORD);
        ada.get(FILES + "ada/", FROM, address).is(200);
        assertThat(ada.put(FILES + "ada/small", new byte[4_096], FROM, address).status()).isIn(200, 201);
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
