package apidrive.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import apidrive.client.cli.Progress;
import apidrive.client.http.RetryAfter;
import apidrive.client.http.Server;
import apidrive.client.http.ServerUrl;
import apidrive.client.http.UploadRequestBody;
import apidrive.common.wire.Document;
import apidrive.common.wire.Format;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the small classes that need neither a server nor a file. */
class ClientBasicsTest {
    private static final Instant NOON = Instant.parse("2026-11-21T12:00:00Z");
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final long SECOND = Duration.ofSeconds(1).toNanos();

    private final List<String> notes = new ArrayList<>();
    private final Server server = new Server("http://a", PATIENCE, notes::add);

    @Test
    void retry_after_is_seconds_or_a_date() {
        assertThat(RetryAfter.parse("120", NOON)).contains(Duration.ofMinutes(2));
        assertThat(RetryAfter.parse("Sat, 21 Nov 2026 12:00:30 GMT", NOON)).contains(Duration.ofSeconds(30));
        assertThat(RetryAfter.parse("Sat, 21 Nov 2026 11:00:00 GMT", NOON)).contains(Duration.ZERO);
        assertThat(RetryAfter.parse("99999999999999999999", NOON)).hasValueSatisfying(wait ->
                assertThat(wait).isGreaterThan(Duration.ofDays(365)));
        assertThat(RetryAfter.parse("soon", NOON)).isEmpty();
        assertThat(RetryAfter.parse("-1", NOON)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"http://a:1, http://a:1", "HTTP://A:1/, http://a:1", "https://a/drive/, https://a/drive",
        "http://a/drive/api/drive/store, http://a/drive", "http://a/api/drive/, http://a"})
    void reduces_a_server_url_to_its_base(String text, String base) {
        assertThat(ServerUrl.parse(text).retrieve()).isEqualTo(URI.create(base + "/api/drive/retrieve"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "ftp://a", "http:///x", "http://a?b", "http://u:p@a", "http://a b"})
    void rejects_an_invalid_server_url(String text) {
        assertThatThrownBy(() -> ServerUrl.parse(text)).isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @CsvSource({"localhost, http", "a.example:8080/drive, http", "[::1]:1, http", "a.example, https", "a:443, https"})
    void adds_the_scheme_that_an_argument_lacks(String text, String scheme) {
        assertThat(ServerUrl.parseArgument(text)).hasToString(scheme + "://" + text);
    }

    @Test
    void a_retrieve_endpoint_leads_to_its_server() {
        assertThat(ServerUrl.ofRetrieve(URI.create("http://a/x/API/Drive/Retrieve/"))).map(ServerUrl::renew)
                .contains(URI.create("http://a/x/api/drive/batch/renew"));
        assertThat(ServerUrl.ofRetrieve(URI.create("http://a/other"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 65_536})
    void a_store_request_body_equals_the_regular_bson(int size) {
        byte[] data = Cli.bytes(size, 5);
        byte[] requestBody = UploadRequestBody.of(size, null, null);
        byte[] withWriteConcern = UploadRequestBody.of(size, 4, 2);
        System.arraycopy(data, 0, requestBody, UploadRequestBody.OFFSET, size);
        System.arraycopy(data, 0, withWriteConcern, UploadRequestBody.OFFSET, size);

        assertThat(requestBody).isEqualTo(Format.BSON.write(new Document().with("Data", data)));
        assertThat(withWriteConcern).isEqualTo(Format.BSON.write(
                new Document().with("Data", data).with("Copies", 4).with("Ack", 2)));
    }

    @Test
    void backs_off_from_a_failing_server_then_gives_up() {
        server.recordSuccess(0, 1);
        long now = 10;
        for (int i = 0; i < 6; i++) {
            server.recordFailure(now, now, "refused");
            assertThat(server.usableAt(now)).isGreaterThan(now);
            assertThat(server.isGivenUp()).isFalse();
            now = server.usableAt(now);
        }
        server.recordFailure(now, now, "refused");

        assertThat(server.isGivenUp()).isTrue();
        assertThat(now).isGreaterThan(5 * SECOND);
        assertThat(notes).containsExactly("http://a does not answer: refused", "giving up on http://a: refused");
    }

    @Test
    void concurrent_failures_count_as_one() {
        server.recordSuccess(0, 1);
        for (int i = 0; i < 100; i++) {
            server.recordFailure(10 + i, 1_000 + i, "broke");
        }

        assertThat(server.isGivenUp()).isFalse();
        assertThat(notes).isEmpty();
    }

    @Test
    void sends_one_request_at_a_time_after_a_failure() {
        server.recordFailure(0, 0, "refused");
        long later = server.usableAt(0);

        assertThat(server.usableAt(later)).isEqualTo(later);
        server.recordStart();
        assertThat(server.usableAt(later)).isGreaterThan(later);
        server.recordEnd();
        server.recordSuccess(later, later + 1);
        server.recordStart();
        assertThat(server.usableAt(later + 1)).isEqualTo(later + 1);
    }

    @Test
    void uses_a_server_again_once_it_answers() {
        for (long now = 0; !server.isGivenUp(); now = server.usableAt(now)) {
            server.recordFailure(now, now, "refused");
        }
        long later = Duration.ofHours(1).toNanos();
        server.recordSuccess(later, later + 1);

        assertThat(server.isGivenUp()).isFalse();
        assertThat(server.usableAt(later + 1)).isEqualTo(later + 1);
    }

    @Test
    void waits_for_a_busy_server_until_the_timeout() {
        long now = 0;
        while (!server.isGivenUp()) {
            server.recordBusy(now, now, Duration.ofMinutes(4), "status 429");
            now = server.usableAt(now);
        }

        assertThat(notes).hasSize(3);
        assertThat(notes.get(0)).isEqualTo("http://a is busy (status 429): waiting 240 s");
        assertThat(notes.get(2)).contains("giving up", "longer than --retry-timeout allows");
    }

    @Test
    void the_expected_latency_follows_the_measured_latency() {
        for (int i = 0; i < 100; i++) {
            server.recordSuccess(i * SECOND, i * SECOND + SECOND / 10);
        }

        assertThat(server.expectedLatency()).isBetween(Duration.ofMillis(99), Duration.ofMillis(120));
    }

    @Test
    void progress_shows_percentage_rate_and_time_left() {
        try (Progress progress = new Progress(new PrintWriter(new StringWriter()), true, false, "get x", 100 << 20,
                10 << 20)) {
            progress.advance(10 << 20);

            assertThat(progress.line(Duration.ofSeconds(2)))
                    .isEqualTo("get x:  20 % 21 MB of 105 MB, 5.2 MB/s, 0:16 left");
        }
    }

    @Test
    void a_usage_error_is_the_last_line() {
        assertThat(Cli.run("putt").err()).hasLineCount(1).contains("'putt'", "apidrive --help");
        assertThat(Cli.run("ls", "--recursiv").err().lines()).hasSize(2).last().asString().contains("ls --help");
        assertThat(Cli.run("put").err()).hasLineCount(1).contains("FILE", "apidrive put --help");
    }

    @ParameterizedTest
    @CsvSource({"upload, cp", "download, cp", "list, ls", "delete, rm", "LS, ls", "snyc, sync", "restor, restore",
        "encrypt, encryption", "frobnicate,"})
    void an_unknown_command_leads_to_the_one_that_was_meant(String typed, String meant) {
        assertThat(Cli.run(typed, "a.pdf").err())
                .contains(meant == null ? "'" + typed + "' (see" : "did you mean " + meant + "?");
    }

    @Test
    void help_begins_with_the_everyday_commands() {
        String help = Cli.run("--help").out();

        assertThat(help.split("\\R\\R")[1].lines().filter(line -> line.matches("  \\S.*"))
                .map(line -> line.strip().split(" ")[0]))
                .containsExactly("login", "ls", "cp", "sync", "rm", "share", "status");
        assertThat(Cli.run().err()).as("without arguments").isEqualTo(help);
    }

    @Test
    void help_lists_the_exit_codes() {
        assertThat(Cli.run("--help").out())
                .contains("Exit codes", "3   not everything is done", "4   copies or bytes");
        assertThat(Cli.run("nonsense").code()).isEqualTo(2);
        assertThat(Cli.run("put", "x").code()).isEqualTo(2);
        assertThat(Cli.run("put", "x", "--server", "http://a", "--connections", "0").code()).isEqualTo(2);
        assertThat(Cli.run("version").out()).startsWith("apidrive ");
        assertThat(Cli.run("generate-completion").out()).contains("complete");
    }
}
