package apidrive.piece.cloud;

import static apidrive.common.problem.Problem.STORE_UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import apidrive.cluster.transport.PeerAddress;
import apidrive.common.problem.ProblemException;
import apidrive.directory.features.store.StoreAddress;
import apidrive.directory.features.store.StoreKind;
import apidrive.piece.ByteStore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers that are broken or hostile. */
class CloudHttpIT {
    private static final String PAGE = "<html><body>text of a stranger</body></html>";
    private static final CloudHttp HTTP = new CloudHttp(true, InetAddress::getAllByName, Duration.ofMinutes(1));

    @AfterAll
    static void stop() {
        HTTP.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 302, 401, 403, 404, 500})
    void an_error_page_is_neither_success_nor_a_missing_piece(int status) {
        try (TestServer elsewhere = new TestServer(call -> call.answer(200));
                TestServer server = new TestServer(call -> call.with("ETag", "\"1\"").with("Location", elsewhere.url())
                        .answer(status, "text/html", PAGE.getBytes(UTF_8)))) {
            UUID key = UUID.randomUUID();
            for (ByteStore store : List.of(bucket(server), webDav(server))) {
                Stream.<Runnable>of(() -> store.put(key, new byte[1]), () -> store.get(key), () -> store.delete(key),
                        () -> store.list(_ -> { }), store::usage).forEach(call -> assertUnavailable(call, ""));
            }
            assertThat(elsewhere.calls()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://127.0.0.1", "https://[::1]", "https://[::ffff:10.0.0.1]", "https://inner.example",
        "https://169.254.169.254"})
    void connects_to_no_private_address_by_default(String url) {
        PeerAddress.Resolver names = host -> InetAddress.getAllByName(host.endsWith(".example") ? "127.0.0.1" : host);
        try (CloudHttp strict = new CloudHttp(false, names, Duration.ofMinutes(1))) {
            assertUnavailable(() -> strict.send(CloudRequest.of("GET", url)), "private or reserved address");
            assertUnavailable(() -> strict.send(CloudRequest.of("GET", url.replace("https", "http"))), "https://");
        }
    }

    @Test
    void stops_reading_an_endless_answer() {
        try (TestServer server = new TestServer(call -> {
            while (true) {
                call.response().getOutputStream().write(new byte[65_536]);
            }
        })) {
            assertUnavailable(() -> HTTP.send(CloudRequest.of("GET", server.url())), "too long");
        }
    }

    @Test
    void stops_waiting_for_a_server_that_never_answers() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                CloudHttp impatient = new CloudHttp(true, InetAddress::getAllByName, Duration.ofMillis(200))) {
            CloudRequest request = CloudRequest.of("GET", "http://127.0.0.1:" + silent.getLocalPort());

            assertUnavailable(() -> impatient.send(request), "does not answer in time");
        }
    }

    @Test
    void half_a_piece_is_an_outage() {
        try (TestServer server = new TestServer(call -> {
            call.with("ETag", "\"1\"").with("Content-Length", "100").answer(200, "binary/octet", new byte[50]);
            call.response().flushBuffer();
        })) {
            assertUnavailable(() -> bucket(server).get(UUID.randomUUID()), "cannot be reached");
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 3", "3600, 1"})
    void asks_a_busy_server_again_unless_the_wait_is_long(String retryAfter, int attempts) {
        try (TestServer server = new TestServer(call -> call.with("Retry-After", retryAfter).answer(429))) {
            assertUnavailable(() -> bucket(server).get(UUID.randomUUID()), "too many requests");

            assertThat(server.calls()).isEqualTo(attempts);
        }
    }

    @Test
    void lists_all_pages_of_a_bucket_and_skips_foreign_names() {
        List<UUID> stored = List.of(UUID.randomUUID(), UUID.randomUUID());
        try (TestServer server = new TestServer(call -> {
            boolean isFirst = !"a+b/c=".equals(call.query("continuation-token"));
            call.answer(200, "application/xml", """
                    <ListBucketResult><IsTruncated>%s</IsTruncated>
                    <NextContinuationToken>a+b/c=</NextContinuationToken><Contents><Key>%2$s%3$s</Key></Contents>
                    <Contents><Key>%2$snotes.txt</Key></Contents><Contents><Key>%4$s</Key></Contents>
                    </ListBucketResult>""".formatted(isFirst, call.query("prefix"), stored.get(isFirst ? 0 : 1),
                    UUID.randomUUID()).getBytes(UTF_8));
        })) {
            List<UUID> keys = new ArrayList<>();

            bucket(server).list(keys::addAll);

            assertThat(keys).isEqualTo(stored);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
        "<ListBucketResult><IsTruncated>true</IsTruncated><NextContinuationToken>same</NextContinuationToken>"
                + "</ListBucketResult>",
        "<!DOCTYPE a [<!ENTITY b 'c'>]><ListBucketResult>&b;</ListBucketResult>"})
    void refuses_a_listing_that_is_incomplete_endless_or_has_entities(String xml) {
        try (TestServer server = new TestServer(call -> call.answer(200, "application/xml", xml.getBytes(UTF_8)))) {
            assertUnavailable(() -> bucket(server).list(_ -> { }), "");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"<name%d/>", "<a name%d=''/>", "<a xmlns:name%d='b'/>", "<?name%d?>", "one long text %d"})
    void refuses_a_listing_with_thousands_of_different_names_or_a_long_text(String markup) {
        String xml = IntStream.range(0, 2_000).mapToObj(markup::formatted)
                .collect(Collectors.joining("", "<ListBucketResult>", "</ListBucketResult>"));
        try (TestServer server = new TestServer(call -> call.answer(200, "application/xml", xml.getBytes(UTF_8)))) {
            assertUnavailable(() -> bucket(server).list(_ -> { }), "");
        }
    }

    @Test
    void only_a_piece_or_a_listing_may_have_a_long_answer() {
        try (TestServer server = new TestServer(call -> call.answer(200, "application/xml", new byte[1 << 20]))) {
            for (ByteStore store : List.of(bucket(server), webDav(server))) {
                assertUnavailable(store::usage, "too long");
                assertUnavailable(() -> store.put(UUID.randomUUID(), new byte[0]), "too long");
                assertUnavailable(() -> store.delete(UUID.randomUUID()), "too long");
            }
        }
    }

    @Test
    void does_not_parse_a_huge_error() {
        String xml = "<Error><Code>NoSuchKey</Code>" + "<a>b</a>".repeat(10_000) + "</Error>";
        try (TestServer server = new TestServer(call -> call.answer(404, "application/xml", xml.getBytes(UTF_8)))) {
            assertUnavailable(() -> bucket(server).get(UUID.randomUUID()), "");
        }
    }

    private static ByteStore bucket(TestServer server) {
        return new S3Store(HTTP, new StoreAddress(UUID.randomUUID(), StoreKind.S3,
                Map.of("Url", server.url(), "Region", "here")), () -> Map.of("AccessKey", "a", "SecretKey", "b"));
    }

    private static ByteStore webDav(TestServer server) {
        return new WebDavStore(HTTP, new StoreAddress(UUID.randomUUID(), StoreKind.WEBDAV,
                Map.of("Url", server.url())), () -> Map.of("User", "a", "Password", "b"));
    }

    private static void assertUnavailable(Runnable call, String detail) {
        assertThatThrownBy(call::run).hasMessageContaining(detail).hasMessageNotContaining("stranger")
                .isInstanceOfSatisfying(ProblemException.class,
                        failure -> assertThat(failure.problem()).isEqualTo(STORE_UNAVAILABLE));
    }
}
