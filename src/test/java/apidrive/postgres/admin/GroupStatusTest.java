package apidrive.postgres.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;
import apidrive.postgres.failover.rules.ServerAddress;
import org.junit.jupiter.api.Test;

class GroupStatusTest {
    @Test
    void a_replacement_is_listed_once_and_joins_before_gossip_knows_it() {
        Server primary = server("http://a", Duty.PRIMARY, false);
        Server lost = server("http://b", Duty.NONE, true);
        Server replacement = server("http://b", Duty.NONE, false);
        Roster roster = new Roster(1, Phase.OPEN, Protection.FULL, List.of(primary, lost, replacement), false,
                Optional.empty(), List.of());

        GroupStatus status =
                GroupStatus.of(new View(roster, Set.of(), true, Set.of()), Map.of(), _ -> Optional.empty());

        assertThat(status.listed()).containsExactly(primary, replacement);
        assertThat(status.part(replacement)).isEqualTo(GroupStatus.Part.JOINING);
        assertThat(status.answers(lost)).isFalse();
    }

    private static Server server(String url, Duty duty, boolean isLeaving) {
        UUID id = UUID.randomUUID();
        ServerAddress address = new ServerAddress(new NodeId(id), URI.create(url), "", "", 1, "");
        return new Server(id, address, duty, 0, false, isLeaving, false, OptionalLong.empty(), Pages.UNVERIFIED);
    }
}
