package apidrive.api.admin;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.share;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;

import apidrive.app.TestNode;
import apidrive.common.brand.Brand;
import apidrive.common.wire.Document;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestMailServer;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The name, logo and colour of a drive in its answers and e-mails, and the language of the e-mails. */
class BrandTest {
    private static final String BRAND = "/api/admin/brand";
    private static final String NAME = "Müller & <Söhne>";
    private static final String LEGAL = "https://example.org/legal?a=1&b=2";
    private static final byte[] LOGO = HexFormat.of().parseHex("89504e470d0a1a0a01");
    private static final byte[] ICON = HexFormat.of().parseHex("89504e470d0a1a0a02");
    private static final String LANGUAGE = "Accept-Language";

    private static TestMailServer smtp;
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;

    @BeforeAll
    static void start() {
        smtp = new TestMailServer();
        node = TestNode.start(smtp.settings());
        admin = administrator(node).documented();
        stranger = TestClient.of(node);
    }

    @AfterAll
    static void stop() {
        node.close();
        smtp.close();
    }

    @BeforeEach
    void setTheBrand() {
        admin.ok("PUT", BRAND, "Name", NAME, "Colour", "#FFEE00", "LegalNotice", LEGAL, "Logo", LOGO, "Icon", ICON);
    }

    @Test
    void pages_and_apps_show_the_brand_until_it_is_removed() {
        Reply capabilities = stranger.get("/ocs/v2.php/cloud/capabilities?format=json");

        assertThat(stranger.read("/link/")).contains("Müller &amp; &lt;Söhne&gt;").doesNotContain("API Drive", NAME);
        assertThat(stranger.get("/api/v1/me/", "Accept", "text/html").text()).contains("Müller &amp;")
                .doesNotContain("API Drive");
        assertThat(stranger.get("/drive/app/app.webmanifest").one("name")).isEqualTo(NAME);
        assertThat(stranger.get(Brand.LOGO).bytes()).isEqualTo(LOGO);
        assertThat(stranger.get(Brand.ICON).bytes()).isEqualTo(ICON);
        assertThat(stranger.get("/status.php").one("productname")).isEqualTo(NAME);
        assertThat(capabilities.one("ocs.data.capabilities.theming.color")).isEqualTo("#ffee00");
        assertThat(capabilities.one("ocs.data.capabilities.theming.color-text")).isEqualTo("#000000");
        assertThat(invite(admin, "otto").json("POST", "/api/drive/account/second-factor", "Password", PASSWORD)
                .one("Uri")).contains("issuer=M%C3%BCller");
        assertThat(admin.read("/api/admin/audit")).contains("change-brand", "#ffee00");

        admin.json("PUT", BRAND, new Document()).is(200);

        assertThat(stranger.read("/link/")).contains("API Drive");
        assertThat(stranger.get(Brand.LOGO).header("Content-Type")).startsWith("image/svg+xml");
    }

    @Test
    void refuses_values_that_could_run_as_script_or_style() {
        admin.json("PUT", BRAND, "Logo", "<svg onload='alert(1)'/>".getBytes(UTF_8)).is(400);
        admin.json("PUT", BRAND, "PrivacyPolicy", "javascript:alert(1)//https://example.org").is(400);
        admin.json("PUT", BRAND, "Colour", "#000000; } * { display: none").is(400);
        admin.json("PUT", BRAND, "Name", "Firm\r\nBcc: eve@example.org").is(400);
        admin.json("PUT", BRAND, "Logo", new byte[3 * Brand.MAX_PICTURE_BYTES]).is(413);

        assertThat(admin.get(BRAND).one("Name")).isEqualTo(NAME);
    }

    @Test
    void an_invitation_has_the_brand_and_the_language_of_its_sender() throws Exception {
        admin.with(LANGUAGE, "fr-CH").ok("POST", "/api/admin/accounts", "Name", "zoe", "Email", "zoe@example.org",
                "SendsMail", true);

        MimeMessage mail = smtp.messagesTo("zoe@example.org").getFirst();

        assertThat(mail.getSubject()).isEqualTo("Votre invitation à rejoindre " + NAME);
        assertThat(smtp.awaitTextTo("zoe@example.org")).contains("Bonjour zoe", "Mentions légales <" + LEGAL + ">");
        assertThat(((Multipart) mail.getContent()).getBodyPart(1).getContent().toString())
                .contains("lang=\"fr\"", "Müller &amp; &lt;Söhne>", Brand.LOGO + "\"", "legal?a=1&amp;b=2")
                .doesNotContain("API Drive");
    }

    @Test
    void a_mailed_link_has_its_date_in_the_language_of_its_sender() {
        TestClient ada = invite(admin, "ada").with(LANGUAGE, "de");
        ada.write(FILES + "ada/Plan.txt", "text");
        Document link = share(ada, "ada/Plan.txt", "EndsAt", "2099-03-01T12:00:00Z");

        ada.ok("POST", "/api/drive/shares/" + link.text("Id").orElseThrow() + "/mail", "To", "kunde@example.org");

        assertThat(smtp.awaitTextTo("kunde@example.org")).contains("„Plan.txt“ mit Ihnen geteilt", "1. März 2099");
    }

    @Test
    void mail_to_an_account_follows_its_choice_and_else_its_last_sign_in() {
        signInInGerman("bob");
        signInInGerman("cy").ok("PUT", "/api/drive/account/language", "Language", "fr");

        stranger.ok("POST", "/api/drive/password-link/mail", "Email", "bob@example.org");
        stranger.ok("POST", "/api/drive/password-link/mail", "Email", "cy@example.org");

        assertThat(smtp.awaitTextTo("bob@example.org")).contains("neues Passwort", NAME);
        assertThat(smtp.awaitTextTo("cy@example.org")).contains("nouveau mot de passe");
    }

    private static TestClient signInInGerman(String name) {
        invite(admin, name).ok("PUT", "/api/drive/account/email", "Email", name + "@example.org",
                "Password", PASSWORD);
        return stranger.session(stranger.with(LANGUAGE, "de-AT")
                .json("POST", "/api/drive/session", "Name", name, "Password", PASSWORD)).documented();
    }
}
