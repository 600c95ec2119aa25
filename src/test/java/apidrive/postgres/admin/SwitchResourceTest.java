package apidrive.postgres.admin;

import static apidrive.postgres.admin.TestRoster.atWork;
import static apidrive.postgres.admin.TestRoster.node;
import static apidrive.postgres.admin.TestRoster.roster;
import static apidrive.postgres.failover.rules.Roster.Protection.FULL;
import static apidrive.postgres.failover.rules.Server.Duty.NONE;
import static apidrive.postgres.failover.rules.Server.Duty.PRIMARY;
import static apidrive.postgres.failover.rules.Server.Duty.STANDBY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import apidrive.postgres.failover.rules.DirectoryGroup;
import apidrive.postgres.failover.rules.Failover.Cause;
import apidrive.postgres.failover.rules.Roster;
import org.junit.jupiter.api.Test;

/** A planned switch, against a sequence of states that the node reads. */
class SwitchResourceTest {
    private static final Roster BEFORE = roster(4, FULL, PRIMARY, STANDBY, STANDBY);
    private static final Roster ASKED = BEFORE.withSwitch(Cause.SWITCH, BEFORE.servers().get(2).id());
    private static final Roster AFTER = roster(5, FULL, STANDBY, STANDBY, PRIMARY);

    private final Deque<GroupStatus> states = new ArrayDeque<>();
    private final List<Roster> proposals = new ArrayList<>();

    @Test
    void proposes_until_it_is_recorded_and_waits_until_the_new_primary_works() {
        GroupStatus elected = new GroupStatus(atWork(AFTER).view(), Map.of(), _ -> true);

        assertThat(switchTo(3, atWork(BEFORE), atWork(BEFORE), atWork(ASKED), elected, atWork(AFTER)))
                .isEqualTo(AFTER);
        assertThat(proposals).containsExactly(ASKED, ASKED);
        assertThat(states).isEmpty();
    }

    @Test
    void reports_a_switch_that_the_primary_has_withdrawn() {
        assertThatThrownBy(() -> switchTo(3, atWork(BEFORE), atWork(ASKED), atWork(BEFORE)))
                .hasMessageContaining("the primary stays");
        assertThat(proposals).hasSize(1);
    }

    @Test
    void reports_that_another_server_was_elected() {
        assertThatThrownBy(() -> switchTo(2, atWork(BEFORE), atWork(AFTER))).hasMessageContaining("server-3");
    }

    @Test
    void refuses_a_target_that_is_no_standby() {
        assertThatThrownBy(() -> switchTo(1, atWork(BEFORE))).hasMessageContaining("primary already");
        assertThatThrownBy(() -> switchTo(3, atWork(roster(4, FULL, PRIMARY, STANDBY, NONE))))
                .hasMessageContaining("no standby");
        assertThat(proposals).isEmpty();
    }

    private Roster switchTo(int target, GroupStatus... seen) {
        states.addAll(List.of(seen));
        DirectoryGroup group = new DirectoryGroup() {
            @Override
            public Optional<View> view() {
                return Optional.empty();
            }

            @Override
            public boolean compareAndSet(Roster expected, Roster next) {
                proposals.add(next);
                return false;
            }
        };
        return new SwitchResource(group, () -> Optional.of(states.remove()), null).switchTo(Optional.of(node(target)));
    }
}
