package apidrive.app;

import static apidrive.testing.TestAccounts.appPassword;
import static apidrive.testing.TestFiles.FILES;
import static apidrive.testing.TestFiles.random;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import apidrive.api.s3.TestS3;
import apidrive.common.sql.Database;
import apidrive.common.sql.Sql;
import apidrive.common.sql.SqlFailure;
import apidrive.testing.Reply;
import apidrive.testing.TestClient;
import apidrive.testing.TestDatabase;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * The directory's synchronous standby is missing, and the wait of each commit is cancelled: commits are visible, but
 * not confirmed. The other databases of the server do not wait, because their {@code synchronous_commit} is off.
 */
class UnknownOutcomeTest {
    /** These commits do not wait, as if the standby had confirmed them. */
    private static final String CONFIRMED = """
            CREATE FUNCTION public.confirm() RETURNS trigger LANGUAGE plpgsql
                AS $$ BEGIN SET LOCAL synchronous_commit = local; RETURN NULL; END $$;
            CREATE TRIGGER confirm AFTER INSERT OR UPDATE ON directory.heartbeat EXECUTE FUNCTION public.confirm();
            CREATE TRIGGER confirm AFTER UPDATE ON directory.job_lock EXECUTE FUNCTION public.confirm();
            CREATE TRIGGER confirm AFTER UPDATE ON directory.guarded_clock EXECUTE FUNCTION public.confirm();
            CREATE TRIGGER confirm AFTER INSERT ON directory.entry FOR EACH ROW WHEN (NEW.key LIKE 'confirmed%')
                EXECUTE FUNCTION public.confirm()""";
    private static final String END_WAITS = "SELECT %s(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
    private static final String CANCEL = "pg_cancel_backend";
    private static final String CREDENTIALS = "/api/drive/account/credentials";

    private static final ScheduledExecutorService DBA = Executors.newSingleThreadScheduledExecutor();
    private static volatile String endOfWait = CANCEL;
    private static TestDatabase directory;
    private static TestNode node;
    private static TestS3 s3;
    private static TestClient browser;
    private static TestClient dav;
    private static String bucket;
    private static String credential;

    @BeforeAll
    static void loseTheStandby() {
        directory = TestDatabase.migrated();
        directory.execute(CONFIRMED);
        directory.executeOutside("ALTER DATABASE " + directory.name() + " SET synchronous_commit = on");
        node = TestNode.start(directory.directorySettings());
        s3 = TestS3.on(node, "ada");
        browser = s3.person();
        bucket = s3.newBucket();
        s3.client().putObject(put -> put.bucket(bucket).key("deleted"), RequestBody.fromString("s3"));
        dav = browser.signedOut().basic(appPassword(browser)).under("/dav/ada/");
        dav.put("deleted", "dav").is(201);
        browser.put(FILES + "ada/native", "native").is(201);
        credential = browser.ok("POST", CREDENTIALS, "Kind", "app-password", "Name", "old").text("Id").orElseThrow();

        Database superuser = new Database(directory.superuser());
        DBA.scheduleWithFixedDelay(() -> superuser.update(END_WAITS.formatted(endOfWait)), 0, 50,
                TimeUnit.MILLISECONDS);
        directory.executeOutside("ALTER SYSTEM SET synchronous_standby_names = 'missing'");
        directory.executeOutside("SELECT pg_reload_conf()");
        Awaitility.await().pollDelay(Duration.ZERO).until(() -> dav.delete("never-there").status() == 503);
    }

    @AfterEach
    void cancelAgain() {
        endOfWait = CANCEL;
    }

    @AfterAll
    static void stop() {
        directory.executeOutside("ALTER SYSTEM RESET synchronous_standby_names");
        directory.executeOutside("SELECT pg_reload_conf()");
        DBA.shutdownNow();
        s3.close();
        node.close();
        directory.close();
    }

    @Test
    void a_cancelled_commit_fails_as_an_outage_with_or_without_autocommit() {
        Database database = new Database(directory.runner());
        String write = "UPDATE directory.identity SET epoch = epoch RETURNING epoch";

        assertUnknown(() -> database.run(connection -> Sql.run(connection, write)));
        assertUnknown(() -> database.update(write));
        assertUnknown(() -> database.first(write, _ -> true));
    }

    @ParameterizedTest
    @ValueSource(strings = {CANCEL, "pg_terminate_backend"})
    void an_upload_with_an_unknown_outcome_gets_503_and_keeps_its_bytes(String function) {
        endOfWait = function;
        byte[] bytes = random(100_000);
        long releases = directory.number("SELECT count(*) FROM directory.pending_release");

        assertUnavailable(dav.put(function, bytes));

        endOfWait = CANCEL;
        assertThat(directory.number("SELECT count(*) FROM directory.pending_release")).isEqualTo(releases);
        Awaitility.await().until(() -> dav.get(function).status() == 200);
        assertThat(dav.get(function).bytes()).isEqualTo(bytes);
    }

    @Test
    void webdav_does_not_acknowledge_a_repetition_that_finds_nothing_to_do() {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertUnavailable(dav.delete("deleted"));
            assertUnavailable(dav.call("MKCOL", "folder", null));
            assertUnavailable(dav.put("once", "text", "If-None-Match", "*"));

            dav.get("deleted").is(404);
            dav.get("once").is(200);
        }
    }

    @Test
    void the_native_api_does_not_acknowledge_a_repeated_deletion_or_revocation() {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertUnavailable(browser.delete(FILES + "ada/native"));
            Reply revocation = browser.delete(CREDENTIALS + "/" + credential);

            assertUnavailable(revocation);
            assertThat(revocation.problem()).isEqualTo("outcome-unknown");
            assertThat(browser.get(CREDENTIALS).text()).doesNotContain(credential);
        }
    }

    @Test
    void s3_does_not_acknowledge_a_repeated_deletion() {
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> s3.client().deleteObject(delete -> delete.bucket(bucket).key("deleted")))
                    .isInstanceOfSatisfying(S3Exception.class, refusal -> {
                        assertThat(refusal.awsErrorDetails().errorCode()).isEqualTo("ServiceUnavailable");
                        assertThat(refusal.awsErrorDetails().sdkHttpResponse().headers()).containsKey("Retry-After");
                    });
            dav.get(bucket + "/deleted").is(404);
        }
    }

    @Test
    void a_request_that_has_written_needs_no_second_commit() {
        dav.put("confirmed-dav", random(100_000)).is(201);
        dav.call("MKCOL", "confirmed-folder", null).is(201);
        browser.put(FILES + "ada/confirmed-native", "text").is(201);
        s3.client().putObject(put -> put.bucket(bucket).key("confirmed-s3"), RequestBody.fromString("text"));
    }

    @Test
    void single_chunks_and_strangers_cause_no_commit_in_the_directory() {
        assertThat(browser.postJson("/api/drive/store", "{\"Data\":\"AQID\"}").status()).isLessThan(300);
        dav.signedOut().delete("deleted").is(401);
    }

    private static void assertUnavailable(Reply reply) {
        assertThat(reply.is(503).header("Retry-After")).isNotEmpty();
    }

    private static void assertUnknown(Runnable commit) {
        assertThatThrownBy(commit::run).isInstanceOfSatisfying(SqlFailure.class,
                failure -> assertThat(failure.is("08007") && failure.isOutage()).isTrue());
    }
}
