package apidrive.drive.webhook;

import static apidrive.testing.TestAccounts.PASSWORD;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestAccounts.credential;
import static apidrive.testing.TestAccounts.invite;
import static apidrive.testing.TestAccounts.lock;
import static apidrive.testing.TestAccounts.removeInReview;
import static apidrive.testing.TestFiles.FILES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

import apidrive.DocumentedCommands;
import apidrive.api.s3.TestS3;
import apidrive.app.TestNode;
import apidrive.client.Computer;
import apidrive.common.job.Threads;
import apidrive.common.wire.Document;
import apidrive.testing.Ports;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import apidrive.testing.TestReceiver;
import apidrive.testing.TestReceiver.Request;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.FilterRule;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.QueueConfiguration;

/** Webhooks on a real node. Each test has its own accounts. */
class WebhooksIT {
    private static final String WEBHOOKS = "/api/drive/webhooks/";
    private static TestNode node;
    private static TestClient admin;

    private final TestReceiver receiver = new TestReceiver();

    @BeforeAll
    static void start() {
        node = TestNode.start(Map.of("allow-private-clouds", "true"));
        admin = administrator(node).documented();
        allowStores(node, true);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @AfterEach
    void closeReceiver() {
        receiver.close();
    }

    @Test
    void changes_through_each_protocol_arrive_with_the_tags_and_versions_of_s3() {
        try (TestS3 s3 = TestS3.on(node, "many")) {
            S3Client client = s3.client();
            String bucket = s3.newBucket();
            client.putBucketVersioning(put -> put.bucket(bucket).versioningConfiguration(to -> to.status("Enabled")));
            add(s3.person(), "many", bucket, "/");
            TestClient dav = TestClient.of(node).with("Authorization", "Bearer " + credential(s3.person(), "token"));

            PutObjectResponse put = client.putObject(to -> to.bucket(bucket).key("a b"), RequestBody.fromString("s3"));
            String marker = client.deleteObject(from -> from.bucket(bucket).key("a b")).versionId();
            client.deleteObject(from -> from.bucket(bucket).key("a b").versionId(put.versionId()));
            s3.person().write(FILES + "many/" + bucket + "/native", "native");
            dav.call("MOVE", "/dav/many/" + bucket + "/native", null, "Destination",
                    node.uri("/dav/many/" + bucket + "/dav").toString()).is(201);

            List<Request> requests = receiver.await(6);
            assertThat(requests).map(one -> one.toString().replace(bucket, "")).containsExactly("Put /a+b 2",
                    "DeleteMarkerCreated /a+b", "Delete /a+b", "Put /native 6", "Delete /native", "Copy /dav 6");
            assertThat(requests.subList(0, 3)).map(one -> one.get("s3", "object", "versionId"))
                    .containsExactly(put.versionId(), marker, put.versionId());
            assertThat("\"" + requests.get(0).get("s3", "object", "eTag") + "\"").isEqualTo(put.eTag());
            assertThat(requests.get(5).get("s3", "object", "versionId"))
                    .isEqualTo(client.headObject(of -> of.bucket(bucket).key("dav")).versionId());
        }
    }

    @Test
    void an_access_key_chooses_the_events_of_its_buckets_webhooks() {
        try (TestS3 s3 = TestS3.on(node, "keyed")) {
            S3Client client = s3.client();
            String bucket = s3.newBucket();
            String arn = s3.person().ok("POST", WEBHOOKS + "keyed", "Path", bucket, "Url", receiver.url("/"),
                    "Filters", List.of()).text("Arn").orElseThrow();
            QueueConfiguration queue = QueueConfiguration.builder().id("jpg").queueArn(arn)
                    .eventsWithStrings("s3:ObjectCreated:*").filter(filter -> filter.key(key -> key.filterRules(
                            FilterRule.builder().name("prefix").value("a&").build(),
                            FilterRule.builder().name("suffix").value(".jpg").build())))
                    .build();

            notify(client, bucket, queue);
            List.of("a&.txt", "a&.jpg")
                    .forEach(key -> client.putObject(to -> to.bucket(bucket).key(key), RequestBody.empty()));

            assertThat(receiver.await(1).get(0).get("s3", "object", "key")).isEqualTo("a%26.jpg");
            assertThatThrownBy(() -> notify(client, s3.newBucket(), queue)).hasMessageContaining("webhook add");
            assertThatThrownBy(() -> notify(client, bucket, queue.copy(to -> to.eventsWithStrings("s3:Other"))))
                    .hasMessageContaining("Status Code: 400");
            assertThatThrownBy(() -> notify(s3.limitedClient("Space", "keyed", "Path", bucket + "/"), bucket))
                    .hasMessageContaining("Status Code: 403");
            client.putBucketAcl(put -> put.bucket(bucket).acl("public-read"));
            TestClient.of(node).get("/s3/" + bucket + "?notification").is(403);
            assertThat(client.getBucketNotificationConfiguration(of -> of.bucket(bucket)).queueConfigurations())
                    .containsExactly(queue);
            notify(client, bucket);
            assertThat(s3.person().get(WEBHOOKS + "keyed").text()).contains("\"Filters\":[]");
        }
    }

    @Test
    void a_webhook_needs_a_sign_in_to_the_space_and_the_consent_of_administrators() {
        TestClient owner = invite(admin, "owner").documented();
        TestClient stranger = invite(admin, "stranger").documented();
        String url = add(owner, "owner", "", "/");
        Object[] body = {"Path", "", "Url", receiver.url("/")};

        for (TestClient other : List.of(stranger, owner.signedOut().bearer(appPassword(owner)))) {
            assertThat(List.of(other.json("POST", WEBHOOKS + "owner", body), other.get(WEBHOOKS + "owner"),
                    other.json("PATCH", url, "IsPaused", true), other.post(url + "/test"), other.post(url + "/retry"),
                    other.delete(url))).allMatch(reply -> reply.status() == (other == stranger ? 404 : 403));
        }
        stranger.delete(url.replace("owner", "stranger")).is(404);
        admin.json("POST", WEBHOOKS + "public", body).is(404);
        owner.json("POST", WEBHOOKS + "owner", "Path", "missing", "Url", receiver.url("/")).is(404);
        assertThat(owner.get(WEBHOOKS + "owner").is(200).text()).doesNotContain("Secret");
        allowStores(node, false);
        try {
            owner.json("POST", WEBHOOKS + "owner", body).is(403);
            admin.json("POST", WEBHOOKS + "owner", body).is(200);
        } finally {
            allowStores(node, true);
        }
        assertThat(receiver.drain()).isEmpty();
    }

    @Test
    void the_events_of_a_locked_account_wait_until_a_manager_resumes_its_webhook() {
        TestClient robbed = invite(admin, "robbed");
        TestClient manager = invite(admin, "manager");
        TestAccounts.createGroup(admin, "board", "robbed:manager", "manager:manager");
        String url = add(robbed, "board", "", "/thief");

        lock(admin, "robbed");

        try (TestReceiver own = new TestReceiver()) {
            manager.ok("POST", WEBHOOKS + "board", "Path", "", "Url", own.url("/"));
            for (String name : List.of("one", "two")) {
                manager.write(FILES + "board/" + name, "1");
                own.await(1);
            }
        }
        assertThat(receiver.drain()).isEmpty();
        assertThat(admin.read("/api/drive/review?account=robbed")).contains("\"webhook\"", "/thief");

        manager.json("PATCH", url, "IsPaused", false).is(204);
        assertThat(receiver.await(2)).map(Request::toString).containsExactly("Put /one 1", "Put /two 1");
    }

    @Test
    void a_webhook_stops_when_its_creator_leaves_or_is_disabled() {
        TestClient leaver = invite(admin, "leaver");
        TestAccounts.createGroup(admin, "team", "leaver:manager");
        add(leaver, "team", "", "/");
        add(leaver, "leaver", "", "/");

        admin.delete("/api/admin/accounts/team/members/leaver");
        assertThat(List.of(state("team"), state("leaver"))).containsExactly("stopped", "active");

        admin.ok("PUT", "/api/admin/accounts/leaver", "IsDisabled", true);
        assertThat(state("leaver")).isEqualTo("stopped");
        removeInReview(admin, "account=leaver&kind=webhook");
        assertThat(admin.get(WEBHOOKS + "team").text()).doesNotContain("Url");
        admin.delete("/api/admin/accounts/leaver").is(204);
    }

    @Test
    void the_command_line_and_the_documented_receiver_work_together(@TempDir Path folder) throws IOException {
        TestClient web = invite(admin, "python");
        web.write(FILES + "python/b/earlier.jpg", "1");
        Computer computer = Computer.login(folder, node.uri(""), "python");
        String password = "--login-password-file=" + computer.file(PASSWORD);
        int port = Ports.next();
        String[] added = computer.ok("webhook", "add", "drive:/b", "http://127.0.0.1:" + port, "--suffix", ".jpg",
                password).split("\\s+");
        String id = added[1];
        assertThat(computer.fails("webhook", "test", id, password)).contains("cannot be reached");
        computer.ok("webhook", "pause", id, password);
        List.of("a.txt", "a%20b+.jpg").forEach(name -> web.write(FILES + "python/b/" + name, "1"));
        assertThat(computer.ok("webhook", password)).contains(id, "drive:@python/b/", "paused");

        Path printed = folder.resolve("printed");
        ProcessBuilder python = new ProcessBuilder("python3", "-c",
                DocumentedCommands.page("use/webhooks.md").split("```python\n")[1].split("```")[0],
                Integer.toString(port)).redirectOutput(printed.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        python.environment().put("WEBHOOK_SECRET", added[5]);
        Process example = python.start();
        try {
            await(() -> web.ok("POST", WEBHOOKS + "python/" + id + "/test").text("Error").isEmpty());
            computer.ok("webhook", "resume", id, password);
            await(() -> Files.readString(printed).equals("ObjectCreated:Put a b+.jpg\n"));
            TestClient.of(URI.create("http://127.0.0.1:" + port)).post("/", "{}", "webhook-id", "1",
                    "webhook-timestamp", "" + Instant.now().getEpochSecond(), "webhook-signature", "v1,AA").is(401);
        } finally {
            example.destroyForcibly();
        }
        computer.ok("webhook", "retry", id, password);
        computer.ok("webhook", "remove", id, password);
        assertThat(web.get(WEBHOOKS + "python").text()).doesNotContain(id);
    }

    /** Returns the path of the new webhook in the API. */
    private String add(TestClient person, String space, String folder, String path) {
        Document added = person.documented().ok("POST", WEBHOOKS + space, "Path", folder, "Url", receiver.url(path));
        return WEBHOOKS + space + "/" + added.text("Id").orElseThrow();
    }

    private static void notify(S3Client client, String bucket, QueueConfiguration... queues) {
        client.putBucketNotificationConfiguration(
                put -> put.bucket(bucket).notificationConfiguration(to -> to.queueConfigurations(queues)));
    }

    private static String state(String space) {
        List<?> all = (List<?>) admin.ok("GET", WEBHOOKS + space).get("Webhooks").orElseThrow();
        return ((Document) all.get(0)).text("State").orElseThrow();
    }

    private static <E extends Exception> void await(Threads.Condition<E> condition) throws E {
        assertThat(Threads.await(Duration.ofMinutes(2), Duration.ofMillis(50), condition)).isTrue();
    }
}
