package apidrive.common.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

/** The drive is healthy only if every check has passed lately. */
class HealthChecksTest {
    private static final Check FINE = Check.ok("Fine");

    private final AtomicBoolean isDirectoryUp = new AtomicBoolean(true);
    private final HealthChecks checks = new HealthChecks("a", isDirectoryUp::get);

    @Test
    void a_check_is_unknown_until_it_has_run() {
        checks.poll(Topic.SLOTS, () -> FINE);
        assertThat(checks.health().result()).isEqualTo(Result.UNKNOWN);

        runJobs();

        assertThat(checks.health().result()).isEqualTo(Result.OK);
    }

    @Test
    void a_check_that_throws_is_unknown_with_the_cause() {
        Supplier<Check> failing = () -> {
            throw new IllegalStateException("statement timeout");
        };
        checks.add(Topic.DISK, failing);
        checks.poll(Topic.SLOTS, failing);
        checks.poll(Topic.CHUNKS, () -> FINE);

        runJobs();

        assertThat(checks.health().findings()).extracting(Finding::result)
                .containsExactly(Result.UNKNOWN, Result.UNKNOWN, Result.OK);
        assertThat(checks.health().findings().get(1).check().advice()).contains("timeout");
    }

    @Test
    void a_result_is_unknown_when_the_next_one_is_overdue() {
        AtomicLong nanos = new AtomicLong();
        LatestCheck latest = new LatestCheck(Topic.COPIES, nanos::get);
        Duration limit = LatestCheck.GRACE.plusMinutes(20);
        latest.set(FINE, Duration.ofMinutes(10));

        nanos.set(limit.toNanos());
        assertThat(latest.get()).isEqualTo(FINE.olderBy(limit));
        nanos.incrementAndGet();
        assertThat(latest.get().result()).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void the_worst_result_of_any_server_counts() {
        Finding full = new Finding(Topic.DISK, "b", Check.critical("Full", "Make room."));
        checks.add(Topic.DISK, () -> FINE);
        checks.setPeers(() -> List.of(full));

        assertThat(checks.health().worstOfEachTopic()).containsExactly(full);
        assertThat(checks.health().serversWith(full)).containsExactly("b");
    }

    @Test
    void copies_are_unknown_while_a_server_does_not_report() {
        checks.add(Topic.COPIES, () -> FINE);
        checks.setPeers(() -> List.of(new Finding(Topic.REPORTS, "b", Check.unknown("Silent", "Start it."))));

        assertThat(checks.health().copies()).isEqualTo(Result.UNKNOWN);
    }

    @Test
    void results_from_the_directory_are_not_shown_while_it_is_away() {
        checks.poll(Topic.BACKUP, () -> FINE);
        runJobs();

        isDirectoryUp.set(false);

        assertThat(checks.health().worst(Topic.BACKUP)).isEmpty();
    }

    @Test
    void the_documentation_says_what_to_do_about_each_check() throws IOException {
        assertThat(headings("health.md"))
                .containsExactlyElementsOf(Stream.of(Topic.values()).map(Topic::text).toList());
    }

    @Test
    void each_alert_points_to_its_section_of_the_documentation() throws IOException {
        List<String> rules = Stream.of(Files.readString(Path.of("ops/prometheus/apidrive.rules.yml"))
                .split("- alert: ")).skip(1).toList();
        List<String> names = rules.stream().map(rule -> rule.lines().findFirst().orElseThrow()).toList();

        assertThat(headings("alerts.md")).containsExactlyElementsOf(names);
        assertThat(rules).zipSatisfy(names, (rule, name) -> assertThat(rule)
                .containsIgnoringCase("runbook: /docs/operate/alerts.html#" + name + "\n"));
    }

    private static List<String> headings(String page) throws IOException {
        return Files.readAllLines(Path.of("src/site/markdown/operate", page)).stream()
                .filter(line -> line.startsWith("## ")).map(line -> line.substring("## ".length())).toList();
    }

    private void runJobs() {
        checks.jobs().forEach(job -> job.step(Instant.EPOCH));
    }
}
