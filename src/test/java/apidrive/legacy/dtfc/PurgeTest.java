package apidrive.legacy.dtfc;

import static apidrive.testing.TestAdmin.adminSession;
import static apidrive.testing.TestAdmin.createToken;
import static apidrive.testing.TestFiles.random;
import static apidrive.testing.TestFiles.storeObject;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.OpenApi;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An administrator previews, and then deletes, the files that CouchDB does not track. */
class PurgeTest {
    private static final String PURGE = "/api/admin/dtfc/purge";
    private TestNode node;
    private TestClient web;
    private TestClient admin;
    private String token;

    @BeforeEach
    void start() {
        node = TestNode.startWithMovableClock(Map.of());
        web = TestClient.of(node);
        admin = adminSession(node);
        token = createToken(admin, "token");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void reports_untracked_files_and_deletes_them_only_on_request() {
        List<String> hashes = store(6);
        node.advanceClock(Duration.ofDays(30));
        String tracked = hashes.get(0) + "\n" + hashes.get(3).toUpperCase() + "\n\n" + hashes.get(3) + "\n"
                + "f".repeat(128) + "\n";
        Document report = purge("", tracked);
        assertThat(report.number("Tracked")).hasValue(4);
        assertThat(report.number("Untracked")).hasValue(4);
        assertThat(report.number("Removed")).hasValue(0);
        assertThat(report.get("First").orElseThrow())
                .isEqualTo(List.of(hashes.get(1), hashes.get(2), hashes.get(4), hashes.get(5)));
        assertThat(readable(hashes)).containsExactlyElementsOf(hashes);

        assertThat(purge("?limit=3", tracked).number("Removed")).as("the lowest of them").hasValue(3);
        assertThat(readable(hashes)).containsExactly(hashes.get(0), hashes.get(3), hashes.get(5));
        Document rest = purge("?limit=100000&age=P29D", tracked);
        assertThat(rest.number("Untracked")).as("deleted files are not reported again").hasValue(1);
        assertThat(readable(hashes)).containsExactly(hashes.get(0), hashes.get(3));
        assertThat(node.database()
                .number("SELECT count(*) FROM directory.audit WHERE action = 'purge-dtfc' AND outcome = 'done'"))
                .isEqualTo(2);
    }

    @Test
    void keeps_files_that_were_stored_recently() {
        List<String> hashes = store(3);
        assertThat(purge("?limit=10", "").number("Untracked")).hasValue(0);
        node.advanceClock(Duration.ofDays(8));
        byte[] again = random(1_001);
        assertThat(web.put("/file1.txt", again).status()).isEqualTo(200);
        assertThat(purge("?age=P9D", "").number("Untracked")).hasValue(0);
        assertThat(purge("?age=P7D&limit=10", "").number("Removed")).hasValue(2);
        assertThat(readable(hashes)).containsExactly(Sha512.of(again));
    }

    @Test
    void skips_other_protocols_and_files_with_a_tombstone() {
        storeObject(web, random(5_000));
        List<String> hashes = store(1);
        admin.json("PUT", "dtfc/tombstones/" + hashes.get(0), "Status", 403);
        node.advanceClock(Duration.ofDays(30));
        assertThat(purge("?limit=10", "").number("Untracked")).hasValue(0);
        assertThat(web.get("/" + Sha512.of(random(5_000))).status()).isEqualTo(200);
        assertThat(web.get("/" + hashes.get(0)).status()).isEqualTo(403);
    }

    @Test
    void streams_a_list_of_any_length() {
        List<String> hashes = store(2);
        node.advanceClock(Duration.ofDays(30));
        TreeSet<String> many = new TreeSet<>(hashes);
        for (int i = 0; i < 30_000; i++) {
            many.add(String.format("%08x", i * 140_000L).repeat(16));
        }
        Document report = purge("?limit=10", String.join("\n", many));
        assertThat(report.number("Tracked")).hasValue(many.size());
        assertThat(report.number("Untracked")).hasValue(0);
        assertThat(readable(hashes)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"UNSORTED", "not a hash\n", "LONG"})
    void an_invalid_list_removes_nothing(String list) {
        List<String> hashes = store(3);
        node.advanceClock(Duration.ofDays(30));
        String body = list.equals("UNSORTED") ? "f".repeat(128) + "\n" + hashes.get(0) + "\n"
                : list.equals("LONG") ? "a".repeat(1_000) : list;
        Reply refused = call("?limit=10", body);
        assertThat(refused.status()).as(refused.text()).isEqualTo(400);
        assertThat(refused.text()).contains(list.equals("UNSORTED") ? "not sorted"
                : list.equals("LONG") ? "more than 200 bytes" : "not a SHA-512");
        assertThat(readable(hashes)).hasSize(3);
    }

    @Test
    void a_hash_followed_by_a_path_is_refused() {
        List<String> hashes = store(1);
        node.advanceClock(Duration.ofDays(30));

        assertThat(call("?limit=10", hashes.get(0) + "/data\n").status()).isEqualTo(400);
        assertThat(readable(hashes)).hasSize(1);
    }

    @Test
    void a_truncated_list_removes_nothing() throws IOException {
        List<String> hashes = store(3);
        node.advanceClock(Duration.ofDays(30));
        try (Socket socket = new Socket("127.0.0.1", node.uri("/").getPort())) {
            socket.getOutputStream()
                    .write(("POST " + PURGE + "?limit=10 HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer " + token
                    + "\r\nConnection: close\r\nContent-Length: 1000\r\n\r\n" + hashes.get(0) + "\n")
                    .getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1))
                    .startsWith("HTTP/1.1 4");
        }
        assertThat(readable(hashes)).hasSize(3);
    }

    @Test
    void requires_an_administrator_and_valid_parameters() {
        assertThat(web.post(PURGE, new byte[0]).status()).isEqualTo(401);
        for (String query
                : List.of("?limit=100001", "?limit=-1", "?limit=all", "?age=P1Y", "?age=-P1D", "?age=week&limit=1")) {
            assertThat(call(query, "").status()).as(query).isEqualTo(400);
        }
    }

    /** Stores files and returns their hashes in ascending order. */
    private List<String> store(int count) {
        TreeSet<String> hashes = new TreeSet<>();
        for (int i = 0; i < count; i++) {
            byte[] data = random(1_000 + i);
            assertThat(web.put("/file" + i + ".txt", data).status()).isEqualTo(200);
            hashes.add(Sha512.of(data));
        }
        return List.copyOf(hashes);
    }

    private List<String> readable(List<String> hashes) {
        List<String> readable = new ArrayList<>(hashes);
        readable.removeIf(hash -> web.head("/" + hash).status() != 200);
        return readable;
    }

    private Document purge(String query, String list) {
        Reply answer = call(query, list);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        OpenApi.check(answer);
        return answer.document();
    }

    private Reply call(String query, String list) {
        return web.post(PURGE + query, list, "Authorization", "Bearer " + token, "Content-Type", "text/plain");
    }
}
