package apidrive.backup.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;
import apidrive.postgres.failover.rules.ServerAddress;
import org.junit.jupiter.api.Test;

class PossibleLossTest {
    private static final long EPOCH = 5;
    private final Server primary = server(Duty.PRIMARY, EPOCH);
    private final Server standby = server(Duty.STANDBY, EPOCH);

    @Test
    void the_primary_and_its_only_standby_have_all_confirmed_commits() {
        Server unused = server(Duty.NONE, EPOCH);

        assertThat(loss(primary, Protection.FULL, unused)).isEqualTo(PossibleLoss.PRIMARY);
        assertThat(loss(standby, Protection.FULL, unused)).isEqualTo(PossibleLoss.ONLY_STANDBY);
    }

    @Test
    void a_retiring_standby_may_have_confirmed_the_last_commits() {
        assertThat(loss(standby, Protection.FULL, server(Duty.RETIRING, EPOCH)))
                .isEqualTo(PossibleLoss.ONE_OF_STANDBYS);
    }

    @Test
    void a_standby_is_behind_until_it_has_caught_up_in_the_epoch() {
        Server late = server(Duty.STANDBY, EPOCH - 1);

        assertThat(loss(late, Protection.FULL, late)).isEqualTo(PossibleLoss.BEHIND);
        assertThat(loss(standby, Protection.PARTIAL, late)).isEqualTo(PossibleLoss.BEHIND);
    }

    private PossibleLoss loss(Server own, Protection protection, Server third) {
        Roster roster = new Roster(EPOCH, Roster.Phase.OPEN, protection, List.of(primary, standby, third), false,
                Optional.empty(), List.of());
        return PossibleLoss.of(roster, own.address().node());
    }

    private static Server server(Duty duty, long caughtUp) {
        ServerAddress address =
                new ServerAddress(new NodeId(UUID.randomUUID()), URI.create("http://a"), "", "a", 1, "");
        return new Server(UUID.randomUUID(), address, duty, caughtUp, true, false, false, OptionalLong.empty(),
                Pages.VERIFIED);
    }
}
