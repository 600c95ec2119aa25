package apidrive.postgres.failover.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.LocalServer.Standby;
import apidrive.postgres.failover.rules.LocalServer.Unavailable;
import apidrive.postgres.failover.rules.Server.Duty;
import org.junit.jupiter.api.Test;

class StandbyRulesTest {
    private static final Standby NOT_STREAMING = new Standby(false, false, OptionalLong.empty());

    private final StandbyRules rules = new StandbyRules();
    private final Server own = server(Duty.NONE);
    private final Roster roster = new Roster(1, Roster.Phase.OPEN, Roster.Protection.ALONE,
            List.of(server(Duty.PRIMARY), own), false, Optional.empty(), List.of());
    private final Action needsClone = new Action.Propose(roster.with(own.withCanFollow(false)));
    private Duration passed = Duration.ZERO;

    @Test
    void a_standby_gets_time_to_connect_after_a_long_recovery() {
        assertThat(observe(Unavailable.STARTING, 60)).isEqualTo(Action.Plain.WAIT);

        assertThat(observe(NOT_STREAMING, 10)).isEqualTo(Action.Plain.FOLLOW);
        assertThat(observe(NOT_STREAMING, 2)).isEqualTo(needsClone);
    }

    @Test
    void a_standby_that_crashes_in_a_long_recovery_needs_a_clone() {
        observe(Unavailable.STARTING, 60);

        assertThat(observe(Unavailable.DOWN, 1)).isEqualTo(needsClone);
    }

    @Test
    void each_further_clone_gets_more_time_to_recover() {
        rules.recordClone();
        rules.recordClone();

        assertThat(observe(Unavailable.STARTING, 240)).isEqualTo(Action.Plain.WAIT);
        assertThat(observe(Unavailable.STARTING, 2)).isEqualTo(needsClone);
    }

    /** Shows the rules this server once a second, and returns their last action. */
    private Action observe(LocalServer local, int seconds) {
        Observation seen = new Observation(own.address(), Observation.Intent.STAY, local, Pages.VERIFIED,
                new Observation.Contact(Duration.ZERO, Duration.ZERO), Set.of(), Set.of(), Instant.EPOCH);
        Action last = null;
        for (int second = 0; second < seconds; second++) {
            passed = passed.plusSeconds(1);
            last = rules.next(roster, own, seen, passed.toNanos());
        }
        return last;
    }

    private static Server server(Duty duty) {
        UUID id = UUID.randomUUID();
        ServerAddress address = new ServerAddress(new NodeId(id), URI.create("http://" + id), "", "host", 5432, "");
        return Server.joining(id, address).withDuty(duty).withCanFollow(true);
    }
}
