package apidrive.api.admin;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.appoint;
import static apidrive.testing.TestAccounts.createGroup;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.setSignInAge;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;

import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The mail server that an administrator sets while the node runs, and the links that people send through it. */
class MailServerTest {
    private static final String MAIL = "/api/admin/mail";
    private static final String FROM = "drive@example.org";
    private static final String SECRET = "the password of the mailbox";

    private static TestMailServer smtp;
    private static TestNode node;
    private static TestClient admin;
    private static String url;

    @BeforeAll
    static void start() {
        smtp = new TestMailServer();
        smtp.addUser(FROM, SECRET);
        url = "smtp://drive%40example.org@" + smtp.address();
        node = TestNode.start(Map.of());
        admin = administrator(node).documented();
    }

    @AfterAll
    static void stop() {
        node.close();
        smtp.close();
    }

    @AfterEach
    void removeTheServer() {
        admin.delete(MAIL).is(204);
    }

    @Test
    void mail_starts_and_stops_without_a_restart() {
        TestClient stranger = TestClient.of(node);
        assertThat(sendTest(admin, "early@example.org")).hasValue("no mail server is set");

        save(url, SECRET).is(200);

        assertThat(sendTest(admin, "it@example.org")).isEmpty();
        assertThat(smtp.textsTo("it@example.org")).hasSize(1);
        assertThat(stranger.get("/api/drive/session").one("SendsMail")).isEqualTo("true");

        admin.delete(MAIL).is(204);

        assertThat(stranger.get("/api/drive/session").one("SendsMail")).isEqualTo("false");
        stranger.json("POST", "/api/drive/password-link/mail", "Email", "it@example.org").is(503);
    }

    @Test
    void the_password_is_encrypted_and_stays_with_its_server() {
        save(url, "wrong").is(200);
        assertThat(sendTest(admin, "kept@example.org").orElseThrow()).contains("refused the user or its password");
        save(url, SECRET).is(200);

        save("smtp://drive%40example.org@127.0.0.1:1", null).is(400);
        assertThat(save(url, null).is(200).document().get("Failure")).isEmpty();

        assertThat(sendTest(admin, "kept@example.org")).isEmpty();
        assertThat(admin.read(MAIL) + admin.read("/api/admin/audit")
                + node.directory().texts("SELECT mail_server::text FROM directory.mail_server"))
                .contains("set-mail-server").doesNotContain(SECRET);
    }

    @Test
    void a_wrong_address_is_refused_and_not_repeated() {
        for (String wrong : new String[] {"smtp://ada:hunter2@example.org:25", "smtp://example.org", "http://a.org:25",
                "smtp://example.org:99999", "smtp://a b:25"}) {
            assertThat(save(wrong, SECRET).is(400).text()).doesNotContain("hunter2");
        }
    }

    @Test
    void a_node_with_settings_keeps_its_own_server() {
        save(url, SECRET).is(200);
        try (TestMailServer own = new TestMailServer();
                TestNode other = TestNode.start(node.database(), own.settings())) {
            assertThat(sendTest(admin.at(other), "own@example.org")).isEmpty();

            assertThat(own.textsTo("own@example.org")).hasSize(1);
            admin.at(other).json("PUT", MAIL, "SmtpUrl", url, "From", FROM).is(409);
            admin.at(other).delete(MAIL).is(409);
        }
    }

    @Test
    void a_change_needs_a_recent_sign_in() {
        TestClient boss = appoint(administrator(node), "boss");
        setSignInAge(node, "boss", Duration.ofHours(1));

        assertThat(boss.json("PUT", MAIL, "SmtpUrl", url, "Password", SECRET, "From", FROM).is(403).problem())
                .contains("sign-in-again");
    }

    @Test
    void the_owner_mails_a_link_with_its_note_and_without_its_password() {
        TestClient ada = invite(administrator(node), "ada").documented();
        ada.write(FILES + "ada/offer.pdf", "text");
        Document link = share(ada, "ada/offer.pdf", "Note", "As discussed", "Password", "sesame", "Label", "Stingy");
        assertThat(mail(ada, link, "kim@example.com").one("Failure")).isEqualTo("no mail server is set");
        save(url, SECRET).is(200);

        assertThat(mail(ada, link, "Kim@example.com").is(200).document().get("Failure")).isEmpty();

        assertThat(smtp.textsTo("kim@example.com")).singleElement().asString()
                .contains("offer.pdf", "As discussed", link.text("Url").orElseThrow())
                .doesNotContain("sesame", "Stingy");
        assertThat(admin.read("/api/admin/audit")).contains("to kim@example.com");
        mail(ada, link, "kim@example.com, eve@example.com").is(400);
    }

    @Test
    void only_own_links_are_mailed_and_only_a_hundred_at_a_time() {
        TestClient tom = invite(administrator(node), "tom");
        TestClient manager = invite(administrator(node), "mia");
        createGroup(administrator(node), "team", "tom:editor", "mia:manager");
        Document link = share(tom, "team/");

        mail(manager, link, "kim@example.com").is(403);
        mail(invite(administrator(node), "eve"), link, "kim@example.com").is(404);
        mail(tom, share(tom, "team/", "With", "eve"), "kim@example.com").is(403);
        for (int i = 0; i < 100; i++) {
            mail(tom, link, "kim@example.com").is(200);
        }
        mail(tom, link, "kim@example.com").is(429);
    }

    private static Reply mail(TestClient sender, Document link, String to) {
        return sender.json("POST", "/api/drive/shares/" + link.text("Id").orElseThrow() + "/mail", "To", to);
    }

    private static Reply save(String server, String password) {
        return admin.json("PUT", MAIL, "SmtpUrl", server, "Password", password, "From", FROM);
    }

    private static Optional<String> sendTest(TestClient client, String to) {
        return client.ok("POST", MAIL + "/test", "To", to).text("Failure");
    }
}
