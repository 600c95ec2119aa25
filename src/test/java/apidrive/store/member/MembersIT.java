package apidrive.store.member;

import static apidrive.store.member.Wire.STAT;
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
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;

import apidrive.DocumentedCommands;
import apidrive.Ports;
import apidrive.TestMember;
import apidrive.TestNode;
import apidrive.api.account.Person;
import apidrive.api.object.Web;
import apidrive.client.Cli;
import apidrive.wire.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members and a whole node, seen from outside. */
@Timeout(180)
class MembersIT {
    private static final String ROUTE = "/api/drive/storage/members";
    private static final String CONFIG = "XDG_CONFIG_HOME";
    private static final int PLAIN_PORT = Ports.next();
    private static final int TLS_PORT = Ports.next();
    private static final String TLS_URL = "ssl://127.0.0.1:" + TLS_PORT;

    @TempDir
    private static Path keys;
    private static TestNode node;
    private static Person administrator;
    private static Person ada;
    private static String token;

    @TempDir
    private Path folder;

    @BeforeAll
    static void start() throws Exception {
        DocumentedCommands.run(keys, "openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out chain.pem "
                + "-subj /CN=members -addext subjectAltName=IP:127.0.0.1 2> /dev/null");
        node = TestNode.start(Map.of("member-host", "127.0.0.1", "member-port", "" + PLAIN_PORT,
                "member-tls-port", "" + TLS_PORT, "member-certificate-file", keys.resolve("chain.pem").toString(),
                "member-key-file", keys.resolve("key.pem").toString()));
        administrator = Person.administrator(node);
        ada = administrator.invite("ada");
        token = ada.ok("POST", "/api/drive/account/credentials", "Kind", "token", "Name", "a").text("Secret")
                .orElseThrow();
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
    void cs_08_a_registered_client_gets_stat_and_an_unknown_one_is_dropped() throws IOException {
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
    void cs_44_an_original_client_connects_with_tls_1_2_and_the_configured_certificate() throws Exception {
        try (Wire wire = connectWithTls().hello(guid(ada.ok("POST", ROUTE, "Name", "tls", "Client", "cloudstrype")))) {
            wire.expect(STAT);
        }
    }

    @Test
    void the_guid_of_our_own_member_works_only_with_the_extended_protocol() throws Exception {
        Document member = ada.ok("POST", ROUTE, "Name", "own");

        assertThat(member.get("Servers")).contains(List.of(TLS_URL));
        try (Wire plain = Wire.connect(PLAIN_PORT).hello(guid(member));
                Wire tls = connectWithTls().hello(guid(member));
                TestMember own = TestMember.restart(folder, "--server", TLS_URL, "--name", guid(member),
                        "--fingerprint", member.text("Fingerprint").orElseThrow())) {
            plain.expectReset();
            tls.expectReset();
            assertThat(own.output()).doesNotContain(guid(member));
        }
    }

    @Test
    void a_member_sends_its_guid_to_no_server_with_another_key_or_an_untrusted_certificate() {
        String guid = guid(ada.ok("POST", ROUTE, "Name", "careful", "Client", "cloudstrype"));

        try (TestMember pinned = TestMember.start("-s", TLS_URL, "-n", guid, "-p", folder.resolve("a"), "-z", "1MB",
                "--fingerprint", "0".repeat(64));
                TestMember unpinned = TestMember.start("-s", TLS_URL, "-n", guid, "-p", folder, "-z", "1MB")) {
            pinned.await("its key is not that of the server where this member is registered", 1);
            unpinned.await("cannot connect to " + TLS_URL + ": PKIX", 1);
        }
    }

    @Test
    void no_table_contains_a_guid() throws Exception {
        String out = DocumentedCommands.run(folder, DocumentedCommands.STRICT_CURL, "url=" + node.uri(""),
                "token=" + token, DocumentedCommands.blocks("members.md").get(0));
        String guid = out.replaceFirst("(?s).*\"Guid\":\"([^\"]{36})\".*", "$1");

        assertThat(guid).hasSize(36);
        assertThat(node.database().texts("SELECT s::text FROM apidrive.store s UNION ALL "
                + "SELECT a::text FROM apidrive.audit a")).anyMatch(row -> row.contains("old laptop"))
                .noneMatch(row -> row.contains(guid) || row.contains(guid.replace("-", "")));
    }

    @Test
    void cs_45_only_an_administrator_registers_a_member_for_all_spaces() {
        assertThat(ada.json("POST", ROUTE, "Name", "for all", "IsShared", true).statusCode()).isEqualTo(403);

        administrator.ok("POST", ROUTE, "Name", "for all", "IsShared", true, "Zone", "office");

        assertThat(node.database().texts("SELECT zone FROM apidrive.store WHERE name = 'for all' AND space IS NULL"))
                .containsExactly("office");
    }

    @Test
    void refuses_invalid_registrations() {
        administrator.invite("bob");
        ada.ok("POST", ROUTE, "Name", "twice");

        assertThat(ada.json("POST", ROUTE, "Name", "twice").statusCode()).isEqualTo(409);
        assertThat(ada.json("POST", ROUTE, "Name", "a", "Space", "bob").statusCode()).isEqualTo(404);
        assertThat(ada.json("POST", ROUTE, "Name", "a", "Space", "public").statusCode()).isEqualTo(404);
        assertThat(List.of(ada.json("POST", ROUTE, "Zone", "a"), ada.json("POST", ROUTE, "Name", "../a"),
                ada.json("POST", ROUTE, "Name", "a", "Client", "other"),
                ada.json("POST", ROUTE, "Name", "a", "Guid", Wire.GUID),
                administrator.json("POST", ROUTE, "Name", "a", "Space", "ada", "IsShared", true)))
                .allMatch(answer -> answer.statusCode() == 400);
    }

    @Test
    void registers_with_the_saved_login_and_restarts_without_it() throws IOException {
        Path disk = folder.resolve("disk");
        Path password = Files.writeString(folder.resolve("password"), Person.PASSWORD);
        System.setProperty(CONFIG, folder.toString());
        assertThat(Cli.run("member", "--server", node.uri(""), "--size", "1GB", "--path", disk).err())
                .contains("run apidrive login");
        assertThat(Cli.run("login", node.uri(""), "--user", "ada", "--password-file", password).code()).isZero();
        try (TestMember first = TestMember.restart(disk, "--zone", "home")) {
            assertThat(first.output()).contains("registered as '", " disk' at ", "lending 1.0 GiB in " + disk);
        }
        assertThat(Cli.run("logout").code()).isZero();

        try (TestMember second = TestMember.restart(disk, "--server", node.uri(""))) {
            assertThat(second.output()).doesNotContain("registered");
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(disk.resolve("member.json"))))
                .isEqualTo("rw-------");
        assertThat(node.database().texts("SELECT zone FROM apidrive.store WHERE name LIKE '% disk'"))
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
        Map<String, String> settings = TestMember.nodeSettings(
                Map.of("member-tls-port", "" + port, "member-urls", TLS_URL + "," + url));
        TestNode second = TestNode.start(node.database(), settings);
        try (TestMember member = TestMember.register(second, token, folder.resolve("everywhere"))) {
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
            assertThat(Web.text(ada.at(closed).json("POST", ROUTE, "Name", "a")))
                    .contains("no-member-port", "APIDRIVE_MEMBER_TLS_PORT");
            assertThatThrownBy(() -> TestNode.start(node.database(),
                    TestMember.nodeSettings(Map.of("member-port", "" + taken.getLocalPort()))))
                    .hasMessageContaining("Cannot listen for desktop members on 127.0.0.1:" + taken.getLocalPort());
        }
    }

    private static String guid(Document member) {
        return member.text("Guid").orElseThrow();
    }

    /** Connects as Cloudstrype's client does, on a computer that trusts the configured certificate. */
    private static Wire connectWithTls() throws IOException, GeneralSecurityException {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        try (InputStream chain = Files.newInputStream(keys.resolve("chain.pem"))) {
            trusted.setCertificateEntry("a", CertificateFactory.getInstance("X.509").generateCertificate(chain));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
        trust.init(trusted);
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(null, trust.getTrustManagers(), null);
        Socket socket = context.getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), TLS_PORT);
        ((SSLSocket) socket).setEnabledProtocols(new String[] {"TLSv1.2"});
        return Wire.of(socket);
    }
}
