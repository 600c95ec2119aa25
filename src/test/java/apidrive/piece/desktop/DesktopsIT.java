package apidrive.piece.desktop;

import static apidrive.piece.desktop.Wire.STAT;
import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestClient.concurrently;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import apidrive.DocumentedCommands;
import apidrive.app.TestNode;
import apidrive.client.Cli;
import apidrive.common.config.TlsFiles;
import apidrive.common.tls.PemFiles;
import apidrive.common.wire.Document;
import apidrive.directory.people.account.Accounts;
import apidrive.testing.Ports;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestDesktop;
import apidrive.testing.Thorough;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members and a whole node, seen from outside. */
class DesktopsIT {
    private static final String ROUTE = "/api/drive/storage/members";
    private static final String CONFIG = "XDG_CONFIG_HOME";
    private static final byte[] CONTENT = Cli.bytes(1_100_000, 1);
    private static final int PLAIN_PORT = Ports.next();
    private static final int TLS_PORT = Ports.next();
    private static final String TLS_URL = "ssl://127.0.0.1:" + TLS_PORT;

    @TempDir
    private static Path keys;
    private static TestNode node;
    private static TestClient administrator;
    private static TestClient ada;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        DocumentedCommands.run(keys, "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out chain.pem "
                + "-subj /CN=members -addext subjectAltName=IP:127.0.0.1 2> /dev/null");
        node = TestNode.start(Map.of("member-host", "127.0.0.1", "member-port", "" + PLAIN_PORT,
                "member-tls-port", "" + TLS_PORT, "tls-certificate-file", keys.resolve("chain.pem").toString(),
                "tls-key-file", keys.resolve("key.pem").toString()));
        allowStores(node, true);
        administrator = TestAccounts.administrator(node);
        ada = invite(administrator, "ada");
    }

    @BeforeEach
    void renewSignIn() {
        TestAccounts.setSignInAge(node, "ada", Duration.ZERO);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void forgetLogin() {
        System.clearProperty(CONFIG);
    }

    @Test
    void a_registered_client_gets_stat_and_an_unknown_one_is_dropped() throws IOException {
        Document member = ada.ok("POST", ROUTE, "Name", "plain", "Client", "cloudstrype");

        assertThat(member.get("Servers")).contains(List.of(TLS_URL, "tcp://127.0.0.1:" + PLAIN_PORT));
        try (Wire known = Wire.connect(PLAIN_PORT).hello(guid(member));
                Wire builtIn = Wire.connect(PLAIN_PORT).send(Wire.HELLO);
                Wire byPublicId = Wire.connect(PLAIN_PORT).hello(member.text("Id").orElseThrow())) {
            known.expect(STAT);
            builtIn.expectReset();
            byPublicId.expectReset();
        }
    }

    @Test
    void an_original_client_connects_with_tls_1_2_and_the_configured_certificate() throws Exception {
        try (Wire wire = connectWithTls().hello(guid(ada.ok("POST", ROUTE, "Name", "tls", "Client", "cloudstrype")))) {
            wire.expect(STAT);
        }
    }

    @Thorough
    @Test
    void concurrent_requests_do_not_exceed_the_limit_on_stores() throws SQLException {
        TestClient owner = invite(administrator, "many-stores");
        IntFunction<Integer> add = n -> owner.json("POST", ROUTE, "Name", "pc" + n).status();
        IntStream.range(0, 63).forEach(add::apply);

        try (Connection lock = node.directory().owner().getConnection()) {
            lock.setAutoCommit(false);
            Accounts.lock(lock, "many-stores");
            CompletableFuture<List<Integer>> both = node.directory().startWaiting(2, () ->
                    concurrently(2, n -> add.apply(63 + n)));
            lock.commit();

            assertThat(both.join()).containsOnlyOnce(403);
        }
    }

    @Test
    void the_guid_of_our_own_member_works_only_with_the_extended_protocol() throws Exception {
        Document member = ada.ok("POST", ROUTE, "Name", "own");

        assertThat(member.get("Servers")).contains(List.of(TLS_URL));
        try (Wire plain = Wire.connect(PLAIN_PORT).hello(guid(member));
                Wire tls = connectWithTls().hello(guid(member));
                TestDesktop own = TestDesktop.restart(folder, "--server", TLS_URL, "--name", guid(member),
                        "--fingerprint", member.text("Fingerprint").orElseThrow())) {
            plain.expectReset();
            tls.expectReset();
            assertThat(own.output()).doesNotContain(guid(member));
        }
    }

    @Test
    void a_member_sends_its_guid_to_no_server_with_another_key_or_an_untrusted_certificate() throws IOException {
        Document member = ada.ok("POST", ROUTE, "Name", "careful");
        String guid = guid(member);
        Files.createDirectory(folder.resolve("a"));

        try (TestDesktop pinned = TestDesktop.start("-s", TLS_URL, "-n", guid, "-p", folder.resolve("a"), "-z", "1MB",
                "--fingerprint", "0".repeat(64));
                TestDesktop unpinned = TestDesktop.start("-s", TLS_URL, "-n", guid, "-p", folder, "-z", "1MB")) {
            pinned.await("its key is not that of the server where this member is registered", 1);
            unpinned.await("cannot connect to " + TLS_URL + ": (certificate_unknown) PKIX", 1);
        }

        TestDesktop.restart(folder.resolve("a"), "--fingerprint", member.text("Fingerprint").orElseThrow()).close();
    }

    @Test
    void no_table_contains_a_guid() {
        String guid = guid(ada.ok("POST", ROUTE, "Name", "old laptop", "Client", "cloudstrype"));

        assertThat(guid).hasSize(36);
        assertThat(node.database().texts("SELECT s::text FROM directory.store s UNION ALL "
                + "SELECT a::text FROM directory.audit a")).anyMatch(row -> row.contains("old laptop"))
                .noneMatch(row -> row.contains(guid) || row.contains(guid.replace("-", "")));
    }

    @Test
    void an_administrator_shares_a_member_and_every_space_stores_files_on_it() {
        assertThat(ada.json("POST", ROUTE, "Name", "for all", "IsShared", true).status()).isEqualTo(403);
        String adminToken = administrator.ok("POST", "/api/admin/tokens", "Name", "a", "Kind", "token").text("Token")
                .orElseThrow();
        Path disk = folder.resolve("shared");
        Map<String, TestClient> people = Map.of("cy", invite(administrator, "cy"), "di", invite(administrator, "di"));

        try (TestDesktop member = TestDesktop.register(node, adminToken, disk, "--shared")) {
            people.forEach((name, person) -> storeOnMembers(name, person));
            people.forEach(DesktopsIT::awaitReadFromMembers);

            assertThat(TestDesktop.pieces(disk)).as(member.output()).hasSize(4);
        }

        assertThat(people.get("cy").status("GET", FILES + "cy/file")).isEqualTo(503);
    }

    @Test
    void a_member_works_through_a_tls_terminator() throws Exception {
        String guid = guid(ada.ok("POST", ROUTE, "Name", "behind stunnel", "Client", "cloudstrype"));
        SSLContext before = SSLContext.getDefault();
        SSLContext.setDefault(trustingContext());
        try (TlsTerminator terminator = new TlsTerminator(
                PemFiles.read(new TlsFiles(keys.resolve("chain.pem"), keys.resolve("key.pem"))), PLAIN_PORT);
                TestDesktop member = TestDesktop.restart(folder, "--server", terminator.url(), "--name", guid)) {
            awaitWorking("behind stunnel");

            assertThat(member.output()).contains("connected to " + terminator.url());
        } finally {
            SSLContext.setDefault(before);
        }
    }

    @Test
    void refuses_invalid_registrations() {
        invite(administrator, "bob");
        ada.ok("POST", ROUTE, "Name", "twice");

        assertThat(ada.json("POST", ROUTE, "Name", "twice").status()).isEqualTo(409);
        assertThat(ada.json("POST", ROUTE, "Name", "a", "Space", "bob").status()).isEqualTo(404);
        assertThat(ada.json("POST", ROUTE, "Name", "a", "Space", "public").status()).isEqualTo(404);
        assertThat(List.of(ada.json("POST", ROUTE, "Zone", "a"), ada.json("POST", ROUTE, "Name", "../a"),
                ada.json("POST", ROUTE, "Name", "a", "Client", "other"),
                ada.json("POST", ROUTE, "Name", "a", "Guid", Wire.GUID),
                administrator.json("POST", ROUTE, "Name", "a", "Space", "ada", "IsShared", true)))
                .allMatch(answer -> answer.status() == 400);
    }

    @Test
    void registers_with_the_saved_login_and_restarts_without_it() throws IOException {
        Path disk = folder.resolve("disk");
        Path password = Files.writeString(folder.resolve("password"), PASSWORD);
        System.setProperty(CONFIG, folder.toString());
        assertThat(Cli.run("member", "--server", node.uri(""), "--size", "1GB", "--path", disk).err())
                .contains("run apidrive login");
        assertThat(Cli.run("login", node.uri(""), "--user", "ada", "--password-file", password).code()).isZero();
        try (TestDesktop first = TestDesktop.restart(disk, "--zone", "home", "--login-password-file", password)) {
            assertThat(first.output()).contains("registered as '", " disk' at ", "lending 1.1 GB in " + disk);
        }
        assertThat(Cli.run("logout").code()).isZero();

        try (TestDesktop second = TestDesktop.restart(disk, "--server", node.uri(""))) {
            assertThat(second.output()).doesNotContain("registered");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(disk.resolve("member.json"))))
                .isEqualTo("rw-------");
        assertThat(node.database().texts("SELECT zone FROM directory.store WHERE name LIKE '% disk'"))
                .containsExactly("home");
        assertThat(Cli.run("member", "-s", "tcp://127.0.0.1:" + PLAIN_PORT, "-z", "1GB", "-p", disk).err())
                .contains("connects only to ssl://");
        assertThat(Cli.run("member", "-s", "http://127.0.0.1:1", "-z", "1GB", "-p", disk).err())
                .contains("belongs to a member of " + TLS_URL);
    }

    @Test
    void a_member_connects_to_every_war_and_again_after_a_restart() {
        int port = Ports.next();
        String url = "ssl://127.0.0.1:" + port;
        Map<String, String> settings = TestDesktop.nodeSettings(
                Map.of("member-tls-port", "" + port, "member-urls", TLS_URL + "," + url));
        TestNode second = TestNode.start(node.database(), settings);
        try (TestDesktop member = TestDesktop.register(second, ada, folder.resolve("everywhere"))) {
            try (second) {
                member.await("connected to " + TLS_URL, 1).await("connected to " + url, 1);
            }
            member.await("lost the connection to " + url, 1);

            try (TestNode restarted = TestNode.start(node.database(), settings)) {
                member.await("connected to " + url, 2);
                assertThat(ada.at(restarted).ok("POST", ROUTE, "Name", "later").get("Servers"))
                        .contains(List.of(TLS_URL, url));
            }
        }
    }

    @Test
    void a_node_without_a_port_names_the_setting_and_one_with_a_taken_port_does_not_start() throws IOException {
        try (TestNode closed = TestNode.start(node.database(), Map.of());
                ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(ada.at(closed).json("POST", ROUTE, "Name", "a").text())
                    .contains("no-member-port", "APIDRIVE_MEMBER_TLS_PORT");
            assertThatThrownBy(() -> TestNode.start(node.database(),
                    TestDesktop.nodeSettings(Map.of("member-port", "" + taken.getLocalPort()))))
                    .hasMessageContaining("Cannot listen for desktop members on 127.0.0.1:" + taken.getLocalPort());
        }
    }

    private static String guid(Document member) {
        return member.text("Guid").orElseThrow();
    }

    /** Waits until the member has reported its capacity. */
    private static void awaitWorking(String name) {
        Awaitility.await().until(() -> node.database().number("SELECT count(*) FROM directory.store "
                + "WHERE capacity > 0 AND failing_since IS NULL AND name = '" + name + "'") == 1);
    }

    /** Makes the space keep one copy on a member, and uploads a file of two pieces. */
    private static void storeOnMembers(String space, TestClient owner) {
        owner.ok("PUT", "/api/drive/storage/spaces/" + space + "/policy", "Location", "members", "Copies", 1);
        assertThat(owner.put(FILES + space + "/file", CONTENT).status()).isEqualTo(201);
    }

    private static void awaitReadFromMembers(String space, TestClient owner) {
        Awaitility.await().until(() -> node.database().number(
                "SELECT count(*) FROM directory.piece_set JOIN directory.space USING (space) WHERE state = 'active' "
                + "AND name = '" + space + "'") == 1);
        assertThat(owner.get(FILES + space + "/file").bytes()).isEqualTo(CONTENT);
    }

    /** Connects as Cloudstrype's client does, on a computer that trusts the configured certificate. */
    private static Wire connectWithTls() throws IOException, GeneralSecurityException {
        Socket socket = trustingContext().getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), TLS_PORT);
        ((SSLSocket) socket).setEnabledProtocols(new String[] {"TLSv1.2"});
        return Wire.of(socket);
    }

    private static SSLContext trustingContext() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream chain = Files.newInputStream(keys.resolve("chain.pem"))) {
            trusted.setCertificateEntry("a", CertificateFactory.getInstance("X.509").generateCertificate(chain));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }
}
