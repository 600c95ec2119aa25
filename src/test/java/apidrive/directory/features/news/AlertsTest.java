package apidrive.directory.features.news;

import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.createLink;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.common.wire.Document;
import apidrive.directory.base.secret.TokenText;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestMailServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** Each test has a person with a laptop, and the files 0 to 50 in the folder {@code docs}. */
class AlertsTest {
    private static final String ACCOUNT = "/api/drive/account/";
    private static final String OVERVIEW = "/api/admin/alerts";
    private static final int MANY = AlertJob.MAX_FILES + 1;

    private static TestMailServer mail;
    private static TestNode node;
    private static TestClient admin;

    private String name;
    private String docs;
    private TestClient owner;
    private TestClient laptop;
    private String laptopId;

    @BeforeAll
    static void start() {
        mail = new TestMailServer();
        node = TestNode.startWithMovableClock(mail.settings());
        admin = administrator(node).documented();
    }

    @AfterAll
    static void stop() {
        node.close();
        mail.close();
    }

    @BeforeEach
    void createPerson() {
        name = "p" + UUID.randomUUID().toString().substring(0, 8);
        docs = FILES + name + "/docs/";
        owner = person(name);
        String secret = credential(owner, "app-password", "Name", "Laptop");
        laptop = TestClient.of(node).basic(secret);
        laptopId = TokenText.parse(secret).orElseThrow().id().toString();
        many(i -> owner.write(docs + i, "old"));
    }

    @Test
    void the_owner_the_managers_and_the_overview_get_one_alert() {
        TestClient manager = person(name + "-manager");
        TestClient editor = person(name + "-editor");
        String team = FILES + group("-team", name + "-manager:manager", name + "-editor:editor") + "/";
        owner.write(team + "plan", "old");

        laptop.write(team + "plan", "locked");
        IntStream.range(0, 49).forEach(i -> laptop.write(docs + i, "locked"));
        laptop.write(docs + 0, "locked twice");
        assertThat(alerts(owner)).isEmpty();
        laptop.write(docs + 49, "locked");
        assertThat(alerts(owner)).hasSize(1);
        many(i -> laptop.write(docs + i, "locked again"));
        Document alert = onlyAlert(owner);
        owner.ok("DELETE", ACCOUNT + "credentials/" + laptopId);

        assertThat(onlyAlert(manager).members()).isEqualTo(alert.members()).containsEntry("Actor", laptopId)
                .containsEntry("Kind", "key").containsEntry("Name", "Laptop").containsEntry("Owner", name);
        assertThat(alerts(editor)).isEmpty();
        assertThat(admin.get(OVERVIEW).all("Actor")).containsOnlyOnce(laptopId);
        for (String reader : List.of(name, name + "-manager")) {
            assertThat(mails(reader)).singleElement().asString().contains("The key “Laptop”", "is “" + name + "”",
                    "/drive/#undo=" + laptopId + "&since=" + alert.text("Since").orElseThrow() + "&disconnect=1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"upload and delete", "overwrite and rename", "move onto", "copy onto", "save", "WebDAV"})
    void each_way_to_destroy_files_counts(String way) {
        many(i -> {
            String file = docs + i;
            laptop.write(way.equals("overwrite and rename") ? file : file + ".tmp", "locked");
            Reply last = switch (way) {
                case "upload and delete" -> laptop.delete(file);
                case "overwrite and rename" -> laptop.post(file + "?move=docs/" + i + ".locked");
                case "move onto" -> laptop.post(file + ".tmp?overwrite&move=docs/" + i);
                case "copy onto" -> laptop.post(file + ".tmp?overwrite&copy=docs/" + i);
                case "save" -> {
                    laptop.ok("POST", file + "?trash");
                    yield laptop.post(file + ".tmp?move=docs/" + i);
                }
                default -> laptop.delete("/dav/" + name + "/docs/" + i);
            };
            assertThat(last.status()).as(last::toString).isBetween(200, 204);
            if (i == MANY - 2) {
                assertThat(alerts(owner)).isEmpty();
            }
        });

        assertThat(alerts(owner)).hasSize(1);
    }

    @Test
    void the_alert_begins_with_the_uploads_and_after_earlier_work() {
        laptop.write(docs + "honest", "text");
        node.advanceClock(Duration.ofMinutes(3));
        many(i -> {
            laptop.write(docs + i + ".locked", "locked");
            node.advanceClock(Duration.ofSeconds(20));
        });
        many(i -> laptop.ok("POST", docs + i + "?trash"));

        Instant since = Instant.parse(onlyAlert(owner).text("Since").orElseThrow());

        assertThat(owner.get(docs + "?at=" + since).all("Entries.Name")).hasSize(MANY + 1).contains("honest");
    }

    @Test
    void files_that_are_older_than_the_log_count_too() {
        awaitJobs(node);
        node.directory().update("""
                UPDATE directory.change SET entry = NULL
                 WHERE space = (SELECT space FROM directory.space WHERE name = ?)""", name);

        many(i -> laptop.write(docs + i, "locked"));

        assertThat(alerts(owner)).hasSize(1);
    }

    @Test
    void only_the_files_of_ten_minutes_count_together() {
        IntStream.range(0, 25).forEach(i -> laptop.write(docs + i, "one"));
        node.advanceClock(Duration.ofMinutes(11));
        IntStream.range(25, MANY).forEach(i -> laptop.write(docs + i, "one"));
        assertThat(alerts(owner)).isEmpty();

        node.advanceClock(Duration.ofMinutes(5));
        IntStream.range(0, 25).forEach(i -> laptop.write(docs + i, "two"));

        assertThat(alerts(owner)).hasSize(1);
    }

    @Test
    void a_second_alert_comes_after_a_day_and_both_expire() {
        many(i -> laptop.write(docs + i, "one"));
        assertThat(alertsOnOverview()).isOne();
        node.advanceClock(Duration.ofHours(23));
        many(i -> laptop.write(docs + i, "two"));
        assertThat(alertsOnOverview()).isOne();
        node.advanceClock(Duration.ofHours(1));
        many(i -> laptop.write(docs + i, "three"));
        assertThat(alertsOnOverview()).isEqualTo(2);

        node.advanceClock(Duration.ofDays(15));
        admin = administrator(node).documented();
        admin.ok("POST", "/api/admin/clock/confirm", "Now", node.now().toString());

        await().until(() -> node.jobs().runNow("alerts") && alertsOnOverview() == 0);
        assertThat(node.directory().number("SELECT count(*) FROM directory.alert_file")).isZero();
    }

    @Test
    void the_managers_of_a_space_that_is_hit_later_get_the_alert() {
        TestClient manager = person(name + "-manager");
        String plan = FILES + group("-team", name + "-manager:manager") + "/plan";
        owner.write(plan, "old");
        many(i -> laptop.write(docs + i, "locked"));
        assertThat(alerts(manager)).isEmpty();

        laptop.write(plan, "locked");

        assertThat(onlyAlert(manager).text("Id")).isEqualTo(onlyAlert(owner).text("Id"));
    }

    @Test
    void a_link_raises_one_whatever_name_it_gives() {
        String link = createLink(owner, name + "/docs/", "Rights", List.of("see", "read", "add", "change", "delete"));

        many(i -> TestClient.of(node).with("Apidrive-Sender", "another space").ok("DELETE", link + "/" + i));

        assertThat(onlyAlert(owner).members()).containsEntry("Kind", "link").containsEntry("Name", "docs")
                .containsEntry("Owner", name);
    }

    @Test
    void a_sign_in_by_password_raises_one_and_cannot_hide_it() {
        TestClient thief = TestClient.of(node).bearer(TestAccounts.jwt(owner));
        many(i -> thief.ok("DELETE", docs + i));
        Document alert = onlyAlert(owner);

        thief.ok("POST", ACCOUNT + "news/seen", "Until", thief.get(ACCOUNT + "news").one("Until"));
        thief.delete(ACCOUNT + "alerts/" + alert.text("Id").orElseThrow()).is(403);
        thief.put(ACCOUNT + "notifications/muted/" + alert.text("Actor").orElseThrow(), "").is(404);

        assertThat(onlyAlert(owner).text("Kind")).contains("browser");
        assertThat(mails(name)).hasSize(1);
    }

    @Test
    void each_reader_dismisses_only_the_own_notice() {
        many(i -> laptop.write(docs + i, "locked"));
        String id = onlyAlert(owner).text("Id").orElseThrow();
        laptop.delete(ACCOUNT + "alerts/" + id).is(403);
        person(name + "-other").delete(ACCOUNT + "alerts/" + id).is(404);

        owner.ok("DELETE", ACCOUNT + "alerts/" + id);
        assertThat(alerts(owner)).isEmpty();
        assertThat(alertsOnOverview()).isOne();
        admin.ok("DELETE", OVERVIEW + "/" + id);

        assertThat(alertsOnOverview()).isZero();
        assertThat(mails(name)).hasSize(1);
    }

    @Test
    void an_administrators_token_cannot_dismiss_its_own_alert() {
        String secret = TestAccounts.administratorToken(node);
        TestClient thief = TestClient.of(node).bearer(secret);
        TestClient session = thief.session(thief.signedOut().json("POST", "/api/admin/session", "Token", secret));
        many(i -> thief.write(docs + i, "locked"));
        String id = onlyAlert(owner).text("Id").orElseThrow();

        thief.delete(OVERVIEW + "/" + id).is(403);
        session.delete(OVERVIEW + "/" + id).is(403);

        assertThat(admin.get(OVERVIEW).all("Id")).contains(id);
    }

    @Test
    void the_owner_turns_alerts_off_and_on_for_one_credential() {
        String muted = ACCOUNT + "notifications/muted/" + laptopId;
        laptop.put(muted, "").is(403);
        person(name + "-other").put(muted, "").is(404);

        owner.ok("PUT", muted);
        many(i -> laptop.write(docs + i, "one"));
        assertThat(alerts(owner)).isEmpty();
        assertThat(owner.get(ACCOUNT + "notifications").all("Muted")).containsExactly(laptopId);
        owner.ok("DELETE", muted);
        many(i -> laptop.write(docs + i, "two"));

        assertThat(alerts(owner)).hasSize(1);
    }

    @Test
    void a_first_sync_and_temporary_files_raise_none() {
        many(i -> {
            laptop.write(docs + i, "old");
            laptop.write(docs + "new/" + i, "");
            laptop.write(docs + "new/" + i, "as Explorer writes it");
            laptop.write(docs + "lock" + i, "temporary");
            laptop.ok("DELETE", docs + "lock" + i);
        });

        assertThat(alerts(owner)).isEmpty();
    }

    @Test
    void moves_and_the_deletion_of_a_folder_raise_none() {
        String team = group("-team");
        many(i -> {
            owner.write(docs + i, "second version");
            laptop.ok("POST", docs + i + "?move=docs/renamed" + i);
            laptop.ok("POST", docs + "renamed" + i + "?space=" + team + "&move=docs/" + i);
        });
        laptop.ok("POST", FILES + team + "/docs/?trash");

        assertThat(alerts(owner)).isEmpty();
    }

    @Test
    void deleting_in_the_browser_and_rewinding_raise_none() {
        Instant before = node.now();
        many(i -> laptop.write(docs + "new" + i, "new"));
        many(i -> owner.ok("POST", docs + i + "?trash"));
        node.advanceClock(Duration.ofMinutes(11));

        owner.ok("POST", docs + "?rewind=" + before);
        await().until(() -> owner.get(docs).all("Entries.Name"), names -> names.size() == MANY && names.contains("0"));

        assertThat(alerts(owner)).isEmpty();
    }

    /** Has its own node, because a signature must have the time of the node. */
    @Test
    void a_key_raises_one_only_by_destroying_files_outside_s3_buckets() {
        try (TestS3 alice = TestS3.start(); S3Client earlier = alice.limitedClient()) {
            S3Client s3 = alice.client();
            String bucket = alice.newBucket();
            many(i -> {
                earlier.putObject(put -> put.bucket(bucket).key("pack" + i), RequestBody.fromString("x"));
                s3.deleteObject(delete -> delete.bucket(bucket).key("pack" + i));
                alice.person().write(FILES + "alice/docs/" + i, "old");
                alice.person().write(FILES + "alice/docs/kept" + i, "old");
                s3.copyObject(copy -> copy.sourceBucket("docs").sourceKey("" + i).destinationBucket("docs")
                        .destinationKey("moved" + i));
                s3.deleteObject(delete -> delete.bucket("docs").key("" + i));
            });
            awaitJobs(alice.node());
            assertThat(alice.person().get(ACCOUNT + "news").all("Alerts.Id")).isEmpty();

            many(i -> s3.deleteObject(delete -> delete.bucket("docs").key("kept" + i)));
            awaitJobs(alice.node());

            assertThat(alice.person().get(ACCOUNT + "news").one("Alerts.Actor")).isEqualTo(alice.key().accessKeyId());
        }
    }

    private static void many(IntConsumer change) {
        IntStream.range(0, MANY).forEach(change);
    }

    private static TestClient person(String name) {
        TestClient person = TestAccounts.invite(admin, name).documented();
        node.directory().update("UPDATE directory.account SET email = name || '@example.org' WHERE name = ?", name);
        return person;
    }

    /** Creates a group in which the owner of the laptop is an editor, and returns its name. */
    private String group(String suffix, String... members) {
        TestAccounts.createGroup(admin, name + suffix, members);
        admin.ok("PUT", "/api/admin/accounts/" + name + suffix + "/members/" + name);
        return name + suffix;
    }

    private static Document onlyAlert(TestClient reader) {
        assertThat(alerts(reader)).hasSize(1);
        return alerts(reader).get(0);
    }

    private static List<Document> alerts(TestClient reader) {
        awaitJobs(node);
        return reader.ok("GET", ACCOUNT + "news").documents("Alerts");
    }

    private long alertsOnOverview() {
        awaitJobs(node);
        return admin.get(OVERVIEW).all("Actor").stream().filter(laptopId::equals).count();
    }

    private static void awaitJobs(TestNode node) {
        await().until(() -> node.jobs().runNow("fold") && node.jobs().runNow("alerts") && node.directory().number("""
                SELECT (SELECT count(*) FROM directory.change WHERE position = 0) + count(*)
                  FROM directory.alert_queue""") == 0);
    }

    private static List<String> mails(String name) {
        return await().until(() -> {
            node.jobs().runNow("news-mail");
            return mail.textsTo(name + "@example.org");
        }, texts -> !texts.isEmpty());
    }
}
