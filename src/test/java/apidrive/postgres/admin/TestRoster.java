package apidrive.postgres.admin;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.DirectoryGroup.View;
import apidrive.postgres.failover.rules.Pages;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Roster.Phase;
import apidrive.postgres.failover.rules.Roster.Protection;
import apidrive.postgres.failover.rules.Server;
import apidrive.postgres.failover.rules.Server.Duty;
import apidrive.postgres.failover.rules.ServerAddress;

/** Rosters whose servers are numbered from 1. */
final class TestRoster {
    private TestRoster() {
    }

    static NodeId node(int number) {
        return new NodeId(new UUID(1, number));
    }

    /** Returns an open epoch in which all standbys have caught up. */
    static Roster roster(long epoch, Protection protection, Duty... duties) {
        Server[] servers = new Server[duties.length];
        for (int number = 1; number <= duties.length; number++) {
            ServerAddress address =
                    new ServerAddress(node(number), URI.create("http://server-" + number), "", "", 1, "");
            servers[number - 1] = new Server(new UUID(0, number), address, duties[number - 1], epoch, true, false,
                    false, OptionalLong.empty(), Pages.VERIFIED);
        }
        return new Roster(epoch, Phase.OPEN, protection, List.of(servers), false, Optional.empty(), List.of());
    }

    /** Returns a status in which all servers answer and vote, and all standbys stream. */
    static GroupStatus atWork(Roster roster) {
        Map<String, Long> lags = roster.recordedStandbys().stream()
                .collect(Collectors.toMap(server -> server.standbyName(roster.epoch()), _ -> 0L));
        return new GroupStatus(new View(roster, roster.servers().stream().map(Server::id).collect(Collectors.toSet()),
                true, Set.of()), lags, _ -> true);
    }
}
