package apidrive.directory.features.news;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static apidrive.testing.TestFiles.share;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.app.TestNode;
import apidrive.common.brand.Brand;
import apidrive.common.config.NodeConfig;
import apidrive.common.language.Language;
import apidrive.common.mail.Mail;
import apidrive.common.mail.Mailer;
import apidrive.common.sql.Database;
import apidrive.directory.base.path.FilePath;
import apidrive.directory.people.mail.MailStatus;
import apidrive.testing.Ports;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.MimeMessage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The news on the page, and the e-mails about them through a real mail server. */
class NewsTest {
    private static final String NEWS = "/api/drive/account/news";
    private static final URI URL = URI.create("https://drive.example");
    private static final NewsMail TO_ADA = new NewsMail("ada@example.org", Language.ENGLISH, "API Drive", URL);

    private static GreenMail smtp;
    private static TestNode node;
    private static TestClient admin;
    private static TestClient stranger;
    private static TestClient ada;
    private static Mailer mailer;
    private static NewsMailJob job;

    @BeforeAll
    static void start() {
        ServerSetup setup = new ServerSetup(Ports.next(), "127.0.0.1", "smtp");
        setup.setServerStartupTimeout(20_000);
        smtp = new GreenMail(setup);
        smtp.start();
        node = TestNode.start();  // without a mail server, so that only the steps of the tests send
        admin = administrator(node);
        stranger = TestClient.of(node);
        ada = person("ada");
        mailer = new Mailer(() -> Optional.of(new NodeConfig.Smtp(URI.create("smtp://127.0.0.1:" + setup.getPort()),
                null, "drive@example.org")), new MailStatus(new Database(node.directory().runner())),
                () -> Brand.DEFAULT, URL);
        job = new NewsMailJob(new Database(node.directory().runner()), () -> true, mailer, URL);
    }

    @AfterAll
    static void stop() {
        mailer.close();
        node.close();
        smtp.stop();
    }

    @Test
    void the_members_of_a_group_hear_of_a_share_once() {
        TestClient bob = person("bob");
        admin.ok("POST", "/api/admin/accounts", "Name", "team", "IsGroup", true);
        List.of("ada", "bob").forEach(name -> admin.ok("PUT", "/api/admin/accounts/team/members/" + name));
        ada.write(FILES + "ada/Plans/budget.ods", "text");
        share(ada, "ada/Plans/", "With", "team");
        share(ada, "ada/Plans/budget.ods", "With", "bob");
        ada.ok("DELETE", "/api/drive/shares/" + share(ada, "ada/", "With", "bob").text("Id").orElseThrow());

        assertThat(mailsAfter(0, "bob")).isEmpty();
        assertThat(mailsAfter(3, "bob")).singleElement().asString().contains("“ada” has shared the folder “Plans”",
                "the file “budget”", URL + "/drive/#received").doesNotContain("the folder “ada”");
        assertThat(mailsAfter(60, "bob")).hasSize(1);
        assertThat(mailsAfter(0, "ada")).isEmpty();
        assertThat(bob.get(NEWS).all("Shares.Path")).containsExactly("Plans/budget.ods", "Plans/");
    }

    @Test
    void a_manager_hears_once_of_links_that_have_stopped() {
        person("max");
        TestClient lea = person("lea");
        TestAccounts.createGroup(admin, "sales", "max:manager", "lea:editor");
        createLink(lea, "sales/");

        admin.ok("DELETE", "/api/admin/accounts/sales/members/lea");

        assertThat(mailsAfter(3, "max")).singleElement().asString().contains("1 link has stopped in “sales”");
        assertThat(mailsAfter(60, "max")).hasSize(1);
    }

    @Test
    void many_dropped_files_make_at_most_six_mails_a_day() {
        TestClient cy = person("cy");
        cy.write(FILES + "cy/Inbox/", "");
        String link = createLink(cy, "cy/Inbox/", "Rights", List.of("add"));
        IntStream.range(0, 20).forEach(_ -> stranger.put(link + "/cv", "text", "Apidrive-Sender", "Kim").is(201));

        assertThat(mailsAfter(3, "cy")).singleElement().asString()
                .contains("20 files have arrived in the folder “Inbox” from “Kim”.");
        stranger.write(link + "/cv", "text");
        assertThat(mailsAfter(3, "cy")).hasSize(1);
        for (int round = 0; round < 8; round++) {
            stranger.write(link + "/cv", "text");
            mailsAfter(16, "cy");
        }
        assertThat(mailsAfter(0, "cy")).hasSize(6);
        assertThat(mailsAfter(24 * 60, "cy")).hasSize(7).last().asString().contains("3 files have arrived");
        assertThat(cy.get(NEWS).one("Arrivals.Files")).isEqualTo("29");
    }

    @Test
    void no_mail_is_sent_about_news_that_are_seen_or_unwanted() {
        TestClient dan = person("dan");
        TestClient eve = person("eve");
        eve.ok("PUT", "/api/drive/account/notifications", "MailsShares", false);
        List.of("dan", "eve").forEach(name -> share(ada, "ada/", "With", name));

        dan.ok("POST", NEWS + "/seen", "Until", dan.get(NEWS).one("Until"));

        assertThat(mailsAfter(3, "dan")).isEmpty();
        assertThat(mailsAfter(0, "eve")).isEmpty();
        assertThat(dan.get(NEWS).all("Shares.Id")).isEmpty();
        assertThat(eve.get(NEWS).all("Shares.Id")).hasSize(1);
        stranger.write(createLink(eve, "eve/", "Rights", List.of("add")) + "/cv", "text");
        assertThat(mailsAfter(3, "eve")).singleElement().asString().contains("1 file has").doesNotContain("shared");
    }

    @Test
    void news_come_in_the_language_that_the_person_chose() {
        person("uta").ok("PUT", "/api/drive/account/language", "Language", "de");
        share(ada, "ada/", "With", "uta");

        assertThat(mailsAfter(3, "uta")).singleElement().asString().contains("„ada“ hat den Ordner „ada“");
    }

    @Test
    void names_a_whole_space_by_its_display_name() {
        News news = new News(List.of(), List.of(new News.Arrival(FilePath.parse("koln", ""), 1, List.of(),
                Instant.EPOCH)), List.of(new News.Stop("koln", "Ada", 1, Instant.EPOCH)));

        assertThat(TO_ADA.of(news, Map.of("koln", "Projekte Köln")).toString())
                .contains("the folder “Projekte Köln”", "stopped in “Projekte Köln”").doesNotContain("koln");
    }

    @Test
    void a_name_cannot_pose_as_a_link_or_as_our_text() {
        FilePath folder = FilePath.parse("ada", "x”.\r\n\r\nBcc: a@evil．com\u202e/");
        News news = new News(List.of(), List.of(new News.Arrival(folder, 1_000,
                List.of("https://evil.com/\u02ee <b>''", "é".repeat(64)), Instant.EPOCH)), List.of());

        Mail mail = TO_ADA.of(news, Map.of());

        assertThat(mail.subject()).isEqualTo("Files have arrived in API Drive");
        assertThat(mail.paragraphs().get(0)).isEqualTo("1,000 files have arrived in the folder “x Bcc a evil com” "
                + "from “https evil com b”, “" + "é".repeat(40) + "…”.");
    }

    private static TestClient person(String name) {
        TestClient person = invite(admin, name);
        node.directory().execute("UPDATE directory.account SET email = name || '@example.org' WHERE NOT is_group");
        return person;
    }

    /** Makes all rows older, runs the job, and returns the texts of all e-mails that the person has ever got. */
    private static List<String> mailsAfter(int minutes, String name) {
        node.directory().execute("""
                UPDATE directory.share SET created_at = created_at - AGE;
                UPDATE directory.change SET logged_at = logged_at - AGE;
                UPDATE directory.link_stop SET stopped_at = stopped_at - AGE;
                UPDATE directory.notification SET seen_until = seen_until - AGE, mailed_until = mailed_until - AGE,
                       sent_at = ARRAY(SELECT unnest(sent_at) - AGE)"""
                .replace("AGE", "interval '" + minutes + " minutes'"));
        job.step(Instant.now());
        CompletableFuture<Void> sent = new CompletableFuture<>();
        mailer.offer(() -> {
            sent.complete(null);
            return Optional.empty();
        });
        sent.join();
        return Stream.of(smtp.getReceivedMessages())
                .filter(mail -> GreenMailUtil.getHeaders(mail).contains("To: " + name + "@")).map(NewsTest::text)
                .toList();
    }

    private static String text(MimeMessage mail) {
        try {
            return ((Multipart) mail.getContent()).getBodyPart(0).getContent().toString();
        } catch (IOException | MessagingException e) {
            throw new IllegalStateException(e);
        }
    }
}
