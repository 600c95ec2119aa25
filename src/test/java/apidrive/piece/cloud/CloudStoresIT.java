package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_FULL;
import static apidrive.testing.TestAccounts.administrator;
import static apidrive.testing.TestAccounts.allowStores;
import static apidrive.testing.TestAccounts.invite;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import apidrive.app.TestNode;
import apidrive.common.problem.ProblemException;
import apidrive.common.wire.Document;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.directory.features.store.StoreUsage;
import apidrive.piece.ByteStore;
import apidrive.piece.ByteStoreContract;
import apidrive.testing.Ports;
import apidrive.testing.Reply;
import apidrive.testing.TestAccounts;
import apidrive.testing.TestClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Buckets and WebDAV folders as stores, on the S3 and WebDAV servers of a real node. */
class CloudStoresIT {
    private static final String CLOUDS = "/api/drive/storage/clouds";

    private static TestNode node;
    private static TestBucket bucket;
    private static TestClient ada;
    private static CloudHttp http;

    @BeforeAll
    static void start() {
        node = TestNode.start(TestBucket.SETTINGS);
        allowStores(node, true);
        bucket = new TestBucket(node);
        ada = invite(administrator(node), "ada");
        http = new CloudHttp(true, InetAddress::getAllByName, Duration.ofMinutes(1));
    }

    @BeforeEach
    void renewSignIn() {
        TestAccounts.setSignInAge(node, "ada", Duration.ZERO);
    }

    @AfterAll
    static void stop() {
        http.close();
        bucket.close();
        node.close();
    }

    /** What holds for both kinds, beyond the contract. */
    abstract static class Contract extends ByteStoreContract {
        /** Returns a new store in a bucket of the server at {@code url}. */
        abstract ByteStore open(String url, TestBucket in);

        @Override
        protected ByteStore store() {
            return open(node.uri("").toString(), bucket);
        }

        @Override
        protected ByteStore unreachableStore() {
            return open("http://127.0.0.1:" + Ports.next(), bucket);
        }

        @Test
        void two_stores_in_one_bucket_do_not_see_each_other() {
            ByteStore other = store();
            UUID key = UUID.randomUUID();

            store().put(key, bytes(1));

            assertThat(keys(other)).isEmpty();
            assertThat(other.get(key)).isEmpty();
        }

        @Test
        void a_used_up_quota_is_a_full_store() {
            try (TestBucket small = new TestBucket(node)) {
                setQuota(small, 100);
                ByteStore store = open(node.uri("").toString(), small);

                assertThatThrownBy(() -> store.put(UUID.randomUUID(), bytes(101))).isInstanceOfSatisfying(
                        ProblemException.class, failure -> assertThat(failure.problem()).isEqualTo(STORE_FULL));
            }
        }
    }

    @Nested
    class Bucket extends Contract {
        @Override
        ByteStore open(String url, TestBucket in) {
            return new S3Store(http, new StoreAddress(UUID.randomUUID(), StoreKind.S3,
                    Map.of("Url", url + "/s3", "Bucket", in.name(), "Region", "us-east-1")),
                    () -> Map.of("AccessKey", in.s3().key().accessKeyId(), "SecretKey", secret(in)));
        }
    }

    @Nested
    class WebDav extends Contract {
        @Override
        ByteStore open(String url, TestBucket in) {
            return new WebDavStore(http, new StoreAddress(UUID.randomUUID(), StoreKind.WEBDAV,
                    Map.of("Url", url + "/dav/" + in.account())), () -> Map.of("User", "any", "Password", secret(in)));
        }

        @Test
        void reports_the_quota_of_the_server() {
            try (TestBucket small = new TestBucket(node)) {
                setQuota(small, 5_000);
                ByteStore store = open(node.uri("").toString(), small);

                store.put(UUID.randomUUID(), bytes(300));

                assertThat(store.usage()).isEqualTo(new StoreUsage(Optional.of(5_000L), 300));
            }
        }
    }

    @Test
    void adds_a_bucket_with_encrypted_credentials_and_leaves_no_test_piece() {
        UUID id = bucket.addTo(ada, "ada", "first");

        assertThat(node.database().texts("SELECT s::text FROM directory.store s WHERE store = '" + id + "'"))
                .singleElement().asString().contains(bucket.name()).doesNotContain(secret(bucket));
        assertThat(bucket.objects()).noneMatch(key -> key.contains(id.toString()));
        assertThat(ada.json("POST", CLOUDS, bucket.request("Space", "ada", "Name", "first")).status()).isEqualTo(409);
    }

    @Test
    void an_administrator_adds_a_shared_webdav_server() {
        Document store = administrator(node).ok("POST", CLOUDS, "IsShared", true, "Kind", "webdav", "Name",
                "nas", "Url", node.uri("/dav/" + bucket.account() + "/").toString(), "User", "any", "Password",
                secret(bucket));

        assertThat(node.database().texts("SELECT store::text FROM directory.store WHERE space IS NULL"))
                .contains(store.text("Id").orElseThrow());
    }

    @Test
    void calls_no_cloud_for_a_caller_without_the_right() {
        try (TestServer server = new TestServer(call -> call.answer(500))) {
            Function<Object[], Integer> status = request -> ada.json("POST", CLOUDS, request).status();

            assertThat(status.apply(bucket.request("Space", bucket.account(), "Name", "a", "Url", server.url())))
                    .isEqualTo(404);
            assertThat(status.apply(bucket.request("IsShared", true, "Name", "a", "Url", server.url())))
                    .isEqualTo(403);
            assertThat(status.apply(bucket.request("Name", "a", "Url", server.url()))).isEqualTo(400);
            assertThat(server.calls()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            SecretKey | wrong                     | 422 | refuses the secret key
            AccessKey | wrong                     | 422 | does not know the access key
            Bucket    | missing                   | 422 | has no such bucket
            Url       | http://127.0.0.1:1        | 422 | cannot be reached
            Url       | http://169.254.169.254    | 422 | private or reserved address
            Url       | http://0177.0.0.1         | 400 | Url must be
            Url       | https://me:pw@example.org | 400 | Url must be
            Url       | file:///etc/passwd        | 400 | Url must be
            Bucket    | ../other                  | 400 | not allowed
            Kind      | dropbox                   | 400 | s3 and webdav
            """)
    void says_what_is_wrong_and_adds_nothing(String member, String value, int status, String detail) {
        Reply answer = ada.json("POST", CLOUDS, bucket.request("Space", "ada", "Name", "broken", member, value));

        assertThat(answer.text()).contains(detail).doesNotContain("me:pw");
        assertThat(answer.status()).isEqualTo(status);
        assertThat(node.database().number("SELECT count(*) FROM directory.store WHERE name = 'broken'")).isZero();
    }

    @Test
    void replaces_credentials_only_by_ones_that_work_even_if_the_store_is_full() {
        try (TestBucket own = new TestBucket(node)) {
            UUID id = own.addTo(ada, "ada", "rotated");
            String path = CLOUDS + "/" + id + "/credentials";
            String secrets = "SELECT secrets FROM directory.store WHERE store = '" + id + "'";
            List<String> before = node.database().texts(secrets);
            String key = own.s3().key().accessKeyId();
            setQuota(own, 1);

            assertThat(ada.json("PUT", path, "Space", "ada", "AccessKey", key, "SecretKey", "wrong").status())
                    .isEqualTo(422);
            assertThat(own.s3().person().json("PUT", path, "Space", own.account(), "AccessKey", key, "SecretKey",
                    secret(own)).status()).isEqualTo(404);
            assertThat(node.database().texts(secrets)).isEqualTo(before);

            ada.ok("PUT", path, "Space", "ada", "AccessKey", key, "SecretKey", secret(own));
            assertThat(node.database().texts(secrets)).isNotEqualTo(before);
        }
    }

    @Test
    void refuses_credentials_that_do_not_find_the_existing_pieces() {
        ByteStore store = new Bucket().store();
        UUID present = UUID.randomUUID();
        store.put(present, new byte[1]);

        new CredentialCheck(store).checkAgain(List.of(UUID.randomUUID(), present));
        assertThatThrownBy(() -> new CredentialCheck(store).checkAgain(List.of(UUID.randomUUID())))
                .hasMessageContaining("another account");
    }

    @Test
    void an_account_runs_one_check_at_a_time() {
        CompletableFuture<Integer> second = new CompletableFuture<>();
        Object[] request = bucket.request("Space", "ada", "Name", "second");
        try (TestServer slow = new TestServer(call -> {
            second.complete(ada.json("POST", CLOUDS, request).status());
            call.answer(403);
        })) {
            assertThat(ada.json("POST", CLOUDS, "Space", "ada", "Kind", "webdav", "Name", "slow", "Url", slow.url(),
                    "User", "a", "Password", "b").status()).isEqualTo(422);
        }

        assertThat(second).isCompletedWithValue(503);
        ada.ok("POST", CLOUDS, request);
    }

    private static String secret(TestBucket of) {
        return of.s3().key().secretAccessKey();
    }

    private static void setQuota(TestBucket of, long bytes) {
        administrator(node).ok("PUT", "/api/admin/spaces/" + of.account(), "Quota", bytes);
    }
}
