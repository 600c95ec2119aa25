package apidrive.backup.recovery;

import java.util.Optional;

import apidrive.common.wire.NodeId;
import apidrive.postgres.failover.rules.Roster;
import apidrive.postgres.failover.rules.Server;

/** Which confirmed commits a server's copy of the directory may lack, according to the last roster that it saved. */
enum PossibleLoss {
    PRIMARY("This server was the primary. It has every confirmed change, unless the others went on without it."),
    ONLY_STANDBY("This server was the only standby that confirmed changes. It has all of them, unless the others "
            + "went on without it."),
    ONE_OF_STANDBYS("This server was one of two standbys. The last changes, which only the other had confirmed, may "
            + "be lost."),
    BEHIND("This server was behind, or not yet a standby. Confirmed changes may be lost.");

    private final String text;

    PossibleLoss(String text) {
        this.text = text;
    }

    /** A node that has lost its Raft state has two entries for a while; the later one counts. */
    static PossibleLoss of(Roster roster, NodeId node) {
        Optional<Server> own = roster.servers().stream().filter(server -> server.address().node().equals(node))
                .reduce((earlier, later) -> later);
        if (own.filter(server -> server.duty() == Server.Duty.PRIMARY).isPresent()) {
            return PRIMARY;
        }
        if (roster.protection() != Roster.Protection.FULL || own.filter(roster::confirms).isEmpty()) {
            return BEHIND;
        }
        return roster.recordedStandbys().size() == 1 ? ONLY_STANDBY : ONE_OF_STANDBYS;
    }

    String text() {
        return text;
    }
}
