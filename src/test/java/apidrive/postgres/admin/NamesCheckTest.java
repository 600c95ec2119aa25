package apidrive.postgres.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

import apidrive.common.health.Check;
import apidrive.directory.base.connection.DirectoryCopies;
import org.junit.jupiter.api.Test;

/** The warnings about the copies of a directory in a DBA's database. */
class NamesCheckTest {
    private static final List<String> ONE_HOST = List.of("a:5432");
    private static final List<String> THREE_HOSTS = List.of("a:5432", "b:5432", "c:5432");

    @Test
    void a_synchronous_cluster_with_all_standbys_passes() {
        assertThat(check(copies(2, OptionalInt.of(2)), THREE_HOSTS, true).isOk()).isTrue();
        assertThat(check(copies(2, OptionalInt.empty()), THREE_HOSTS, true).isOk()).as("hidden standbys").isTrue();
    }

    @Test
    void warns_of_asynchronous_commits_and_missing_standbys() {
        assertThat(check(copies(1, OptionalInt.of(2)), THREE_HOSTS, true).advice()).contains("synchronous");
        assertThat(check(copies(1, OptionalInt.of(1)), ONE_HOST, true).advice()).contains("synchronous");
        assertThat(check(copies(2, OptionalInt.of(1)), THREE_HOSTS, true).reason()).contains("2 of 3");
    }

    @Test
    void warns_of_one_database_only_if_several_servers_depend_on_it() {
        assertThat(check(copies(1, OptionalInt.of(0)), ONE_HOST, false).isOk()).isTrue();
        assertThat(check(copies(1, OptionalInt.of(0)), ONE_HOST, true).reason()).contains("a:5432");
    }

    @Test
    void names_the_unsafe_setting() {
        DirectoryCopies unsafe = new DirectoryCopies(1, OptionalInt.of(0), List.of("fsync"), Map.of());

        assertThat(check(unsafe, ONE_HOST, false).advice()).contains("fsync");
    }

    private static DirectoryCopies copies(int confirmed, OptionalInt standbys) {
        return new DirectoryCopies(confirmed, standbys, List.of(), Map.of());
    }

    private static Check check(DirectoryCopies copies, List<String> hosts, boolean hasPeers) {
        DirectoryPlace place = new DirectoryPlace(Optional.empty(), hosts, true);
        return new NamesCheck(copies, Optional.empty(), place, hasPeers).run();
    }
}
