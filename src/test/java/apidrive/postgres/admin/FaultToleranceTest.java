package apidrive.postgres.admin;

import static apidrive.postgres.admin.TestRoster.atWork;
import static apidrive.postgres.admin.TestRoster.node;
import static apidrive.postgres.admin.TestRoster.roster;
import static apidrive.postgres.failover.rules.Roster.Protection.FULL;
import static apidrive.postgres.failover.rules.Roster.Protection.PARTIAL;
import static apidrive.postgres.failover.rules.Server.Duty.NONE;
import static apidrive.postgres.failover.rules.Server.Duty.PRIMARY;
import static apidrive.postgres.failover.rules.Server.Duty.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;

import apidrive.common.health.Check;
import apidrive.common.health.Finding;
import apidrive.common.health.Health;
import apidrive.common.health.Topic;
import apidrive.directory.base.connection.DirectoryCopies;
import apidrive.postgres.admin.FaultTolerance.Network;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Roster;
import org.junit.jupiter.api.Test;

/** The admin page promises that a machine may fail only if each of them may. */
class FaultToleranceTest {
    private static final Roster THREE = roster(4, FULL, PRIMARY, STANDBY, STANDBY);
    private static final GroupStatus HEALTHY = atWork(THREE);
    private static final Network COMPLETE = new Network(false, 3, 3, 3, 2);
    private static final Health CHECKED = new Health(List.of(new Finding(Topic.COPIES, "a", Check.ok("Counted"))));

    @Test
    void three_voters_at_work_may_lose_one_machine() {
        assertThat(of(HEALTHY, COMPLETE).mayFail()).isOne();
    }

    @Test
    void two_full_nodes_ask_for_a_third() {
        FaultTolerance two = of(atWork(roster(4, FULL, PRIMARY, STANDBY)), COMPLETE);

        assertThat(two.mayFail()).isZero();
        assertThat(two.sentence()).contains("Add a third");
    }

    @Test
    void none_may_fail_until_each_voter_is_at_work() {
        Set<UUID> twoVoters = Set.of(THREE.servers().get(0).id(), THREE.servers().get(1).id());
        Map<String, GroupStatus> faults = Map.of(
                "away", new GroupStatus(HEALTHY.view(), HEALTHY.lags(), node -> !node.equals(node(3))),
                "streams in an earlier epoch", new GroupStatus(HEALTHY.view(),
                        atWork(roster(3, FULL, PRIMARY, STANDBY, STANDBY)).lags(), _ -> true),
                "does not vote", new GroupStatus(new View(THREE, twoVoters, true, Set.of()), HEALTHY.lags(),
                        _ -> true),
                "has a closed port", new GroupStatus(new View(THREE, HEALTHY.view().voters(), true, twoVoters),
                        HEALTHY.lags(), _ -> true),
                "no majority", new GroupStatus(new View(THREE, HEALTHY.view().voters(), false, Set.of()),
                        HEALTHY.lags(), _ -> true),
                "is cloned", atWork(roster(4, FULL, PRIMARY, STANDBY, NONE)),
                "lacks early commits", atWork(roster(4, PARTIAL, PRIMARY, STANDBY, STANDBY)));

        faults.forEach((fault, status) -> assertThat(of(status, COMPLETE).mayFail()).as(fault).isZero());
    }

    @Test
    void none_may_fail_unless_the_chunks_survive_it_too() {
        assertThat(of(HEALTHY, new Network(false, 3, 3, 3, 1)).mayFail()).as("one confirms").isZero();
        assertThat(of(HEALTHY, new Network(false, 3, 3, 3, 3)).mayFail()).as("all must confirm").isZero();
    }

    @Test
    void none_may_fail_while_any_check_is_unknown_or_critical() {
        for (Topic topic : Topic.values()) {
            assertThat(with(topic, Check.unknown("Not run", "")).mayFail()).isZero();
            assertThat(with(topic, Check.critical("Full", "")).mayFail()).isZero();
        }
        assertThat(with(Topic.DISK, Check.critical("A disk is full", "")).sentence()).contains("A disk is full");
    }

    @Test
    void only_a_warning_about_copies_ends_the_promise() {
        assertThat(with(Topic.COPIES, Check.warning("Missing", "")).mayFail()).isZero();
        assertThat(with(Topic.DIRECTORY_PAGES, Check.warning("Damaged", "")).mayFail()).isZero();
        assertThat(with(Topic.SERVER_PIECES, Check.warning("Missing", "")).mayFail()).isZero();
        assertThat(with(Topic.BACKUP, Check.warning("None", "")).mayFail()).isOne();
    }

    @Test
    void a_cluster_needs_a_spare_synchronous_standby_and_a_second_full_node() {
        assertThat(ofCluster(2, OptionalInt.of(2), COMPLETE)).isOne();
        assertThat(ofCluster(1, OptionalInt.of(2), COMPLETE)).as("asynchronous").isZero();
        assertThat(ofCluster(2, OptionalInt.of(1), COMPLETE)).as("one standby").isZero();
        assertThat(ofCluster(2, OptionalInt.empty(), COMPLETE)).as("unknown standbys").isZero();
        assertThat(ofCluster(2, OptionalInt.of(2), new Network(false, 3, 1, 3, 2))).isZero();
    }

    private static FaultTolerance of(GroupStatus group, Network network) {
        return new FaultTolerance(Optional.of(new DirectoryCopies(2, OptionalInt.of(2), List.of(), group.lags())),
                Optional.of(group), List.of(), network, CHECKED);
    }

    private static FaultTolerance with(Topic topic, Check check) {
        return new FaultTolerance(of(HEALTHY, COMPLETE).names(), Optional.of(HEALTHY), List.of(), COMPLETE,
                new Health(List.of(new Finding(topic, "a", check))));
    }

    private static int ofCluster(int confirmed, OptionalInt standbys, Network network) {
        return new FaultTolerance(Optional.of(new DirectoryCopies(confirmed, standbys, List.of(), Map.of())),
                Optional.empty(), List.of("a", "b", "c"), network, CHECKED).mayFail();
    }
}
