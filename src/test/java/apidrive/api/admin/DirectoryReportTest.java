package apidrive.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.api.node.DirectoryStatusJob.Status;
import apidrive.directory.connection.DirectoryCopies;
import apidrive.directory.dump.DumpStatus;
import org.junit.jupiter.api.Test;

/** What the admin page says about the names. It calls the drive healthy only if there is no warning. */
class DirectoryReportTest {
    private static final Instant NOON = Instant.parse("2026-12-14T12:00:00Z");
    private static final List<String> ONE_HOST = List.of("berlin");
    private static final List<String> THREE_HOSTS = List.of("a", "b", "c");
    private static final DirectoryCopies UNREPLICATED = copies(1, OptionalInt.of(0));
    private static final DumpStatus NO_DUMP = new DumpStatus(Optional.empty(), Optional.empty(), 0);
    private static final DumpStatus FRESH = dump(Duration.ofMinutes(5), 3);

    @Test
    void one_node_has_one_copy_of_everything() {
        DirectoryReport report = report(status(UNREPLICATED, dump(Duration.ZERO, 1)), ONE_HOST, 1, true);

        assertThat(report.copies()).isEqualTo("everything has one copy");
        assertThat(report.warnings()).isEmpty();
    }

    @Test
    void a_network_names_the_server_that_has_the_only_copy() {
        DirectoryReport report = report(status(UNREPLICATED, FRESH), ONE_HOST, 3, true);

        assertThat(report.copies()).isEqualTo("names have 1 copy");
        assertThat(report.summary()).contains("one copy, on berlin", "5 minutes ago");
        assertThat(report.warnings()).isEmpty();
    }

    @Test
    void warns_if_several_servers_depend_on_the_database_of_one() {
        assertThat(inNodeDatabase(UNREPLICATED, 3, false)).extracting(Warning::kind).containsExactly("unreplicated");
        assertThat(inNodeDatabase(UNREPLICATED, 1, false)).as("one server").isEmpty();
        assertThat(inNodeDatabase(UNREPLICATED, 3, true)).as("an open network").isEmpty();
        assertThat(inNodeDatabase(copies(2, OptionalInt.of(2)), 3, false)).as("with standbys").isEmpty();
    }

    @Test
    void a_synchronous_cluster_has_three_copies_of_the_names() {
        DirectoryReport report = report(status(copies(2, OptionalInt.of(2)), FRESH), THREE_HOSTS, 3, true);

        assertThat(report.copies()).isEqualTo("names have 3 copies");
        assertThat(report.warnings()).isEmpty();
    }

    @Test
    void warns_of_each_cluster_whose_commits_are_not_synchronous() {
        assertThat(warnings(status(copies(1, OptionalInt.of(2)), FRESH), ONE_HOST)).containsExactly("asynchronous");
        assertThat(warnings(status(copies(1, OptionalInt.empty()), FRESH), ONE_HOST))
                .as("standbys that the role cannot see").containsExactly("asynchronous");
        assertThat(warnings(status(UNREPLICATED, FRESH), THREE_HOSTS))
                .as("all standbys are down").containsExactly("asynchronous");
    }

    @Test
    void warns_of_a_missing_standby() {
        assertThat(warnings(status(copies(2, OptionalInt.of(1)), FRESH), THREE_HOSTS)).containsExactly("standby");
    }

    @Test
    void warns_of_files_without_a_dump_but_not_of_an_empty_drive() {
        assertThat(warnings(status(UNREPLICATED, NO_DUMP), ONE_HOST)).containsExactly("dump");
        assertThat(warnings(new Status(NOON, 1, UNREPLICATED, NO_DUMP, false, 0, 0), ONE_HOST)).isEmpty();
    }

    @Test
    void an_open_network_says_that_it_makes_no_dumps() {
        DirectoryReport report = report(status(UNREPLICATED, NO_DUMP), ONE_HOST, 3, false);

        assertThat(report.summary()).contains("makes no dumps");
        assertThat(report.warnings()).isEmpty();
    }

    @Test
    void warns_of_an_old_dump_only_if_it_lacks_changes() {
        Optional<Instant> lastWeek = Optional.of(NOON.minus(Duration.ofDays(7)));

        assertThat(warnings(status(UNREPLICATED, new DumpStatus(lastWeek, lastWeek, 3)), ONE_HOST))
                .containsExactly("dump");
        assertThat(warnings(status(UNREPLICATED, new DumpStatus(lastWeek, Optional.empty(), 3)), ONE_HOST)).isEmpty();
    }

    @Test
    void warns_of_a_dump_that_no_second_server_has() {
        assertThat(warnings(status(UNREPLICATED, dump(Duration.ZERO, 1)), ONE_HOST)).containsExactly("dump");
    }

    @Test
    void warns_of_restored_files_until_they_have_their_copies() {
        assertThat(warnings(new Status(NOON, 2, UNREPLICATED, FRESH, true, 5, 1), ONE_HOST))
                .containsExactly("lost", "restored");
    }

    private static List<String> warnings(Status status, List<String> hosts) {
        return report(status, hosts, 3, true).warnings().stream().map(Warning::kind).toList();
    }

    private static DirectoryReport report(Status status, List<String> hosts, int servers, boolean makesDumps) {
        return new DirectoryReport(status, new FaultTolerance(Optional.of(status.copies()), Optional.empty(), hosts,
                new FaultTolerance.Network(!makesDumps, servers, servers, servers, 2, false)), makesDumps, false);
    }

    private static List<Warning> inNodeDatabase(DirectoryCopies copies, int servers, boolean isOpen) {
        FaultTolerance.Network network = new FaultTolerance.Network(isOpen, servers, 1, servers, 2, false);
        FaultTolerance tolerance = new FaultTolerance(Optional.of(copies), Optional.empty(), ONE_HOST, network);
        return new DirectoryReport(status(copies, FRESH), tolerance, !isOpen, true).warnings();
    }

    private static Status status(DirectoryCopies copies, DumpStatus dump) {
        return new Status(NOON, 1, copies, dump, true, 0, 0);
    }

    private static DirectoryCopies copies(int confirmed, OptionalInt standbys) {
        return new DirectoryCopies(confirmed, standbys, List.of(), Map.of());
    }

    private static DumpStatus dump(Duration age, int copies) {
        return new DumpStatus(Optional.of(NOON.minus(age)), Optional.empty(), copies);
    }
}
